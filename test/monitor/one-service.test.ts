// `status --service`. test/long/outages.test.ts causes such failures on real services.

import {expect, it} from 'vitest';
import {emptySnapshot} from '../../src/base/core/snapshot.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {judgeOneService} from '../../src/engine/monitor/one-service.ts';
import {configOf, healthy, seen} from '../probes/support/readings.ts';

const config = configOf();
const failed = (name, error) => ({name, ageSeconds: 5, failures: 2, error, logs: []});

/** A healthy MariaDB, and the host probe with these changes on every controller. */
function input(changes) {
  const {at, hosts} = healthy(config);
  const empty = emptySnapshot(config.cluster.name, at);
  const host = Object.fromEntries(
    Object.entries(hosts.host).map(([name, {value}]) => [name, seen({...value, ...changes})]),
  );
  return {
    config,
    history: [],
    snapshot: {...empty, hosts: {...empty.hosts, reach: hosts.reach, mariadb: hosts.mariadb, host}},
  };
}

function judged(changes) {
  const {level, findings} = judgeOneService('mariadb', input(changes));
  return [level, ...findings.map(({code}) => code)];
}

it('is critical while all servers are Synced and users cannot write to the database', () => {
  expect(judged({})).toEqual(['ok']);
  expect(judged({userChecks: [failed('database', 'something new')]})).toEqual(['critical', 'UserCheckUnexplained']);
});

it('stays ok if only the check of another service fails', () => {
  expect(judged({userChecks: [failed('store', 'No space left on device')]})).toEqual(['ok']);
});

it('stays ok if the hosts have a problem of their own', () => {
  const disks = healthy(config).hosts.host.server1.value.disks.map((disk) => ({
    ...disk,
    path: '/tmp',
    usedBytes: disk.sizeBytes,
    availableBytes: 0,
  }));
  expect(judge(input({disks})).level).not.toBe('ok');
  expect(judged({disks})).toEqual(['ok']);
});
