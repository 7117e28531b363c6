# The probe agent: it runs the read commands of one connection concurrently, over one SSH channel. Starting an sshd
# session and a login shell for every command would cost more than most commands do. It is written in Perl because
# perl-base is an essential package on Debian and Ubuntu. This text follows builtins.pl. usage: OUTPUT-LIMIT-BYTES
#
# Requests on stdin (src/engine/transport/agent-protocol.ts):
#   ID SECONDS LENGTH...\n  followed by the arguments, which have these lengths: run a command with this timeout
#   ID k\n                  kill that command
# Frames on stdout:
#   ID o LENGTH\n, ID e LENGTH\n  followed by that many bytes of stdout or stderr
#   ID t 0\n                      the deadline has passed
#   ID x EXITCODE\n               the command has exited; the client does not repeat a command before this
#
# Each command has its own process group and an empty stdin. At its deadline the group gets TERM, and a second later
# KILL. A command that cannot be killed (a child of sudo, or a process blocked in the kernel) does not delay the others.
# When stdin closes or the agent is terminated, it kills all commands immediately.

use POSIX ();

my $output_limit = shift;
my %jobs;             # the running commands, by request id
my @waiting;          # the requests for built-ins that have not run yet
my %version_cache;    # the output of `PROGRAM --version`, by program
my ($input, $output, $is_closing) = ('', '', 0);

$SIG{PIPE} = 'IGNORE';
$SIG{CHLD} = sub { };    # interrupts select()
$SIG{$_} = sub { $is_closing = 1 } for qw(TERM HUP INT);

sub flush_output {
  while (length $output) {
    my $written = syswrite(STDOUT, $output);
    if (!defined $written) {
      next if $!{EINTR};
      ($output, $is_closing) = ('', 1);
      return;
    }
    substr($output, 0, $written) = '';
  }
}

sub send_frame {
  my ($id, $kind, $number, $bytes) = @_;
  $output .= "$id $kind $number\n" . ($bytes // '');
  flush_output() if length $output > 65536;
}

sub send_data {
  my ($id, $stream, $bytes) = @_;
  send_frame($id, $stream, length $bytes, $bytes) if length $bytes;
}

# Runs in the forked child, and never returns.
sub exec_command {
  my ($stdout, $stderr, @argv) = @_;
  setpgrp(0, 0);
  $SIG{$_} = 'DEFAULT' for qw(PIPE CHLD TERM HUP INT);
  open(STDIN, '<', '/dev/null');
  open(STDOUT, '>&', $stdout);
  open(STDERR, '>&', $stderr);
  close $stdout;
  close $stderr;
  # gluster spends 90 % of its time starting Python, only to detect geo-replication (cli_check_gsync_present).
  $ENV{PYTHON} = 'false' if $argv[0] eq 'gluster';
  exec {$argv[0]} @argv;
  my $exit_code = $!{ENOENT} ? 127 : 126;
  syswrite(STDERR, "$argv[0]: $!\n");
  POSIX::_exit($exit_code);
}

# Starts a command and returns its job. If it cannot be started, reports exit code 126 and returns nothing.
sub start_job {
  my ($id, $timeout, @argv) = @_;
  my ($stdout_reader, $stdout_writer, $stderr_reader, $stderr_writer);
  my $pid = pipe($stdout_reader, $stdout_writer) && pipe($stderr_reader, $stderr_writer) ? fork() : undef;
  if (!defined $pid) {
    send_frame($id, 'x', 126);
    return;
  }
  exec_command($stdout_writer, $stderr_writer, @argv) if $pid == 0;
  close $stdout_writer;
  close $stderr_writer;
  return $jobs{$id} = {
    id => $id,
    pid => $pid,
    # time() counts whole seconds, so one is added to never cut a timeout short.
    deadline => time + $timeout + 1,
    pipes => {o => $stdout_reader, e => $stderr_reader},
    bytes_read => {o => 0, e => 0},
  };
}

# Identifies a program's file by device, inode, size and times. Returns undef if it is not installed.
sub program_identity {
  my ($program) = @_;
  my ($path) = $program =~ m{/} ? $program : grep { -x } map { "$_/$program" } split /:/, $ENV{PATH};
  my @stat = $path ? stat $path : ();
  return @stat ? "@stat[0, 1, 7, 9, 10]" : undef;
}

# Runs `PROGRAM --version`, or repeats its earlier output if the program's file has not changed.
sub run_version_command {
  my ($id, $timeout, @argv) = @_;
  my $identity = program_identity($argv[0]);
  my $cached = $version_cache{$argv[0]};
  if (defined $identity && $cached && $cached->{identity} eq $identity) {
    send_data($id, 'o', $cached->{stdout});
    send_frame($id, 'x', 0);
    return;
  }
  my $job = start_job($id, $timeout, @argv);
  $job->{version} = {program => $argv[0], identity => $identity, stdout => ''} if $job && defined $identity;
}

sub run_request {
  my ($id, $timeout, $program, @args) = @_;
  return run_version_command(@_) if @args == 1 && $args[0] eq '--version';
  # A built-in that dies or returns nothing leaves the request to the real command.
  my ($exit_code, $stdout, $stderr) = $builtin{$program} ? eval { $builtin{$program}->(@args) } : ();
  return start_job(@_) if !defined $exit_code;
  # One byte above the limit shows the client that the output was truncated.
  send_data($id, 'o', substr($stdout, 0, $output_limit + 1));
  send_data($id, 'e', substr($stderr // '', 0, $output_limit + 1));
  send_frame($id, 'x', $exit_code);
}

sub kill_job {
  my ($job) = @_;
  kill 'KILL', -$job->{pid} if $job && !defined $job->{exit_code};
}

# Handles every complete request in the input buffer.
sub handle_requests {
  my @requests;
  while ($input =~ /^(\d+) (k|\d+(?: \d+)+)\n/) {
    my ($id, $fields, $header_length) = ($1, $2, $+[0]);
    if ($fields eq 'k') {
      substr($input, 0, $header_length) = '';
      kill_job($jobs{$id});
      next;
    }
    my ($timeout, @lengths) = split / /, $fields;
    my $request_length = $header_length;
    $request_length += $_ for @lengths;
    last if length $input < $request_length;
    substr($input, 0, $header_length) = '';
    push @requests, [$id, $timeout, map { substr($input, 0, $_, '') } @lengths];
  }
  reset_builtin_caches();
  # A batch begins with the client's ping, and further requests wait for its result.
  run_request(@{shift @requests}) while @requests && $builtin{$requests[0][2]};
  flush_output();
  # The external commands run while the other built-ins are computed, one in each turn of the main loop.
  run_request(@$_) for grep { !$builtin{$_->[2]} } @requests;
  push @waiting, grep { $builtin{$_->[2]} } @requests;
}

# Waits for input or output, and returns the readable file descriptors as a bit vector.
sub wait_until_readable {
  my $readable = '';
  vec($readable, 0, 1) = 1;
  for my $job (values %jobs) {
    vec($readable, fileno $_, 1) = 1 for values %{$job->{pipes}};
  }
  # A job whose pipes are closed is about to exit, so poll for it quickly. Other jobs only need their deadlines checked.
  my $is_any_exiting = grep { !%{$_->{pipes}} } values %jobs;
  my $timeout = @waiting ? 0 : !%jobs ? undef : $is_any_exiting ? 0.01 : 0.5;
  return select($readable, undef, undef, $timeout) > 0 ? $readable : '';
}

sub forward_output {
  my ($job, $readable) = @_;
  for my $stream (sort keys %{$job->{pipes}}) {
    my $pipe = $job->{pipes}{$stream};
    next if !vec($readable, fileno $pipe, 1);
    my $count = sysread($pipe, my $bytes, 65536);
    next if !defined $count && $!{EINTR};
    if (!$count) {
      close $pipe;
      delete $job->{pipes}{$stream};
      next;
    }
    # Output beyond the limit is read and dropped, so that the command does not block.
    my $room = $output_limit + 1 - $job->{bytes_read}{$stream};
    $job->{bytes_read}{$stream} += $count;
    next if $room <= 0;
    $job->{version}{stdout} .= $bytes if $job->{version} && $stream eq 'o';
    send_data($job->{id}, $stream, substr($bytes, 0, $room));
  }
}

# Reports and removes a job once it has exited and its pipes are closed. Returns whether it did.
sub finish_if_done {
  my ($job) = @_;
  if (!defined $job->{exit_code} && waitpid($job->{pid}, POSIX::WNOHANG()) == $job->{pid}) {
    my $signal = $? & 127;
    $job->{exit_code} = $signal ? 128 + $signal : $? >> 8;
  }
  return 0 if !defined $job->{exit_code} || %{$job->{pipes}};
  send_frame($job->{id}, 'x', $job->{exit_code});
  $version_cache{$job->{version}{program}} = $job->{version} if $job->{version} && $job->{exit_code} == 0;
  delete $jobs{$job->{id}};
  return 1;
}

sub enforce_deadline {
  my ($job) = @_;
  my $now = time;
  return if $now < $job->{deadline};
  if (!$job->{has_timed_out}) {
    $job->{has_timed_out} = 1;
    send_frame($job->{id}, 't', 0);
    kill 'TERM', -$job->{pid};
    $job->{deadline} = $now + 1;
    return;
  }
  kill 'KILL', -$job->{pid};
  # Repeat the KILL only until the process is reaped. After that, its id may be given to another process.
  $job->{deadline} = defined $job->{exit_code} ? 9e99 : $now + 5;
}

while (1) {
  flush_output();
  if ($is_closing) {
    kill_job($_) for values %jobs;
    exit 1;
  }
  my $readable = wait_until_readable();
  if (vec($readable, 0, 1)) {
    my $count = sysread(STDIN, $input, 65536, length $input);
    $is_closing = 1 if defined $count && $count == 0;
    handle_requests();
  }
  run_request(@{shift @waiting}) if @waiting;
  # Iterate over a copy, because finished jobs are deleted from the hash.
  my @running = values %jobs;
  for my $job (@running) {
    forward_output($job, $readable);
    enforce_deadline($job) if !finish_if_done($job);
  }
}
