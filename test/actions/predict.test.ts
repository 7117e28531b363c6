// The predicted downtime of a drill follows the settings that the running members report.

import {expect, it} from 'vitest';
import {downtimeTargets, drillById} from '../../src/actions/drills/catalogue.ts';
import {galeraViewChangeMs, predictControllerFailure} from '../../src/actions/drills/predictions.ts';
import {currentRoles} from '../../src/actions/drills/roles.ts';
import {members} from '../probes/support/galera-members.ts';
import {labConfig} from '../support/lab-config.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';

it.each([
  ['evs.suspect_timeout = PT1.5S; evs.version = 1', 2_500],
  ['evs.send_window = 4; evs.suspect_timeout = PT10S', 11_000],
  ['evs.suspect_timeout = PT1M30S', 91_000],
  ['evs.version = 1', 2_500],
])('Galera with the options "%s" detects a failure within %i ms', (text, ms) => {
  const variables = {wsrep_provider_options: text};
  const told = members({server1: {variables}, server2: {variables}, server3: {variables}});
  expect(galeraViewChangeMs(told)).toBe(ms);
});

it('in a Redis cluster, only the failure of a controller with a master interrupts Redis', async () => {
  const {snapshot, config} = await recordedCluster({mode: 'cluster', redis: 'cluster-colocated'});
  const predicted = config.nodes.controllers.map(
    ({hostname}) => predictControllerFailure(config, snapshot, currentRoles(snapshot, config), hostname).redis,
  );
  expect(predicted.toSorted()).toEqual([0, 8_000, 8_000]);
  const spread = await recordedCluster({mode: 'cluster', redis: 'cluster-healthy'});
  for (const {hostname} of spread.config.nodes.controllers) {
    const roles = currentRoles(spread.snapshot, spread.config);
    expect(predictControllerFailure(spread.config, spread.snapshot, roles, hostname).redis).toBe(8_000);
  }
});

/** `slowestMs` is the slowest of 100 failovers of Redis 6.0 (docs/development/measurements.md#controller-failure). */
it.each([
  [5_000, 9_700, 11_500],
  [3_000, 6_200, 7_500],
])('with a node_timeout of %i ms, a Redis Cluster failover of %i ms meets the target', (timeout, slowestMs, target) => {
  const config = labConfig({redis: {mode: 'cluster', cluster: {node_timeout: timeout}}});

  const {redis} = downtimeTargets(drillById('D14'), {config});

  expect(redis).toBeGreaterThan(slowestMs);
  expect(redis).toBe(target);
});
