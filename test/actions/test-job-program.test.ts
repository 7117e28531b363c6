// The program that submits the test jobs, with stand-ins for Slurm's commands.

import {describe, expect, it} from 'vitest';
import {acceptTestJob, holdTestJob, runTestJob} from '../../src/base/core/test-job.ts';
import {scratchHost} from '../support/scratch-host.ts';

const defaults = {slurm: {}};
const withUser = {slurm: {}, health: {user: 'monitor', job_options: ['--account=ops', '--comment=etc']}};
const submissionError = 'sbatch: error: Batch job submission failed:';
const allocationError = 'srun: error: Unable to allocate resources:';

/** `rootError` and `userError` are what sbatch and srun print to that user. Without one, they succeed. */
function attempt(
  [, , program, , ...args],
  {rootError = '', userError = '', nodes = ['up|idle|Unknown|n1|none'], waiting = ''},
) {
  const client = `echo "\${AS:-root} $*" >>calls; [ "$AS" ] && error='${userError}' || error='${rootError}'
    [ -z "$error" ] || { echo "$error" >&2; exit 1; }; echo 'a remark of job_submit.lua' >&2; echo '42;lab'`;
  const host = scratchHost(
    {
      id: 'echo 100',
      setpriv:
        'while [[ $1 == -* || $1 == KILL ]]; do [[ $1 != --reuid=* ]] || export AS=${1#*=}; shift; done; exec "$@"',
      sbatch: client,
      srun: client,
      sinfo: `echo '${nodes.join('\n')}'`,
      squeue: `case $* in *--jobs=42*) echo 42 ;; *) echo '${waiting}' ;; esac`,
      scancel: 'echo "scancel $*" >>calls',
    },
    {calls: ''},
  );
  const {status, stdout, stderr} = host.run(program, ...args);
  return {status, output: stdout + stderr, calls: host.read('calls').split('\n').slice(0, -1)};
}

describe('a held test job', () => {
  it('is submitted as root and cancelled if the site allows that, even with health.user', () => {
    expect(attempt(acceptTestJob(withUser), {})).toMatchObject({
      status: 0,
      calls: [expect.stringMatching(/^root --parsable --hold/), 'scancel 42'],
    });
  });

  it('is submitted as health.user with the job options if root is rejected', () => {
    const {status, calls} = attempt(acceptTestJob(withUser), {rootError: `${submissionError} Invalid user id`});
    expect(status).toBe(0);
    expect(calls.slice(1)).toEqual([expect.stringMatching(/^monitor --account=ops --comment=etc /), 'scancel 42']);
  });

  it('is not submitted a second time if slurmctld did not respond, because the first one may be queued', () => {
    const rootError = `${submissionError} Socket timed out on send/recv operation`;
    expect(attempt(holdTestJob(withUser), {rootError})).toMatchObject({status: 1, calls: {length: 1}});
  });

  it.each(['Unspecified error', 'Invalid user id', 'Required partition not available (inactive or drain)'])(
    'does not fail a switchover if the policy refuses it with "%s"',
    (error) => {
      expect(attempt(acceptTestJob(defaults), {rootError: `${submissionError} ${error}`})).toMatchObject({
        status: 0,
        output: expect.stringMatching(/^skipped the test job.*health\.user/),
      });
    },
  );

  it.each([
    [defaults, 'I/O error writing script/environment to file'],
    [defaults, 'Unable to contact slurm controller (connect failure)'],
    [withUser, 'Unspecified error'],
  ])('fails a switchover with the settings %j and the error "%s"', (settings, text) => {
    const error = `${submissionError} ${text}`;
    expect(attempt(acceptTestJob(settings), {rootError: error, userError: error})).toMatchObject({
      status: 1,
      output: `${error}\n`,
    });
  });

  it('fails a test or a drill with advice if the policy refuses it', () => {
    expect(attempt(holdTestJob(defaults), {rootError: `${submissionError} Unspecified error`})).toMatchObject({
      status: 1,
      output: expect.stringContaining('health.job_options'),
    });
  });
});

describe('a running test job', () => {
  const run = (cluster) => attempt(runTestJob(defaults, 'normal'), cluster);
  const busy = 'up|allocated|Unknown|n1|none';

  it('runs if one node is idle', () => {
    expect(run({nodes: [busy, 'up|idle|Unknown|n2|none']})).toMatchObject({status: 0, calls: {length: 1}});
  });

  it.each([
    [[busy, 'up|drained|root|n2|new memory']],
    [[busy, 'up|drained|slurm|n2|Kill task failed']],
    [['up|drained|root|n[1-2]|maintenance']],
    [['up|maint|Unknown|n[1-2]|none']],
    [['down|idle|Unknown|n[1-2]|none']],
  ])('is skipped with the nodes %j', (nodes) => {
    expect(run({nodes})).toEqual({status: 0, output: expect.stringMatching(/^skipped the test job/), calls: []});
  });

  it.each(['slurm|n1|Low RealMemory', 'root|n1|hpcha health: /tmp is missing'])(
    'fails if the only node was drained for a fault: %s',
    (drain) => {
      expect(run({nodes: [`up|drained|${drain}`]})).toMatchObject({
        status: 1,
        output: expect.stringContaining(`n1: ${drain.split('|')[2]}`),
      });
    },
  );

  it.each([
    ['Resources', 0],
    ['JobHeldUser', 1],
  ])('that does not start while a job waits with the reason %s exits with %i', (waiting, status) => {
    expect(run({rootError: `${allocationError} Requested nodes are busy`, waiting}).status).toBe(status);
  });

  it('fails if no node can ever run it', () => {
    expect(run({rootError: `${allocationError} Requested node configuration is not available`}).status).toBe(1);
  });
});
