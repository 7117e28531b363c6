// The second, quick collection adds its readings, and removes none that it had no time for.

import {describe, expect, it} from 'vitest';
import type {ReachFacts} from '../../../src/base/core/facts/host.ts';
import type {Reading} from '../../../src/base/core/reading.ts';
import {emptySnapshot} from '../../../src/base/core/snapshot.ts';
import {mergeReadings} from '../../../src/engine/monitor/merge-readings.ts';
import {at, configOf, galera, galeraStatus, healthy, lost, seen, withHost} from '../support/readings.ts';

const config = configOf();
const none: Reading<never> = {kind: 'none', why: 'not-deployed'};
const ranOut: Reading<never> = {kind: 'lost', error: {code: 'timeout', what: 'no answer within 1.0 s'}, at};

describe('merging two collections', () => {
  it('a second reading replaces the first, also if it is a real failure', () => {
    const first = healthy(config);
    const two = seen(galera(config, galeraStatus(config, ['server1', 'server2'])), at + 1000);
    const second = withHost(emptySnapshot('test', at + 1000), 'mariadb', {
      server1: two,
      server3: lost('no route to host'),
    });
    const merged = mergeReadings(first, second);
    expect(merged.hosts.mariadb['server1']).toBe(two);
    expect(merged.hosts.mariadb['server3']).toMatchObject({kind: 'lost', error: {what: 'no route to host'}});
    expect(merged.hosts.mariadb['server2']).toBe(first.hosts.mariadb['server2']);
    expect(merged.shared.glusterVolume).toBe(first.shared.glusterVolume);
    expect(merged.at).toBe(at + 1000);
  });

  it('a probe that only hit the short timeout keeps its first reading, including "not installed"', () => {
    const first = withHost(healthy(config), 'redis', {server1: none});
    const second = withHost(withHost(emptySnapshot('test', at), 'mariadb', {server1: ranOut}), 'redis', {
      server1: ranOut,
    });
    const merged = mergeReadings(first, second);
    expect(merged.hosts.mariadb['server1']).toBe(first.hosts.mariadb['server1']);
    expect(merged.hosts.redis['server1']).toBe(none);
  });

  it('the peers’ ping results from the first collection are kept', () => {
    const facts: ReachFacts = {user: 'root', root: true, rttMs: 1};
    const first = withHost(healthy(config), 'reach', {server1: seen({...facts, hears: {server3: false}})});
    const second = withHost(emptySnapshot('test', at), 'reach', {server1: seen(facts, at + 1000)});
    expect(mergeReadings(first, second).hosts.reach['server1']).toMatchObject({
      at: at + 1000,
      value: {hears: {server3: false}},
    });
  });
});
