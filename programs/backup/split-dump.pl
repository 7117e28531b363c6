# Prints one part of a dump: the `tables` with their rows, the final `views`, or the `rest` (triggers, routines, events
# and placeholders for views). Only tables can be moved from one database to another.
# usage: tables|views|rest DATABASE
my ($wanted, $database) = @ARGV;
$database =~ s/`/``/g;
my ($in_routine, $in_table, $in_views, $after_header);
while (<STDIN>) {
  $in_routine = /;;$/ if /^DELIMITER ;/;
  $in_table = 1 if !$in_routine && /^(CREATE TABLE|INSERT INTO) /;
  if ($in_table) {
    # Rows of other engines would exist on this node only.
    s/ (PAGE_CHECKSUM|TRANSACTIONAL|ROW_FORMAT)=\w+//g if s/^\) ENGINE=(MyISAM|Aria)/) ENGINE=InnoDB/;
    print if $wanted eq 'tables';
    $in_table = !/;$/;
    next;
  }
  $in_views = 1 if !$in_routine && /^-- Final view structure/;
  $after_header = 1 if /^CREATE DATABASE /;
  my $is_setting = !$in_routine && /^(\/\*M?!\d+ )?SET .*;$/;
  if ($wanted eq 'views') {
    print if $in_views || ($is_setting && !$after_header);
  } elsif ($in_views || (!$in_routine && /^(DROP TABLE|\/\*!40000 DROP DATABASE)/)) {
    next;
  } elsif ($wanted eq 'rest' || $is_setting || (!$in_routine && /^CREATE DATABASE /)) {
    print;
  } elsif (!$in_routine && s/^CREATE SEQUENCE /CREATE SEQUENCE IF NOT EXISTS `$database`./) {
    print;
  }
}
close STDOUT or die "write: $!\n";
