// After an interrupted `maintenance off` and a reboot, Redis rejoins while the command is planned and confirmed again.

import {expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {lost, planOf, seen, withReadings} from './support/cluster.ts';
import {config, healthy} from './support/healthy.ts';

/** `info` overrides fields of INFO on server3. It is null if that server does not respond yet. */
function withReplica(info: object | null, sentinelEnabled = 'enabled') {
  const {
    instances: [instance],
    sentinel,
  } = healthy().hosts.redis.server3.value;
  return withReadings(healthy(), 'redis', {
    server3: seen({
      instances: [{...instance, info: info && {...instance.info, ...info}}],
      sentinel: {...sentinel, master: info && sentinel.master, unit: {...sentinel.unit, enabled: sentinelEnabled}},
    }),
  });
}

function stepsOf(snapshot) {
  const input = {host: 'server3', mode: 'off'};
  return planOf(plannerOf('maintenance').plan({snapshot, config, input, overrides: []})).steps;
}

const unlinked = {master_link_status: 'down'};

it.each([
  ['has not started yet', null],
  ['is still receiving the data', unlinked],
])('the plan for a replica that %s is still valid once it is in sync', (_, info) => {
  expect(stepsOf(withReplica(info))).toEqual(stepsOf(healthy()));
});

it.each([
  ['its units are still masked', withReplica(null, 'masked-runtime')],
  ['an interrupted run has left priority 0', withReplica({slave_priority: '0'})],
  ['the master has failed', withReadings(withReplica(unlinked), 'redis', {server1: lost('off')})],
  ['its Redis could not be read', withReadings(healthy(), 'redis', {server3: lost('timed out')})],
])('the replica cannot be promoted until it is in sync if %s', (_, snapshot) => {
  expect(stepsOf(snapshot).map(({title}) => title)).toEqual(
    expect.arrayContaining(['prevent promotion while its data is stale', 'reset replica-priority']),
  );
});
