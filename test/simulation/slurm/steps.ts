// What each kind of step does. A step resolves when its fault is over or its command has finished.

import {leasePaths} from '../../../src/base/core/slurm-lease.ts';
import type {Host, Service} from './host.ts';
import type {Process} from './process.ts';
import {ProgramRun} from './program-run.ts';

type Perform = (host: Host, ms: number) => Promise<unknown> | unknown;

async function during(host: Host, ms: number, ...names: (keyof Host['faults'])[]): Promise<void> {
  for (const name of names) host.faults[name] += 1;
  host.applyFaults();
  await host.world.scheduler.sleep(ms);
  for (const name of names) host.faults[name] -= 1;
  host.applyFaults();
}

async function cutLinks({world}: Host, ms: number, links: readonly [Host, Host][]): Promise<void> {
  for (const [from, to] of links) world.network.cut(from, to, 1);
  await world.scheduler.sleep(ms);
  for (const [from, to] of links) world.network.cut(from, to, -1);
}

const others = (host: Host): Host[] => host.world.hosts.filter((other) => other !== host);

const between = (side: readonly Host[], rest: readonly Host[]): [Host, Host][] =>
  side.flatMap((a) =>
    rest.flatMap((b): [Host, Host][] => [
      [a, b],
      [b, a],
    ]),
  );

async function freeze({world}: Host, ms: number, ...processes: (Process | undefined)[]): Promise<void> {
  const present = processes.filter((process) => process?.isAlive);
  for (const process of present) process.stops += 1;
  await world.scheduler.sleep(ms);
  for (const process of present) {
    process.stops -= 1;
    process.wake();
  }
}

function keepStopped(host: Host, ms: number, service: Service): Promise<unknown> {
  return Promise.all([during(host, ms, service), host.stop(service)]);
}

/** systemd stops the supervisor first, then the store, and then etcd. */
async function reboot(host: Host, ms: number): Promise<void> {
  if (!host.isOn) return;
  host.isShuttingDown = true;
  await host.stop('supervise');
  await host.stop('store');
  await during(host, ms, 'off');
}

async function command(host: Host, ...args: string[]): Promise<void> {
  if (!host.isOn) return;
  const code = await new ProgramRun(host, args).exit;
  host.log(`${args.join(' ')} exits with ${code}`);
  if (code !== 0) host.world.observer.hasFailedCommand = true;
}

const namesIn = (host: Host, directory: string): string[] => [
  ...(host.disk.find(`${leasePaths.data}/${directory}`)?.names ?? []),
];

/** Marks a fault of the step's host, or of the hosts that `affected` names. */
const fault =
  (perform: Perform, affected = (host: Host): readonly Host[] => [host]): Perform =>
  (host, ms) =>
    host.world.observer.troubles.during(affected(host), false, () => perform(host, ms));

const everyHost = (host: Host): readonly Host[] => host.world.hosts;
const neighbour = ({world, index}: Host): Host => world.hosts[(index + 1) % world.hosts.length];
const withNeighbour = (host: Host): Host[] => [host, neighbour(host)];

export const stepKinds = {
  power: fault((host, ms) => during(host, ms, 'off')),
  blackout: fault((host, ms) => Promise.all(everyHost(host).map((each) => during(each, ms, 'off'))), everyHost),
  isolate: fault((host, ms) => cutLinks(host, ms, between([host], others(host)))),
  split: fault(
    (host, ms) =>
      cutLinks(
        host,
        ms,
        between(
          withNeighbour(host),
          others(host).filter((each) => each !== neighbour(host)),
        ),
      ),
    withNeighbour,
  ),
  'cut one link': fault((host, ms) => cutLinks(host, ms, between([host], [neighbour(host)])), withNeighbour),
  'drop outgoing': fault((host, ms) =>
    cutLinks(
      host,
      ms,
      others(host).map((other) => [host, other]),
    ),
  ),
  'drop incoming': fault((host, ms) =>
    cutLinks(
      host,
      ms,
      others(host).map((other) => [other, host]),
    ),
  ),
  'lose and delay': fault((host, ms) => during(host, ms, 'lossy')),
  'cut from nodes': fault((host, ms) => during(host, ms, 'cutFromNodes')),

  freeze: fault((host, ms) => during(host, ms, 'frozen')),
  'freeze supervisor': fault((host, ms) => freeze(host, ms, host.services.supervise?.process)),
  'freeze its programs': fault((host, ms) => freeze(host, ms, host.services.supervise?.children)),
  'freeze store': fault((host, ms) => freeze(host, ms, host.services.store?.process)),
  'freeze slurmctld': fault((host, ms) => freeze(host, ms, host.daemon?.process)),
  'pause machine': fault((host, ms) => {
    host.world.observer.timerDefeated(host);
    return during(host, ms, 'frozen', 'paused');
  }),
  overload: fault((host, ms) => during(host, ms, 'slow')),
  'kill supervisor': fault((host) => host.services.supervise?.kill()),
  'kill store': fault((host) => host.services.store?.kill()),
  'kill slurmctld': fault((host) => host.daemon?.signal('SIGKILL')),
  'kill etcd': fault((host) => host.restartEtcd()),
  'flush ruleset': fault((host) => {
    if (!host.daemon?.isServing) return;
    host.world.observer.timerDefeated(host);
    host.gate.term = null;
  }),

  stall: fault((host, ms) => during(host, ms, 'stalled')),
  'stall reads too': fault((host, ms) => during(host, ms, 'stalled', 'unreadable')),
  'fill disk': fault((host, ms) => during(host, ms, 'full')),
  'hide job_state': fault(
    (host, ms) => Promise.all(everyHost(host).map((each) => during(each, ms, 'blind'))),
    everyHost,
  ),
  'damage pack': fault((host) => {
    const id = host.world.random.pick(host.world.observer.packsThatMayRot(host));
    if (id !== undefined) host.disk.install(`${leasePaths.data}/packs/${id}`, 'damaged');
  }),

  switchover: (host) => {
    const target = host.world.random.pick(everyHost(host).filter((each) => each.runsSlurmctld));
    return command(host, 'switchover', target.name);
  },
  restore: (host) => {
    const file = host.world.random.pick(namesIn(host, 'generations'));
    return file && command(host, 'restore', file.replace('.json', ''));
  },
  acknowledge: (host) => command(host, 'acknowledge-lost-jobs', `${host.wallClock() / 1000}`),
  maintenance: (host, ms) =>
    host.world.observer.troubles.during([host], true, () => keepStopped(host, ms, 'supervise')),
  restart: (host) => host.world.observer.troubles.during([host], true, () => host.stop('supervise')),
  reload: (host) => host.services.supervise?.status && host.services.supervise.signal('SIGHUP'),
  'stop store': fault((host, ms) => keepStopped(host, ms, 'store')),
  reboot: fault(reboot),
  'reboot all': fault((host, ms) => Promise.all(everyHost(host).map((each) => reboot(each, ms))), everyHost),

  submit: ({world}, ms) => {
    for (let count = Math.min(40, ms / 400); count > 0; count--) void world.anyServing()?.submit(false);
  },
  reject: ({world}) => void world.anyServing()?.submit(true),
  cancel: ({world}) => {
    const daemon = world.anyServing();
    void daemon?.cancel(world.random.pick([...daemon.queue.keys()]));
  },
} satisfies Record<string, Perform>;

export type StepKind = keyof typeof stepKinds;
