// Fixed sequences of faults that once broke the cluster. The seed varies their timing.

import {createRandom, type Random} from './random.ts';
import {type Schedule, type Step, type Target, wait} from './schedule.ts';

export function flappingLink(random: Random, host: Target): readonly Step[] {
  return Array.from({length: random.between(4, 7)}).flatMap((): readonly Step[] => [
    {kind: 'link-down', host, during: [wait(random.between(48, 56) / 10)]},
    wait(random.between(58, 66) / 10),
  ]);
}

/**
 * The kernel of a frozen lab machine still acknowledges packets. A paused virtual machine does not, so half lose them.
 */
export function freeze(random: Random, host: Target): readonly Step[] {
  const frozen: Step = {kind: 'freeze', host, during: [wait(random.between(15, 35))]};
  if (random.chance(50)) return [frozen];
  return [{kind: 'partition', host, peers: ['controllers', 'node'], drops: 'both', during: [frozen]}];
}

function powerFailureWithLateThird(random: Random, whileThirdIsOff: readonly Step[]): readonly Step[] {
  const late = random.pick<Target>(['active', 'standby1', 'standby2']);
  const early = (['active', 'standby1', 'standby2'] as const).filter((host) => host !== late);
  return [
    {kind: 'power-off', hosts: ['controllers']},
    wait(random.between(3, 10)),
    {kind: 'power-on', hosts: early},
    ...whileThirdIsOff,
    {kind: 'power-on', hosts: ['controllers']},
  ];
}

export const SCENARIOS = {
  'flapping-link': (random) => flappingLink(random, 'active'),
  'partial-partition': (random) => [
    {kind: 'partition', host: 'active', peers: ['standby1'], drops: 'both', during: [wait(random.between(45, 75))]},
  ],
  'power-failure': (random) => powerFailureWithLateThird(random, [wait(random.between(40, 70))]),
  'two-return': (random) =>
    powerFailureWithLateThird(random, [
      {kind: 'expect', service: 'vip'},
      {kind: 'expect', service: 'slurm'},
      wait(random.between(5, 15)),
    ]),
  'orderly-shutdown': (random) => [
    {kind: 'shut-down', hosts: ['controllers']},
    wait(random.between(3, 10)),
    {kind: 'power-on', hosts: ['controllers']},
  ],
  'mariadb-restart': (random) => [wait(random.between(0, 5)), {kind: 'restart-mariadb', hosts: ['controllers']}],
  'staggered-power': (random) => {
    const order = (): readonly Target[] =>
      random.pick<readonly Target[]>([
        ['active', 'standby1', 'standby2'],
        ['standby1', 'standby2', 'active'],
        ['standby2', 'active', 'standby1'],
      ]);
    return [
      ...order().flatMap((host): readonly Step[] => [{kind: 'power-off', hosts: [host]}, wait(random.between(6, 10))]),
      ...order().flatMap((host, position): readonly Step[] => [
        wait(position === 0 ? 0 : random.between(20, 30)),
        {kind: 'power-on', hosts: [host]},
      ]),
    ];
  },
  'frozen-controller': (random) => freeze(random, 'active'),
  // The partition outlasts the default SlurmdTimeout of 300 s and the round of pings that follows it.
  'unreachable-node': (random) => [
    {
      kind: 'partition',
      host: 'active',
      peers: ['node'],
      drops: 'both',
      during: [wait(random.between(420, 440)), {kind: 'expect', service: 'slurm'}],
    },
  ],
  'hung-disk': (random) => [
    {kind: 'hung-disk', host: 'active', during: [wait(random.between(5, 15)), {kind: 'expect', service: 'slurm'}]},
  ],
  // Killing slurmctld shows whether the jobs that it accepted on the full volume were saved.
  'full-volume': (random) => [
    {
      kind: 'full-volume',
      during: [
        {kind: 'expect', service: 'slurm'},
        wait(random.between(20, 30)),
        {kind: 'kill', host: 'active', daemon: 'slurmctld'},
        {kind: 'expect', service: 'slurm'},
      ],
    },
  ],
} as const satisfies Readonly<Record<string, (random: Random) => readonly Step[]>>;

export type ScenarioName = keyof typeof SCENARIOS;

export const SCENARIO_NAMES = Object.keys(SCENARIOS).filter((name): name is ScenarioName => name in SCENARIOS);

export function scenarioSchedule(name: ScenarioName, seed: number): Schedule {
  const steps = SCENARIOS[name](createRandom(seed));
  return {episodes: [{number: 1, title: name, steps, awaitsRecovery: true}], allowsOperator: false};
}
