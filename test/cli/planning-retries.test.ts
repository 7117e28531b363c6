// When planning repeats failed probes: it waits for a busy controller, not a dead one.

import {describe, expect, it} from 'vitest';
import type {ErrorCode} from '../../src/base/core/error.ts';
import type {ReachFacts} from '../../src/base/core/facts/host.ts';
import type {Reading} from '../../src/base/core/reading.ts';
import {emptySnapshot, type Snapshot} from '../../src/base/core/snapshot.ts';
import {probeRetryTimeMs, shouldProbeAgain} from '../../src/engine/operate/probe-again.ts';
import {configOf} from '../probes/support/readings.ts';

const at = 1_700_000_000_000;

function reached(hears?: Readonly<Record<string, boolean>>): Reading<ReachFacts> {
  return {kind: 'seen', at, tookMs: 5, value: {user: 'root', root: true, rttMs: 1, ...(hears ? {hears} : {})}};
}

function lost(code: ErrorCode): Reading<ReachFacts> {
  return {kind: 'lost', at, error: {code, what: 'no'}};
}

function withReach(reach: Snapshot['hosts']['reach']): Snapshot {
  const empty = emptySnapshot('lab', at);
  return {...empty, hosts: {...empty.hosts, reach}};
}

describe('a refusal', () => {
  it('waits 30 s for services if every login works', () => {
    expect(probeRetryTimeMs(withReach({a: reached(), b: reached()}))).toBe(30_000);
  });

  it('waits as long for an unresponsive controller that at least one peer can reach', () => {
    const silent = lost('timeout');
    expect(probeRetryTimeMs(withReach({a: reached({c: false}), b: reached({c: true}), c: silent}))).toBe(30_000);
  });

  it('does not wait for a controller that no peer can reach, or for a rejected login', () => {
    expect(probeRetryTimeMs(withReach({a: reached({c: false}), b: reached({c: false}), c: lost('timeout')}))).toBe(0);
    for (const code of ['auth', 'host-key', 'unreachable'] as const)
      expect(probeRetryTimeMs(withReach({a: reached({c: true}), c: lost(code)}))).toBe(0);
  });

  it('waits only briefly if every controller times out', () => {
    expect(probeRetryTimeMs(withReach({a: lost('timeout'), b: lost('timeout')}))).toBe(10_000);
  });
});

describe('the probes', () => {
  const slowLogin = withReach({server1: reached({server2: true}), server2: lost('timeout')});
  const poweredOff = withReach({server1: reached({server2: false}), server2: lost('timeout')});
  const healthy = withReach({server1: reached(), server2: reached()});
  const failedProbe = (code) => ({...healthy, hosts: {...healthy.hosts, mariadb: {server2: lost(code)}}});

  /** Each read takes 4 s. */
  function readsOf(snapshot, isRefusal) {
    let reads = 1;
    while (shouldProbeAgain(snapshot, configOf(), {isRefusal, reads, elapsedMs: reads * 4000})) reads += 1;
    return reads;
  }

  it.each([
    ['a healthy cluster', 1, 1, healthy],
    ['a slow login', 2, 8, slowLogin],
    ['a probe that times out', 2, 8, failedProbe('timeout')],
    ['output that cannot be parsed', 1, 8, failedProbe('parse')],
    ['a controller that is powered off', 1, 2, poweredOff],
  ])('with %s run %i times for a plan and %i times for a refusal', (_, forPlan, forRefusal, snapshot) => {
    expect([readsOf(snapshot, false), readsOf(snapshot, true)]).toEqual([forPlan, forRefusal]);
  });
});
