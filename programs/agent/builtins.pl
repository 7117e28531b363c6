# Built-in versions of the small commands that probes run most often. Together they save about 90 ms of CPU time per
# controller on a full status check, which would go into starting processes. This text precedes loop.pl.
#
# Each built-in receives the command's arguments and returns (exit code, stdout, stderr) as the real command would. It
# supports only the argument forms that the probes use. For anything else it returns nothing or dies, and the agent then
# starts the real command. test/transport/agent-builtins.test.ts and a lab test compare the two.
#
# Built-ins run inside the agent's loop, so they must never block. They read only memory-backed filesystems and the root
# filesystem, which starting any real command would need as well.

use strict;

my %builtin;

# The mount table and the process table are read once per batch of requests.
my ($mounts, $processes);

sub reset_builtin_caches { ($mounts, $processes) = () }

# Returns a file's content, or undef with $! set. Dies on a file above 1 MiB, which is left to the real command.
sub read_file {
  my ($path) = @_;
  open(my $file, '<', $path) or return;
  my ($content, $count) = ('');
  while ($count = sysread($file, $content, 65536, length $content)) {
    die if length $content > 1048576;
  }
  return defined $count ? $content : undef;
}

sub directory_entries {
  my ($path) = @_;
  opendir(my $directory, $path) or die;
  return sort grep { !/^\.\.?$/ } readdir $directory;
}

# Maps each mount point to "TYPE SOURCE".
sub mounts {
  return $mounts if $mounts;
  my %by_mount_point;
  for my $line (split /\n/, read_file('/proc/self/mounts')) {
    my ($source, $mount_point, $type) = split / /, $line;
    $by_mount_point{$mount_point} = "$type $source";
  }
  return $mounts = \%by_mount_point;
}

# Whether a path is in memory or on the root filesystem, after following symbolic links.
sub is_safe_to_read {
  my ($path, $links_followed) = @_;
  $links_followed ||= 0;
  return if $path !~ m{^/} || $path =~ m{/\.\.?(/|$)} || $links_followed > 8;

  my $table = mounts();
  my $mount_point = $path;
  $mount_point =~ s{/[^/]*$}{} while length $mount_point && !$table->{$mount_point};
  if (length $mount_point) {
    return 1 if $table->{$mount_point} =~ /^(proc|sysfs|tmpfs|ramfs|devtmpfs|cgroup2?) /;
    # With systemd's ProtectSystem, /etc and /usr are separate mounts that have the root's type and source.
    return if $table->{$mount_point} ne ($table->{'/'} || '');
  }

  my @components = split m{/}, substr($path, 1);
  my $prefix = '';
  while (@components) {
    my $parent = $prefix;
    $prefix .= '/' . shift @components;
    next if !-l $prefix;
    my $target = readlink $prefix;
    return if !defined $target;
    while ($target =~ s{^\.\./}{}) { $parent =~ s{/[^/]*$}{} }
    $target = "$parent/$target" if $target !~ m{^/};
    return is_safe_to_read(join('/', $target, @components), $links_followed + 1);
  }
  return 1;
}

# Lists all processes in pid order.
sub processes {
  return @$processes if $processes;
  my @found;
  for my $pid (sort { $a <=> $b } grep { /^\d+$/ } directory_entries('/proc')) {
    my $stat = read_file("/proc/$pid/stat");
    push @found, {pid => $1, name => $2, state => $3} if defined $stat && $stat =~ /^(\d+) \((.*)\) (\S)/s;
  }
  $processes = \@found;
  return @found;
}

# Appends the regular files below a directory to @$files. Dies at a mount point, and above 2,000 files.
sub collect_files {
  my ($directory, $device, $files) = @_;
  for my $name (directory_entries($directory)) {
    my $path = "$directory/$name";
    my ($entry_device) = lstat $path or next;
    if (-d _) {
      die if $entry_device != $device;
      collect_files($path, $device, $files);
    } elsif (-f _) {
      push @$files, $path;
    }
    die if @$files > 2000;
  }
}

# grep [-rHhsiE] [--include=NAME] PATTERN PATH...
$builtin{grep} = sub {
  my @args = @_;
  my (%flag, $included_name);
  while (@args && $args[0] =~ /^-/) {
    my $option = shift @args;
    if ($option =~ /^--include=(\w+)$/) { $included_name = $1 }
    elsif ($option =~ /^-([rHhsiE]+)$/) { $flag{$_} = 1 for split //, $1 }
    else { return }
  }
  my ($pattern, @paths) = @args;
  return if !@paths;
  # Basic regular expressions differ from Perl's, so only literal ones are supported.
  return if !$flag{E} && $pattern !~ m{^\^?[\w /=-]*$};
  my $regex = $flag{i} ? qr/$pattern/i : qr/$pattern/;

  my @files;
  for my $path (@paths) {
    return if !is_safe_to_read($path);
    if (-d $path) {
      return if !$flag{r};
      collect_files($path, (stat _)[0], \@files);
    } else {
      push @files, $path;
    }
  }

  my $prints_names = !$flag{h} && ($flag{H} || $flag{r} || @paths > 1);
  my ($stdout, $stderr, $has_failed) = ('', '', 0);
  for my $file (@files) {
    next if defined $included_name && $file !~ m{(^|/)\Q$included_name\E$};
    my $content = read_file($file);
    if (!defined $content) {
      $has_failed = 1;
      $stderr .= "grep: $file: $!\n" if !$flag{s};
      next;
    }
    return if $content =~ /\0/;
    my $prefix = $prints_names ? "$file:" : '';
    my @lines = split /\n/, $content, -1;
    pop @lines if @lines && $lines[-1] eq '';
    $stdout .= "$prefix$_\n" for grep { /$regex/ } @lines;
  }
  return ($has_failed ? 2 : length $stdout ? 0 : 1, $stdout, $stderr);
};

# cat FILE
$builtin{cat} = sub {
  my ($path) = @_;
  return if @_ != 1 || !is_safe_to_read($path);
  my $content = read_file($path);
  return (0, $content) if defined $content;
  return $!{ENOENT} ? (1, '', "cat: $path: $!\n") : ();
};

# tail -n COUNT FILE
$builtin{tail} = sub {
  my ($option, $count, $path) = @_;
  return if @_ != 3 || $option ne '-n' || $count !~ /^\d+$/ || !is_safe_to_read($path);
  my $content = read_file($path);
  return if !defined $content;
  my @lines = $content =~ /([^\n]*\n|[^\n]+$)/g;
  splice(@lines, 0, @lines - $count) if @lines > $count;
  return (0, join '', @lines);
};

# stat -c '%Y %n' PATH...
$builtin{stat} = sub {
  my ($option, $format, @paths) = @_;
  return if !@paths || $option ne '-c' || $format ne '%Y %n';
  my ($exit_code, $stdout, $stderr) = (0, '', '');
  for my $path (@paths) {
    return if !is_safe_to_read($path);
    my $modified_at = (lstat $path)[9];
    if (defined $modified_at) {
      $stdout .= "$modified_at $path\n";
    } else {
      $exit_code = 1;
      $stderr .= "stat: cannot statx '$path': $!\n";
    }
  }
  return ($exit_code, $stdout, $stderr);
};

# date +%s.%N, or date +%s%N. Time::HiRes is not part of perl-base.
$builtin{date} = sub {
  return if @_ != 1;
  my ($separator) = $_[0] =~ /^\+%s(\.?)%N$/ or return;
  require Time::HiRes;
  my ($seconds, $microseconds) = Time::HiRes::gettimeofday();
  return (0, sprintf("%d%s%06d000\n", $seconds, $separator, $microseconds));
};

# id -un
$builtin{id} = sub {
  return if "@_" ne '-un';
  my $name = getpwuid $>;
  return defined $name ? (0, "$name\n") : ();
};

# sha256sum FILE. Digest::SHA is not part of perl-base.
$builtin{sha256sum} = sub {
  my ($path) = @_;
  return if @_ != 1 || !is_safe_to_read($path);
  require Digest::SHA;
  my $content = read_file($path);
  return defined $content ? (0, Digest::SHA::sha256_hex($content) . "  $path\n") : ();
};

# Adds a path and what is below it to the output of a `find`. Dies at a mount point, and above 5,000 entries.
sub find_below {
  my ($find, $path, $depth, $parent_device) = @_;
  die if ++$find->{entries} > 5000;
  my $is_followed = $find->{follows_arguments} && $depth == 0 && -e $path;
  my ($device, $size) = ($is_followed ? stat $path : lstat $path)[0, 7];
  if (!defined $device) {
    # GNU find puts the path in typographic quotes, here as UTF-8 bytes.
    $find->{stderr} .= "find: \xe2\x80\x98$path\xe2\x80\x99: $!\n";
    return;
  }
  my $type = !$is_followed && -l _ ? 'l' : -d _ ? 'd' : -f _ ? 'f' : -S _ ? 's' : -p _ ? 'p' : -b _ ? 'b' : 'c';
  if (!$find->{type} || $type eq $find->{type}) {
    $find->{stdout} .= $find->{printf} eq '%p\n' ? "$path\n" : "$type $size $path\n";
  }
  return if $type ne 'd' || $depth >= $find->{maxdepth};
  die if defined $parent_device && $device != $parent_device;
  find_below($find, "$path/$_", $depth + 1, $device) for directory_entries($path);
}

# find [-H] PATH... -maxdepth N [-type f] -printf '%p\n', or with -printf '%y %s %p\n'
$builtin{find} = sub {
  my @args = @_;
  my %find = (stdout => '', stderr => '', entries => 0, maxdepth => '', type => '', printf => '');
  $find{follows_arguments} = shift @args if @args && $args[0] eq '-H';
  my @paths;
  push @paths, shift @args while @args && $args[0] !~ /^[-(]/;
  while (@args) {
    my ($option) = shift(@args) =~ /^-(maxdepth|type|printf)$/;
    return if !$option || !@args;
    $find{$option} = shift @args;
  }
  return if $find{printf} ne '%p\n' && $find{printf} ne '%y %s %p\n';
  return if $find{type} !~ /^f?$/ || $find{maxdepth} !~ /^\d+$/;
  for my $path (@paths) {
    return if !is_safe_to_read($path);
    find_below(\%find, $path, 0);
  }
  return (length $find{stderr} ? 1 : 0, $find{stdout}, $find{stderr});
};

# pgrep -l -x PATTERN
$builtin{pgrep} = sub {
  return if @_ != 3 || "@_[0, 1]" ne '-l -x';
  my $regex = qr/^(?:$_[2])$/;
  my @matches = grep { $_->{name} =~ $regex && $_->{pid} != $$ } processes();
  return (@matches ? 0 : 1, join '', map { "$_->{pid} $_->{name}\n" } @matches);
};

# ps -C NAME,... -o stat=,comm=,args=
$builtin{ps} = sub {
  return if @_ != 4 || "@_[0, 2, 3]" ne '-C -o stat=,comm=,args=';
  my %is_wanted = map { $_ => 1 } split /,/, $_[1];
  my $stdout = '';
  for my $process (grep { $is_wanted{$_->{name}} } processes()) {
    my $command_line = read_file("/proc/$process->{pid}/cmdline");
    next if !defined $command_line;
    $command_line =~ s/\0+$//;
    $command_line =~ s/[\0\n]/ /g;
    $command_line = "[$process->{name}]" if !length $command_line;
    $stdout .= "$process->{state} $process->{name} $command_line\n";
  }
  return (length $stdout ? 0 : 1, $stdout);
};
