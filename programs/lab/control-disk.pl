# Controls the ext4 file system that holds DIRECTORY. `shutdown` does not flush its journal, so unsynced data is lost.
# After `freeze`, every write hangs until `thaw`.
# usage: shutdown|freeze|thaw DIRECTORY IMAGE
# Exit 3: DIRECTORY does not exist. Exit 77: it is not on a loop device backed by IMAGE.
#
# The same call would stop a file system of the host. So the device is read from the open descriptor, and the call is
# made on that descriptor: no change of a path or a mount can come between the check and the call.
use strict;
use warnings;

my ($verb, $directory, $image) = @ARGV;
# EXT4_IOC_SHUTDOWN, FIFREEZE and FITHAW.
my %requests = (shutdown => 0x8004587D, freeze => 0xC0045877, thaw => 0xC0045878);
my $request = $requests{$verb} // die "unknown verb: $verb\n";
my $EXT4_GOING_FLAGS_NOLOGFLUSH = 2;

sub refuse { print STDERR "$directory is not on $image: $_[0]\n"; exit 77 }

my $opened;
if (!open($opened, '<', $directory)) {
  exit 3 if $!{ENOENT} || $!{ESRCH};
  die "cannot open $directory: $!\n";
}
my ($device) = stat($opened) or die "cannot stat $directory: $!\n";
my $major = ($device >> 8) & 0xfff;
my $minor = ($device & 0xff) | (($device >> 12) & 0xffffff00);
open(my $attribute, '<', "/sys/dev/block/$major:$minor/loop/backing_file")
  or refuse("device $major:$minor is not a loop device");
chomp(my $backing = <$attribute> // '');
my @backing = stat($backing) or refuse("cannot stat the backing file $backing: $!");
my @image = stat($image) or refuse("cannot stat the image: $!");
refuse("device $major:$minor is backed by $backing") if $backing[0] != $image[0] || $backing[1] != $image[1];

my $flags = pack('L', $EXT4_GOING_FLAGS_NOLOGFLUSH);
exit 0 if ioctl($opened, $request, $flags);
my $was_not_frozen = $verb eq 'thaw' && $!{EINVAL};
die "$!\n" unless $was_not_frozen;
