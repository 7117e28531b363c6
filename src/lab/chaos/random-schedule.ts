// The random sequence of faults of a seed. A longer campaign of the same seed starts with the same episodes.

import {createRandom, type Random} from './random.ts';
import {flappingLink, freeze, SCENARIOS} from './scenarios.ts';
import {
  type Daemon,
  type Direction,
  type Episode,
  type Schedule,
  type Step,
  type Target,
  wait,
  waitedSeconds,
} from './schedule.ts';

/** The assumed length of a recovery. A schedule never depends on measured times, or a seed would not repeat it. */
const RECOVERY_SECONDS = 35;
const OVERLAP_PERCENT = 30;

type Recipe = readonly [title: string, steps: (random: Random, host: Target) => readonly Step[]];

const hold = (random: Random): readonly Step[] => [wait(random.between(8, 35))];

const powerCycle = (kind: 'power-off' | 'shut-down', random: Random, host: Target): readonly Step[] => [
  {kind, hosts: [host]},
  wait(random.between(2, 25)),
  {kind: 'power-on', hosts: [host]},
];

const otherThan = (host: Target): Target => (host === 'active' ? 'standby1' : 'active');

const killOneOf =
  (daemons: readonly [Daemon, ...Daemon[]]): Recipe[1] =>
  (random, host) => [{kind: 'kill', host, daemon: random.pick(daemons)}];

const killSlurmDaemon: Recipe = [
  'killed Slurm daemon',
  killOneOf(['slurmctld', 'slurm-supervisor', 'etcd', 'slurm-store']),
];

const operatorAction: Recipe = [
  'operator action',
  (random, host) =>
    random.pick<readonly Step[]>([
      [{kind: 'operator', words: ['takeover-slurm', '--to'], host: 'standby1'}],
      [{kind: 'operator', words: ['failover-vip', '--to'], host}],
      [{kind: 'operator', words: ['align-primary']}],
      [{kind: 'operator', words: ['switch-redis']}],
      [
        {kind: 'operator', words: ['maintenance', 'on'], host},
        wait(random.between(2, 10)),
        {kind: 'operator', words: ['maintenance', 'off'], host},
      ],
    ]),
];

/** A recipe that is listed twice is drawn twice as often. */
const RECIPES: readonly [Recipe, ...Recipe[]] = [
  ['power failure', (random, host) => powerCycle('power-off', random, host)],
  ['power failure of the compute node', (random) => powerCycle('power-off', random, 'node')],
  ['power failure of all controllers', SCENARIOS['power-failure']],
  ['staggered power failure', SCENARIOS['staggered-power']],
  ['orderly shutdown', (random, host) => powerCycle('shut-down', random, host)],
  ['orderly shutdown of all controllers', SCENARIOS['orderly-shutdown']],
  ['restart of MariaDB on all controllers', SCENARIOS['mariadb-restart']],
  ['link down', (random, host) => [{kind: 'link-down', host, during: hold(random)}]],
  [
    'full partition',
    (random, host) => [{kind: 'partition', host, peers: ['controllers'], drops: 'both', during: hold(random)}],
  ],
  [
    'partial partition',
    (random, host) => [{kind: 'partition', host, peers: [otherThan(host)], drops: 'both', during: hold(random)}],
  ],
  [
    'one-way partition',
    (random, host) => {
      const drops = random.pick<Direction>(['incoming', 'outgoing']);
      return [{kind: 'partition', host, peers: ['controllers'], drops, during: hold(random)}];
    },
  ],
  ['flapping link', flappingLink],
  [
    'packet loss',
    (random, host) => [{kind: 'packet-loss', host, percent: random.between(10, 50), during: hold(random)}],
  ],
  ['frozen controller', freeze],
  ['full disk', (random, host) => [{kind: 'full-disk', host, during: hold(random)}]],
  ['full volume', (random) => [{kind: 'full-volume', during: hold(random)}]],
  ['hung disk', SCENARIOS['hung-disk']],
  ['unreachable compute node', SCENARIOS['unreachable-node']],
  ['killed daemon', killOneOf(['mariadb', 'glusterd', 'brick', 'redis', 'keepalived', 'slurmdbd'])],
  killSlurmDaemon,
  killSlurmDaemon,
  operatorAction,
  operatorAction,
];

function* episodesOf(seed: number): Generator<Episode> {
  const random = createRandom(seed);
  for (let number = 1; ; number += 1) {
    const [title, stepsOf] = random.pick(RECIPES);
    const steps = stepsOf(random, random.pick<Target>(['active', 'active', 'active', 'standby1', 'standby2']));
    const awaitsRecovery = !random.chance(OVERLAP_PERCENT);
    yield {number, title, steps: awaitsRecovery ? steps : [...steps, wait(random.between(2, 12))], awaitsRecovery};
  }
}

export function randomSchedule(seed: number, minutes: number): Schedule {
  const episodes: Episode[] = [];
  let seconds = 0;
  for (const episode of episodesOf(seed)) {
    episodes.push(episode);
    seconds += waitedSeconds(episode.steps) + (episode.awaitsRecovery ? RECOVERY_SECONDS : 0);
    if (seconds >= minutes * 60) break;
  }
  return {episodes, allowsOperator: true};
}

/** Only the episodes with these numbers, in their original order. */
export function partialSchedule(seed: number, numbers: readonly number[]): Schedule {
  const episodes: Episode[] = [];
  const last = Math.max(...numbers);
  for (const episode of episodesOf(seed)) {
    if (episode.number > last) break;
    if (numbers.includes(episode.number)) episodes.push(episode);
  }
  return {episodes, allowsOperator: true};
}
