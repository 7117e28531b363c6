# Submits the held jobs job-FIRST to job-LAST through Slurm's API, which is much faster than one sbatch for each.
# usage: FIRST LAST
use strict;
use warnings;
use Slurm;

my ($first, $last) = @ARGV;
my $slurm = Slurm::new();
for my $number ($first .. $last) {
    $slurm->submit_batch_job({
        name => "job-$number",
        script => "#!/bin/sh\ntrue\n",
        environment => {PATH => '/usr/bin'},
        work_dir => '/tmp',
        std_out => '/dev/null',
        user_id => 0,
        group_id => 0,
        min_nodes => 1,
        priority => 0,
    }) or die "job-$number was not submitted: " . $slurm->strerror() . "\n";
}
