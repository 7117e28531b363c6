// Whole rounds of the watch over real users, with stand-ins for Slurm's commands and for the hosts' reports.

import {mkdirSync} from 'node:fs';
import {expect, it, onTestFinished, vi} from 'vitest';
import {realUserChecks} from '../../src/base/core/real-users.ts';
import {realUsersProbe} from '../../src/controller/user-checks/real-users/watch.ts';
import {scratchHost} from '../support/scratch-host.ts';

const reports = vi.hoisted(() => new Map<string, string>());
vi.mock('../../src/controller/user-checks/explain.ts', () => ({
  askHost: async (host) => reports.get(host) ?? 'account\tkim\t2001:2001\t/home/kim\t/bin/sh\nend\n',
}));
vi.mock('../../src/controller/user-checks/this-host.ts', () => ({
  runsSlurmctld: () => true,
  isOperationRunning: () => false,
  textOf: () => JSON.stringify({format: 1, active: [], inactive: ['left'], loginHosts: ['server1', 'server2']}),
}));

function cluster(files = {}) {
  const host = scratchHost(
    {
      squeue: '',
      sinfo: 'echo "normal|up|allocated|node[001-002]"',
      scontrol: 'if [ "$2" = config ]; then cat config; else cat cache; fi',
      getent: 'echo "${!#}:x:2001:2001::/:/bin/sh"',
      // It stands for the user's sbatch too.
      setpriv: 'echo "${1#*=}" >>trials; ! cat "rejects-${1#*=}" 2>/dev/null',
    },
    {'/config': 'AccountingStorageEnforce = none\n', '/slurmctld.log': '', '/trials': '', ...files},
  );
  // The file does not name kim, who is known only by her home.
  for (const name of ['kim', 'left']) mkdirSync(`${host.root}/homes/${name}`, {recursive: true});
  vi.stubEnv('PATH', `${host.root}/bin:${process.env.PATH}`);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    reports.clear();
  });
  const probe = realUsersProbe({
    ...{host: 'server1', user: 'probe', checks: realUserChecks, logins: {own: {address: 'server1'}}},
    slurm: {bin: '', logs: host.root},
    homes: {directory: `${host.root}/homes`},
  });
  const round = async () => (await probe.run([])).filter(({error}) => error !== undefined);
  return {...host, round};
}

const rejection = (message) => `[${new Date().toISOString()}] _slurm_rpc_submit_batch_job: ${message}\n`;
const invalidQos = 'allocation failure: Invalid qos specification\n';

it('finds nothing on a healthy cluster, and submits nothing', async () => {
  const {round, read} = cluster();
  expect([await round(), read('/trials')]).toEqual([[], '']);
});

it('finds a user whom a busy node does not know, but ignores a node that does not respond', async () => {
  const {round} = cluster();
  reports.set('node001', 'end\n').set('node002', '');
  expect(await round()).toMatchObject([
    {check: 'accounts', place: 'node001', stage: 'unknown', users: 'kim', share: 1},
  ]);
});

it.each([
  ['UserName=root(0)', 1],
  ['UserName=kim(4294967294)', 1],
  ['UserName=kim(2001)', 0],
])('with enforced associations and %s in the cache, reports %i users', async (cached, count) => {
  const config = 'AccountingStorageEnforce = associations,limits\n';
  const found = await cluster({'/config': config, '/cache': `ClusterName=c Account=a ${cached} Partition=\n`}).round();
  expect(found.map(({check, users}) => `${check} ${users}`)).toEqual(Array(count).fill('associations kim'));
});

it('reports a user whose plain job is rejected like a real one, until it is accepted', async () => {
  const {round, write} = cluster({
    '/slurmctld.log': rejection('Invalid qos specification'),
    '/rejects-kim': invalidQos,
  });
  expect(await round()).toMatchObject([{check: 'submissions', users: 'kim', error: 'Invalid qos specification'}]);
  write('/bin/setpriv', '#!/bin/sh', 0o755);
  expect(await round()).toEqual([]);
});

it.each([
  ['her plain job is accepted', 'Invalid partition name specified', {}],
  ['her plain job gets another message', 'Invalid partition name specified', {'/rejects-kim': invalidQos}],
  [
    "the site's rules reject everybody's",
    'Invalid qos specification',
    {'/rejects-kim': invalidQos, '/rejects-probe': 'no'},
  ],
])('takes a rejection for a mistake if %s', async (_, message, files) => {
  expect(await cluster({'/slurmctld.log': rejection(message), ...files}).round()).toEqual([]);
});
