// Reads and judges what keeps jobs from being submitted or started. test/long/outages.test.ts causes each in a real Slurm.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {healthReasonPrefix} from '../../../src/base/core/node-health.ts';
import {judgeNodes} from '../../../src/probes/slurm/judge-nodes.ts';
import {judgeObstacles} from '../../../src/probes/slurm/judge-obstacles.ts';
import {parseNodes} from '../../../src/probes/slurm/parse-cluster.ts';
import {
  mostFrequentOwner,
  parseActiveReservations,
  parseDrainsBySlurm,
  readObstacles,
} from '../../../src/probes/slurm/read-obstacles.ts';
import {configOf} from '../support/readings.ts';

function judged(nodes, more = {}, limit = undefined) {
  const cluster = {askedOf: 'server1', partitions: [], jobsByState: {}, ...parseNodes(nodes, 'server1'), ...more};
  return [...judgeNodes(cluster), ...judgeObstacles(cluster, limit)].map(({level, code}) => `${level} ${code}`);
}

it.each([
  [7999, undefined, []],
  [8000, undefined, ['warning SlurmJobTableFilling']],
  [9800, undefined, ['critical SlurmJobTableFull']],
  [9800, 50_000, []],
])('judges %i jobs with MaxJobCount %s', (pending, limit, expected) => {
  expect(judged('idle|1|c1|none', {jobsByState: {pending, running: 0}}, limit)).toEqual(expected);
});

it.each([
  ['maint|2|c[1-2]|none', ['warning SlurmAllNodesReserved']],
  ['reserved|1|c1|none\ndrained|1|c2|fan', ['info SlurmNodesDrained', 'warning SlurmAllNodesReserved']],
  ['mixed$|1|c1|none', ['warning SlurmAllNodesReserved']],
  ['maint|1|c1|none\nidle|1|c2|none', []],
])('judges the reservations of %j', (nodes, expected) => {
  expect(judged(nodes)).toEqual(expected);
});

it.each([
  [2, 'critical'],
  [20, 'warning'],
])("separates Slurm's drain from an operator's beside %i idle nodes", (idle, level) => {
  const drains = 'slurm|drained|1|c1|Prolog error\nroot|drained|1|c2|fan\n';
  const nodes = `${drains.replaceAll(/^\w+\|/gm, '')}idle|${idle}|others|none`;
  expect(judged(nodes, {drainedBySlurm: parseDrainsBySlurm(drains, 'server1')})).toEqual([
    `${level} SlurmNodesDrainedBySlurm`,
    'info SlurmNodesDrained',
  ]);
});

it.each(['SlurmdSpoolDir is full', 'switch_g_job_postfini failed', 'Cannot collect energy data.'])(
  'a node that slurmd drained as root with "%s" is a fault',
  (reason) => {
    const drainedBySlurm = parseDrainsBySlurm(`root|drained|1|c1|${reason}\n`, 'server1');
    expect(judged(`drained|1|c1|${reason}`, {drainedBySlurm})).toContain('critical SlurmNodesDrainedBySlurm');
  },
);

it('finds the user with the most jobs', () => {
  expect([mostFrequentOwner('kim\nlee\nlee\n'), mostFrequentOwner('')]).toEqual([{user: 'lee', jobs: 2}, undefined]);
});

it('reads the active reservations only', () => {
  const line = (name, state) =>
    `ReservationName=${name} StartTime=1 EndTime=2027-01-02T03:04:05 Duration=1 State=${state} Watts=n/a`;
  expect(parseActiveReservations(`${line('now', 'ACTIVE')}\n${line('later', 'INACTIVE')}`)).toEqual([
    {name: 'now', end: '2027-01-02 03:04:05'},
  ]);
});

it("never takes an operator's reason for a drain by Slurm", () => {
  fc.assert(
    fc.property(fc.string(), (reason) => {
      expect(parseDrainsBySlurm(`root|drained|1|c1|${reason}\n`, 'server1')).toEqual([]);
    }),
    {seed: 1},
  );
});

it('reports the nodes that the health check drained as one finding for each reason', () => {
  const nodes = 'drained|2|c[1-2]|hpcha health: full\ndraining|1|c3|hpcha health: full\nidle|20|others|none';
  expect(judged(nodes)).toEqual(['warning SlurmNodesUnhealthy']);
});

const ownReasons = (count, prefix) =>
  Array.from({length: count}, (_, index) => `drained|1|c${index}|${prefix}${index}\n`).join('');

it.each([
  ['inval|2|g[1-2]|Low RealMemory', 'warning SlurmNodesInvalid'],
  ['drained|1|g1|Kill task failed', 'warning SlurmKillTaskFailed'],
  [`drained|500|g[1-500]|${healthReasonPrefix}mount`, 'critical SlurmNodesUnhealthy'],
  ['maint|900|g[1-900]|none', 'warning SlurmAllNodesReserved'],
])('reports %j after 60 nodes that each have their own reason', (line, expected) => {
  expect(judged(`${ownReasons(60, 'ticket ')}${line}`)).toContain(expected);
});

it('counts all unhealthy nodes for the level, and lists the fifty most frequent reasons', () => {
  const nodes = `${ownReasons(300, healthReasonPrefix)}drained|2|g[1-2]|${healthReasonPrefix}mount\nidle|700|rest|none`;
  const findings = judgeNodes({askedOf: 'server1', partitions: [], ...parseNodes(nodes, 'server1')});
  expect(findings).toHaveLength(50);
  expect(findings[0]).toMatchObject({level: 'critical', params: {reason: 'mount', count: 2}});
});

describe('if sinfo does not say who drained the nodes', () => {
  const reader = {host: 'server1', readAll: async () => [{kind: 'error', error: new Error('timed out')}]};
  const line = 'drained|1|c1|Prolog error';
  const earlier = {...parseNodes(line, 'server1'), drainedBySlurm: parseDrainsBySlurm(`slurm|${line}`, 'server1')};

  it.each([
    ['without an earlier reading', line, null, 'unknown SlurmDrainOriginUnknown'],
    ['after other nodes were drained', 'drained|2|c[1-2]|fan', earlier, 'unknown SlurmDrainOriginUnknown'],
    ['with the same nodes as before', line, earlier, 'critical SlurmNodesDrainedBySlurm'],
  ])('the drain does not count as intended %s', async (_, nodes, before, expected) => {
    const summary = {...parseNodes(nodes, 'server1'), jobsByState: {}};
    expect(judged(nodes, await readObstacles(reader, {config: configOf(), before}, summary))).toContain(expected);
  });
});
