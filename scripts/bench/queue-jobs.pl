# Submits the held jobs job-FIRST to job-LAST through Slurm's API, which is much faster than one sbatch for each.
# Each job gets BYTES of random environment.
# usage: FIRST LAST BYTES
use strict;
use warnings;
use MIME::Base64;
use Slurm;

my ($first, $last, $bytes) = @ARGV;
my $processes = 4;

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
