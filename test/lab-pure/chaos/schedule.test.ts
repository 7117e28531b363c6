// Schedules repeat from their seed, and every episode can be replayed alone.

import {describe, expect, it} from 'vitest';
import {hostsOf} from '../../../src/lab/chaos/describe-step.ts';
import {partialSchedule, randomSchedule} from '../../../src/lab/chaos/random-schedule.ts';
import {SCENARIO_NAMES, scenarioSchedule} from '../../../src/lab/chaos/scenarios.ts';
import {type Step, waitedSeconds} from '../../../src/lab/chaos/schedule.ts';

const seeds = Array.from({length: 40}, (_, seed) => seed);
const episodes = seeds.flatMap((seed) => randomSchedule(seed, 10).episodes);
const flatten = (steps: readonly Step[]): readonly Step[] =>
  steps.flatMap((step) => [step, ...('during' in step ? flatten(step.during) : [])]);
const steps = flatten(episodes.flatMap((episode) => episode.steps));

describe('a random schedule', () => {
  it('is the same for the same seed and differs for another', () => {
    expect(randomSchedule(7, 10)).toEqual(randomSchedule(7, 10));
    expect(randomSchedule(7, 10)).not.toEqual(randomSchedule(8, 10));
  });

  it('starts with the same episodes when it is longer', () => {
    const short = randomSchedule(7, 5).episodes;
    const long = randomSchedule(7, 30).episodes;
    expect(long.length).toBeGreaterThan(short.length);
    expect(long.slice(0, short.length)).toEqual(short);
  });

  it('keeps the steps and numbers of the episodes that are replayed', () => {
    const all = randomSchedule(7, 30).episodes;
    expect(partialSchedule(7, [5, 2]).episodes).toEqual([all[1], all[4]]);
  });

  it('draws every kind of fault, and starts some during a recovery', () => {
    expect([...new Set(steps.map(({kind}) => kind))].sort()).toEqual([
      ...['expect', 'freeze', 'full-disk', 'full-volume', 'hung-disk', 'kill', 'link-down', 'operator', 'packet-loss'],
      ...['partition', 'power-off', 'power-on', 'restart-mariadb', 'shut-down', 'wait'],
    ]);
    expect(new Set(steps.flatMap((step) => ('drops' in step ? [step.drops] : []))).size).toBe(3);
    expect(episodes.some(({awaitsRecovery}) => !awaitsRecovery)).toBe(true);
  });

  it.each(SCENARIO_NAMES)('draws the faults of the scenario %s', (name) => {
    const faultOf = (step: Step): string => ('peers' in step ? `${step.kind} ${step.peers.join()}` : step.kind);
    const ofScenario = scenarioSchedule(name, 1).episodes.flatMap((episode) => flatten(episode.steps));
    expect(steps.map(faultOf)).toEqual(expect.arrayContaining(ofScenario.map(faultOf)));
  });

  it('aims at least half of the faults on one host at the active controller', () => {
    const targets = steps.flatMap((step) => ('host' in step && step.kind !== 'operator' ? [step.host] : []));
    expect(targets.filter((host) => host === 'active').length).toBeGreaterThanOrEqual(targets.length / 2);
  });
});

it('every episode powers on the hosts that it has powered off', () => {
  const roles = {active: 'a', standby1: 'b', standby2: 'c', node: 'n', controllers: ['a', 'b', 'c', 'd', 'e']};
  const scenarios = SCENARIO_NAMES.flatMap((name) => seeds.flatMap((seed) => scenarioSchedule(name, seed).episodes));
  for (const episode of [...episodes, ...scenarios]) {
    const off = new Set<string>();
    for (const step of flatten(episode.steps)) {
      if (step.kind === 'power-off' || step.kind === 'shut-down')
        for (const host of hostsOf(step.hosts, roles)) off.add(host);
      if (step.kind === 'power-on') for (const host of hostsOf(step.hosts, roles)) off.delete(host);
    }
    expect([...off], episode.title).toEqual([]);
  }
});

it.each(SCENARIO_NAMES)('the scenario %s varies its timing with the seed and allows no operator', (name) => {
  const schedules = seeds.map((seed) => scenarioSchedule(name, seed));
  const durations = schedules.map((schedule) => waitedSeconds(schedule.episodes.flatMap((episode) => episode.steps)));
  expect(new Set(durations).size).toBeGreaterThan(3);
  expect(schedules.some(({allowsOperator}) => allowsOperator)).toBe(false);
});
