# Measures for one second what this node and each Slurm job on it use. It needs no privileges, and asks no daemon.
# Output: "node BUSY_CPUS BYTES GPU_PERCENT" and, for each job, "job ID BUSY_CPUS BYTES GPU_PERCENT". GPU_PERCENT is the
# sum over the GPUs, or - if the node reports none.
# usage: perl node-use.pl [PROC_DIRECTORY]
use strict;
use warnings;
my $proc = $ARGV[0] // '/proc';
my ($hertz, $page) = map { 0 + `getconf $_` } qw(CLK_TCK PAGESIZE);

sub slurp {
    open(my $file, '<', "$proc/$_[0]") or return '';
    local $/;
    return <$file> // '';
}

# A process belongs to the job of its cgroup or, without cgroups, to the job of the slurmstepd above it.
sub job_of {
    my ($all, $pid) = @_;
    my $process = $all->{$pid} or return 0;
    return $process->{job} if defined $process->{job};
    $process->{job} = 0;
    # Users can give their processes any name, so only root's count as a slurmstepd.
    if ($process->{name} eq 'slurmstepd' && slurp("$pid/status") =~ /^Uid:\s+0\s/m) {
        $process->{pages} = 0;
        return $process->{job} = $1 if slurp("$pid/cmdline") =~ /^slurmstepd: \[(\d+)\./;
    }
    return $process->{job} = $1 if slurp("$pid/cgroup") =~ m{:/(?:slurm[^/\n]*/uid_\d+|system\.slice/[^/\n]*slurmstepd\.scope)/job_(\d+)};
    return $process->{job} = job_of($all, $process->{parent});
}

sub sample {
    my (%all, %jobs);
    my ($at) = slurp('uptime') =~ /^(\S+)/;
    my (undef, @cpu) = split ' ', (slurp('stat') =~ /^(cpu .*)/)[0];
    opendir(my $directory, $proc) or die "$proc: $!\n";
    for my $pid (grep { /^\d+$/ } readdir $directory) {
        my ($name, $rest) = slurp("$pid/stat") =~ /^\d+ \((.*)\) (.*)/s or next;
        my @field = split ' ', $rest;
        # The time of the children that a process has waited for is included, so short programs are counted too.
        my $ticks = $field[11] + $field[12] + $field[13] + $field[14];
        $all{$pid} = {name => $name, parent => $field[1], ticks => $ticks, pages => $field[21]};
    }
    for my $pid (keys %all) {
        my $job = job_of(\%all, $pid) or next;
        $jobs{$job}{$_} += $all{$pid}{$_} for qw(ticks pages);
    }
    return {at => $at, busy => $cpu[0] + $cpu[1] + $cpu[2] + $cpu[5] + $cpu[6], all => \%all, jobs => \%jobs};
}

sub gpu_rows { return map { [split /,\s*|\n/] } `timeout -k 1 3 nvidia-smi --query-$_[0] --format=csv,noheader,nounits 2>/dev/null` }

my $before = sample();
select(undef, undef, undef, 1);
my $after = sample();
my $elapsed = ($after->{at} - $before->{at} || 1) * $hertz;
sub cpus { my $busy = ($_[1] - $_[0]) / $elapsed; return sprintf '%.2f', $busy > 0 ? $busy : 0 }

# A GPU in MIG mode reports no utilisation, and a sum without it would be wrong.
my %gpu = map { @$_[0, 1] } gpu_rows('gpu=uuid,utilization.gpu');
%gpu = () if grep { ($_ // '') !~ /^\d+$/ } values %gpu;
my %gpus_of;
$gpus_of{job_of($after->{all}, $_->[1] // 0)}{$_->[0]} = 1 for %gpu ? gpu_rows('compute-apps=gpu_uuid,pid') : ();
sub gpu_sum { my $sum = 0; $sum += $gpu{$_} // 0 for @_; return %gpu ? $sum : '-' }

my %kib = slurp('meminfo') =~ /^(MemTotal|MemAvailable):\s+(\d+)/mg;
my $bytes = 1024 * ($kib{MemTotal} - $kib{MemAvailable});
print join(' ', 'node', cpus($before->{busy}, $after->{busy}), $bytes, gpu_sum(keys %gpu)), "\n";
while (my ($id, $job) = each %{$after->{jobs}}) {
    my $busy = cpus($before->{jobs}{$id}{ticks} // 0, $job->{ticks});
    print join(' ', 'job', $id, $busy, $job->{pages} * $page, gpu_sum(keys %{$gpus_of{$id} // {}})), "\n";
}
