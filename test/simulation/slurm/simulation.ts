// Slurm's failover under faults: the supervisors and state stores of a cluster, from its first start to its recovery.

import {packsOf} from '../../../src/controller/supervisor/state/generation.ts';
import {type Schedule, type Simulation, type Trace, Violation} from '../simulation.ts';
import {encodeJobState, maxJobId} from './job-files.ts';
import {packPath} from './observer.ts';
import {ProgramRun} from './program-run.ts';
import {draw, type Setup, type Step, simplerSetups, simplerSteps} from './schedule.ts';
import {stepKinds} from './steps.ts';
import {World} from './world.ts';

const recoveryMs = 45_000;

/** The grace period for a launch, and then one cycle of pings. */
const registrationMs = 60_000;

/** A command that fails may leave its request for a handover in etcd, where it expires after this time. */
const abandonedRequestMs = 90_000;

/** A step that waits for a moment in vain happens after this time. */
const momentPatienceMs = 5000;

/** Runs the cluster until `unmet` names no further condition. It is polled, because some conditions are costly. */
async function runUntil(world: World, guarantee: string, limitMs: number, unmet: () => string | null): Promise<void> {
  const {scheduler, observer} = world;
  const check = (): void => observer.check();
  for (const end = scheduler.now + limitMs; unmet() !== null; observer.jobs.checkDelays()) {
    if (scheduler.now >= end) throw new Violation(guarantee, `${unmet()} after ${limitMs / 1000} s`);
    await scheduler.run(250, check);
  }
}

async function deploy(world: World): Promise<void> {
  const {hosts, setup, observer} = world;
  const [first] = hosts;
  const directory = '/mnt/slurm/state';
  if (setup.state !== 'empty') {
    const nextJobId = setup.state === 'imported' ? 100 : maxJobId - world.random.pick([3, 10_003]);
    const save = {parent: null, queue: new Map(), drained: []};
    first.disk.install(`${directory}/job_state`, encodeJobState(world, save, nextJobId, first.wallClock()));
  }
  for (const host of hosts) {
    host.faults.supervise = 1;
    host.applyFaults();
  }
  await world.scheduler.run(250);
  const {process} = new ProgramRun(first, ['initialize', directory]);
  await runUntil(world, 'the cluster starts', 10_000, () => (process.isAlive ? 'initialize still runs' : null));
  for (const host of hosts) {
    host.faults.supervise = 0;
    host.applyFaults();
  }
  await runUntil(world, 'the cluster starts', 15_000, () =>
    world.anyServing() && observer.savedQueue !== null ? null : 'no slurmctld has saved a state',
  );
}

async function perform(world: World, step: Step): Promise<void> {
  const {scheduler, observer, hosts, random} = world;
  await scheduler.sleep(step.atMs);
  if (step.upon !== undefined) {
    await Promise.race([observer.moment(step.upon), scheduler.sleep(momentPatienceMs)]);
    await scheduler.sleep(random.magnitude(1, 200) - 1);
  }
  const holder = hosts.find(({name}) => name === (observer.holder ?? observer.head).host);
  const distance = typeof step.on === 'number' ? step.on : 0;
  const host = (step.on === 'leader' && world.etcd.leader) || hosts[(holder.index + distance) % hosts.length];
  host.log(`>>> ${step.kind} (${step.ms} ms)`);
  await stepKinds[step.kind](host, step.ms);
  host.log(`<<< ${step.kind}`);
}

async function performAll(world: World, steps: readonly Step[]): Promise<void> {
  const {scheduler, random, setup} = world;
  let unfinished = steps.length;
  for (const step of steps) void perform(world, step).then(() => unfinished--);
  const submit = (): void => {
    if (unfinished === 0) return;
    if (random.chance(0.15)) stepKinds[random.pick(['reject', 'cancel'])](world.hosts[0]);
    else void world.anyServing()?.submit(false);
    scheduler.after(random.integer(0, 2 * setup.submitEveryMs), submit);
  };
  if (setup.submitEveryMs > 0) submit();
  await runUntil(world, 'every command finishes', 600_000, () => (unfinished > 0 ? 'a step still runs' : null));
  const idleUntil = scheduler.now + setup.idleMs;
  await runUntil(world, 'time passes', setup.idleMs, () => (scheduler.now < idleUntil ? 'it is idle' : null));
}

/** The first thing that `status` would report, or that a user would notice. */
function ailment(world: World): string | null {
  const {hosts, observer} = world;
  const daemon = world.anyServing();
  if (daemon === undefined || daemon.termId !== observer.holder?.termId) return 'no slurmctld serves';
  for (const host of hosts) {
    const {role, problem} = host.services.supervise?.status?.() ?? {};
    const isSettled = host === daemon.host ? role === 'active' && problem === null : role === 'standby';
    if (host.runsSlurmctld && !isSettled) return `the supervisor of ${host.name} is ${role}: ${problem?.detail}`;
    if (!packsOf(observer.head).every((id) => host.disk.find(packPath(id)))) return `${host.name} lacks a pack`;
  }
  if (daemon.drained.size > 0) return 'a node is drained';
  if (observer.jobs.hasUnsaved) return 'a change of the queue is not saved';
  return observer.jobs.missingReport(daemon);
}

async function recover(world: World): Promise<void> {
  const {observer} = world;
  const limitMs = recoveryMs + (observer.hasFailedCommand ? abandonedRequestMs : 0);
  let probe = null;
  let isAccepted = false;
  await runUntil(world, 'the cluster recovers', limitMs, () => {
    const daemon = world.anyServing();
    if (daemon !== undefined && (probe?.daemon !== daemon || probe.hasFailed)) {
      const own = {daemon, hasFailed: false};
      probe = own;
      isAccepted = false;
      void daemon.submit(false).then((id) => {
        own.hasFailed = id === null;
        if (probe === own) isAccepted = id !== null;
      });
    }
    return ailment(world) ?? (isAccepted ? null : 'no job is accepted');
  });
  observer.jobs.checkFalseReports(world.anyServing());
  if (!observer.jobs.isProtected) return;
  // A launch that is only held at this moment arrives soon, so the jobs are those that were missing at first.
  const missing = world.anyServing().missingJobs;
  await runUntil(world, 'a job that never arrived is requeued', registrationMs, () => {
    const id = world.anyServing()?.missingJobs.find((each) => missing.includes(each));
    return id === undefined ? null : `job ${id} is running on no node`;
  });
}

async function run({seed, setup, steps}: Schedule<Setup, Step>, trace: Trace): Promise<void> {
  const world = new World(seed, setup, trace);
  const crash = (thrown): void => world.observer.fail('no service crashes', thrown?.stack ?? `${thrown}`);
  process.on('unhandledRejection', crash);
  try {
    await deploy(world);
    await performAll(world, steps);
    await recover(world);
  } finally {
    // Node.js reports unhandled rejections only when it returns to its event loop.
    await new Promise((resolve) => setImmediate(resolve));
    process.off('unhandledRejection', crash);
  }
  world.observer.check();
}

export const simulation: Simulation<Setup, Step> = {name: 'slurm', draw, run, simplerSteps, simplerSetups};
