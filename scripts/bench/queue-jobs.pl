# Submits the held jobs job-FIRST to job-LAST through Slurm's API, which is much faster than one sbatch for each.
# Concurrent submissions share one save, so many processes submit. Each job gets BYTES of random environment.
# usage: FIRST LAST BYTES
use strict;
use warnings;
use File::Temp;
use MIME::Base64;

my ($first, $last, $bytes) = @ARGV;
my $processes = $bytes ? 100 : 800;

# So many submissions can wait longer for their save than Slurm's commands do by default.
my $conf = File::Temp->new();
print $conf 'Include ', $ENV{SLURM_CONF} // '/etc/slurm/slurm.conf', "\nMessageTimeout=100\n";
close($conf) or die "$conf: $!\n";
$ENV{SLURM_CONF} = "$conf";
require Slurm;

sub submit_from {
    my ($start) = @_;
    my $slurm = Slurm::new();
    open(my $random, '<:raw', '/dev/urandom') or die "/dev/urandom: $!\n";
    for (my $number = $start; $number <= $last; $number += $processes) {
        read($random, my $noise, $bytes * 3 / 4);
        $slurm->submit_batch_job({
            name => "job-$number",
            script => "#!/bin/sh\ntrue\n",
            environment => {PATH => '/usr/bin', LARGE => encode_base64($noise, '')},
            work_dir => '/tmp',
            std_out => '/dev/null',
            user_id => 0,
            group_id => 0,
            min_nodes => 1,
            priority => 0,
        }) or die "job-$number was not submitted: " . $slurm->strerror() . "\n";
    }
}

for my $start ($first .. $first + $processes - 1) {
    my $child = fork() // die "fork: $!\n";
    next if $child;
    submit_from($start);
    exit 0;
}
my $failed = 0;
$failed ||= $? while wait() > 0;
exit($failed ? 1 : 0);
