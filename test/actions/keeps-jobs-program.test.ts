// The program that refuses a slurm.conf with which slurmctld would kill jobs, with stand-ins for Slurm's commands.

import {expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';

const current = `SelectType=select/cons_tres
SlurmdSpoolDir=/spool
NodeName=n1,n2 CPUs=4 Gres=gpu:2
PartitionName=normal Nodes=ALL
Include more.conf
`;

/** The queue has one job, which runs if it has `nodes`. With `partitions: null`, squeue fails. */
function check(wanted: string, {partitions = 'normal', nodes = ''} = {}) {
  const host = scratchHost(
    {
      squeue: partitions === null ? 'exit 1' : `echo '${nodes === '' ? 'PENDING' : 'RUNNING'} ${partitions} ${nodes}'`,
      scontrol: `echo "$3" | tr , '\\n'`,
    },
    {'slurm.conf': current, 'more.conf': 'partitionname="gpu" Nodes=n2 # ours', wanted},
  );
  const program = `exec <wanted\n${programText('slurm/keeps-jobs.sh')}`;
  const {status, stderr} = host.run(program, '', `${host.root}/slurm.conf`);
  return status === 0 ? 'passes' : stderr;
}

it('refuses to rename a partition that has jobs', () => {
  expect(check(current.replace('normal', 'batch'))).toMatch(/partitions.*: normal\./);
});

it('refuses to drop one of several partitions of a job', () => {
  expect(check(current.replace('Include', '#'), {partitions: 'normal,gpu'})).toMatch(/partitions.*: gpu\./);
});

it('lets an empty partition and an idle node be removed', () => {
  expect(check(current.replace('n1,n2', 'n1').replace('Include', '#'), {nodes: 'n1'})).toBe('passes');
});

it('finds partitions in included files, also with CRLF and without a final newline', () => {
  expect(check(`${current}MinJobAge=60\n`, {partitions: 'gpu'})).toBe('passes');
  expect(check(`${current}MinJobAge=60\n`.replaceAll('\n', '\r\n'), {partitions: 'gpu'})).toBe('passes');
});

it('protects a partition that was created with scontrol only if the settings change', () => {
  expect(check(`# A new comment\n${current}`, {partitions: 'course'})).toBe('passes');
  expect(check(`${current}MinJobAge=60\n`, {partitions: 'course'})).toMatch(/: course\./);
});

it('refuses to remove a node on which a job runs', () => {
  expect(check(current.replace('n1,n2', 'n1'), {nodes: 'n1,n2'})).toMatch(/nodes.*: n2\./);
});

it.each([
  ['CPUs=8 Gres=gpu:2', /nodes.*: n1\./],
  ['CPUs=4 ThreadsPerCore=2 Gres=gpu:2', /nodes.*: n1\./],
  ['CPUs=4 Gres=gpu:1', /nodes.*: n1\./],
  ['CPUs=4', /nodes.*: n1\./],
  ['CPUs=8 Sockets=2 CoresPerSocket=2 ThreadsPerCore=2 Gres=gpu:a100:2,shard:8 RealMemory=9', /^passes$/],
  ['\nNodeName=DEFAULT CPUs=4\nNodeName=n1 Gres=gpu,gpu', /^passes$/],
])('gives a busy node the resources %j with the result %s', (resources, result) => {
  expect(check(current.replace('CPUs=4 Gres=gpu:2', resources), {nodes: 'n1'})).toMatch(result);
});

it.each([
  ['select/cons_tres', 'select/linear', '', /new SelectType/],
  ['select/cons_tres', 'select/cons_res', '', /^passes$/],
  ['Include', 'SwitchType=switch/hpe_slingshot\nInclude', '', /new SwitchType/],
  ['Include', 'SwitchType=switch/none\nInclude', '', /^passes$/],
  ['/spool', '/other', 'n1', /new SlurmdSpoolDir/],
  ['/spool', '/other', '', /^passes$/],
])('replaces %j by %j, with a job on %j, with the result %s', (from, to, nodes, result) => {
  expect(check(current.replace(from, to), {nodes})).toMatch(result);
});

it('allows a harmless change but not the removal of a partition while Slurm does not respond', () => {
  expect(check(`${current}MinJobAge=60\n`, {partitions: null})).toBe('passes');
  expect(check(current.replace('normal', 'batch'), {partitions: null})).toMatch(/does not respond.*: normal\./);
});

it.each([
  ['RUNNING normal n2', /^$/],
  ['RUNNING normal n1', /nodes.*: n1\./],
])('ignores the jobs on nodes that are drained next, in a queue that also has %s', (other, refusal) => {
  const host = scratchHost(
    {
      squeue: `echo 'RUNNING normal n2'; case $* in *--nodelist=n2) ;; *) echo '${other}' ;; esac`,
      scontrol: `echo "$3" | tr , '\\n'`,
    },
    {'slurm.conf': current, wanted: current.replace('n1,n2 CPUs=4', 'n1 CPUs=8')},
  );
  const program = `exec <wanted\n${programText('slurm/keeps-jobs.sh')}`;
  expect(host.run(program, '', `${host.root}/slurm.conf`, 'n2').stderr).toMatch(refusal);
});
