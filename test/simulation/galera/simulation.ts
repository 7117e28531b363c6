// The automatic recovery of Galera under random faults (docs/development/simulation.md).

import {configOf} from '../../actions/support/cluster.ts';
import {createRandom, type Random} from '../random.ts';
import {type Simulation, Violation} from '../simulation.ts';
import {Group} from './group.ts';
import {World} from './hosts.ts';
import {start, stop} from './operations.ts';
import {Recovery} from './recovery.ts';
import type {Server} from './server.ts';

type Setup = {readonly servers: number};

type Fault = {
  readonly kind: keyof typeof faults;
  /** Indexes of servers. Those that a smaller cluster lacks are ignored. */
  readonly on: readonly number[];
  readonly afterMs: number;
  /** The fault then waits for this many steps of a recovery, or for two minutes. */
  readonly afterSteps: number;
  readonly forMs: number;
};

type Cluster = {readonly world: World; readonly group: Group; readonly recovery: Recovery};

/** Long enough for a step's timeout of 15 minutes, the longest pause between two runs, and another recovery. */
const recoveryLimitMs = 45 * 60_000;

function boot(server: Server, {world, recovery}: Cluster): void {
  if (server.host.isOn) return;
  server.host.isOn = true;
  server.start();
  world.spawn(recovery.watch(server));
}

/** Each starts a fault, and returns what ends it. */
const faults = {
  'power failure'(servers: readonly Server[], cluster: Cluster) {
    for (const server of servers) server.losePower();
    return () => {
      for (const server of servers)
        cluster.world.scheduler.after(cluster.world.random.magnitude(100, 20_000), () => boot(server, cluster));
    };
  },
  reboot(servers: readonly Server[], cluster: Cluster) {
    const {world} = cluster;
    const reboot = async (server: Server): Promise<void> => {
      await server.host.sleep(world.random.integer(0, 500));
      await stop(server);
      world.scheduler.after(1_000, faults['power failure']([server], cluster));
    };
    for (const server of servers) world.spawn(reboot(server));
  },
  restart(servers: readonly Server[], {world}: Cluster) {
    const restart = async (server: Server): Promise<void> => {
      await server.host.sleep(world.random.integer(0, 500));
      if (server.run.isMasked) return;
      await stop(server);
      await start(server);
    };
    for (const server of servers) world.spawn(restart(server));
  },
  crash(servers: readonly Server[]) {
    for (const server of servers) server.crash();
  },
  partition(servers: readonly Server[], {world}: Cluster) {
    const side = servers.map(({host}) => host);
    world.partitions.add(side);
    return () => world.partitions.delete(side);
  },
  /** The others keep the Primary component, even if they are a minority, because the servers left it in order. */
  'restart into a partition'(servers: readonly Server[], cluster: Cluster) {
    faults.restart(servers, cluster);
    let end: () => unknown;
    cluster.world.scheduler.after(600, () => {
      end = faults.partition(servers, cluster);
      cluster.group.noticeChange();
    });
    return () => end();
  },
  /** The others fall behind, and stay non-Primary while the servers that are ahead wait for them. */
  'restart behind a partition'(servers: readonly Server[], cluster: Cluster) {
    cluster.world.scheduler.after(4_000, () => {
      for (const server of servers) cluster.group.commit(server);
      faults.restart(servers, cluster);
    });
    return faults.partition(servers, cluster);
  },
  freeze(servers: readonly Server[]) {
    for (const {host} of servers) host.freezes += 1;
    return () => {
      for (const {host} of servers) host.thaw();
    };
  },
  'lost responses'(_servers: readonly Server[], {world}: Cluster) {
    world.lossyPeriods += 1;
    return () => (world.lossyPeriods -= 1);
  },
};

function drawFault(random: Random, {servers}: Setup): Fault {
  const all = [...Array(servers).keys()];
  return {
    kind: random.pick(['power failure', ...Object.keys(faults)]),
    on: random.pick([all, [random.pick(all)], all.filter(() => random.chance(0.6))]),
    afterMs: random.magnitude(100, 60_000),
    afterSteps: random.chance(0.4) ? random.integer(1, 20) : 0,
    forMs: random.magnitude(1_000, 300_000),
  };
}

const configs = new Map([3, 5].map((servers) => [servers, configOf(servers)]));

export const simulation: Simulation<Setup, Fault> = {
  name: 'galera',

  draw(random) {
    const setup = {servers: random.pick([3, 3, 3, 5])};
    return {setup, steps: Array.from({length: random.integer(1, 8)}, () => drawFault(random, setup))};
  },

  async run({seed, setup, steps}, trace) {
    const world = new World(createRandom(seed), trace);
    const {scheduler, random} = world;
    const config = configs.get(setup.servers);
    const group = new Group(
      world,
      config.nodes.controllers.map(({hostname}) => hostname),
    );
    const recovery = new Recovery(group, config);
    const cluster = {world, group, recovery};
    for (const server of group.servers) world.spawn(recovery.watch(server));
    const write = (): void => group.commit(random.pick(group.servers));
    const keepWriting = (): void => {
      write();
      scheduler.after(random.magnitude(200, 20_000), keepWriting);
    };
    keepWriting();

    let lastFaultEndsAt = 0;
    for (const {kind, on, afterMs, afterSteps, forMs} of steps) {
      await scheduler.run(afterMs);
      let stepsLeft = afterSteps;
      recovery.onStep = () => {
        stepsLeft -= 1;
      };
      await scheduler.run(120_000, () => stepsLeft <= 0);
      // A commit just before the fault is the one that is easiest to lose.
      write();
      const servers = group.servers.filter((_, index) => on.includes(index));
      world.log(`FAULT ${kind} of ${servers.map(({host}) => host.name).join(', ')} for ${forMs} ms`);
      const end = faults[kind](servers, cluster);
      group.noticeChange();
      scheduler.after(forMs, () => {
        end?.();
        group.noticeChange();
      });
      lastFaultEndsAt = Math.max(lastFaultEndsAt, scheduler.now + forMs);
    }

    await scheduler.run(lastFaultEndsAt - scheduler.now + 30_000);
    if (!(await scheduler.run(recoveryLimitMs, () => group.isHealthy && recovery.isIdle)))
      throw new Violation('recovery after the last fault', `the last refusal was ${recovery.lastRefusal}`);
  },

  simplerSetups: ({servers}) => (servers > 3 ? [{servers: 3}] : []),

  simplerSteps: (fault) => [
    ...(fault.afterSteps > 0 ? [{...fault, afterSteps: 0}] : []),
    ...fault.on.map((index) => ({...fault, on: fault.on.filter((other) => other !== index)})),
    ...(fault.forMs > 2_000 ? [{...fault, forMs: Math.round(fault.forMs / 2)}] : []),
  ],
};
