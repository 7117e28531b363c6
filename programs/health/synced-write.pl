# Makes a synced write in each directory, and prints its name first. A file that is opened with O_TMPFILE has no name.
# A write that hangs cannot be killed, so later attempts wait for its lock instead.
# usage: LOCK-DIRECTORY DIRECTORY...
use strict;
use Fcntl qw(:DEFAULT :flock O_DIRECTORY);
use IO::Handle;
$| = 1;
my $locks = shift;
for my $directory (@ARGV) {
  print "$directory\n";
  open my $lock, '>', "$locks/.lock" . $directory =~ tr{/}{-}r or die "$locks: $!\n";
  flock $lock, LOCK_EX;
  sysopen my $file, $directory, O_RDWR | O_DIRECTORY | 020000000, 0600 or next;
  syswrite($file, 'x' x 4096) and $file->sync;
}
