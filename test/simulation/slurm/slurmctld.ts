// A model of slurmctld: its queue, the files that it writes, its signals, and its commands to the compute nodes.

import {leasePaths} from '../../../src/base/core/slurm-lease.ts';
import type {DaemonExit} from '../../../src/controller/supervisor/system/system.ts';
import {Hook} from './hook.ts';
import type {Host} from './host.ts';
import {encodeJobState, jobDirectory, maxJobId, type Save, saveIn, scriptOf} from './job-files.ts';
import {Process} from './process.ts';
import type {ComputeNode} from './world.ts';

const directory = leasePaths.liveState;

/** A requested save waits until this long after the previous one. */
const saveEveryMs = 5000;

const pingsPerRegistration = 20;

/** A job that a node lacks is left alone for this long. */
const batchStartMs = 20_000;

export class Slurmctld {
  readonly host: Host;
  readonly process: Process;
  readonly termId: string;
  readonly hook: Hook;
  readonly exit: Promise<DaemonExit>;
  readonly queue = new Map<number, 'pending' | 'running'>();
  readonly drained = new Set<ComputeNode>();
  readonly unresponsive = new Set<ComputeNode>();
  /** Null if it started without a state. */
  loaded: Save | null = null;
  nextJobId = 1;
  cancellations = 0;
  isListening = false;
  /** When the supervisor last ended a pause, on the host's clock. */
  continuedAt = 0;
  readonly #files;
  #exited: (exit: DaemonExit) => void;
  #lastSave: Save | null = null;
  #savedAt = Number.NEGATIVE_INFINITY;
  #cancelSave: (() => void) | undefined;
  #loadedAt = 0;
  #pings = 0;
  #isRegistrationDue = false;
  readonly #launched = new Set<number>();
  #isStopped = false;
  #isTerminating = false;
  #jobLock: Promise<unknown> = Promise.resolve();
  #saving: Promise<unknown> = Promise.resolve();

  constructor(host: Host, termId: string, env: Record<string, string>, report: (line: string) => void) {
    this.host = host;
    this.hook = new Hook(this, env, report);
    this.termId = termId;
    this.process = new Process(host);
    this.#files = host.disk.filesOf(this.process);
    this.exit = new Promise((resolve) => {
      this.#exited = resolve;
    });
    void this.#start();
  }

  /** Whether clients and compute nodes can talk to it. */
  get isServing(): boolean {
    return this.isListening && this.process.isRunning && this.host.gate.isOpen;
  }

  signal(name: NodeJS.Signals): void {
    if (!this.process.isAlive) return;
    if (name === 'SIGKILL') this.#end({code: null, signal: name, error: null});
    if (name === 'SIGTERM' || name === 'SIGKILL') this.host.world.observer.daemonStopping(this);
    if (name === 'SIGTERM') this.process.after(1, () => void this.#shutDown());
    if (name === 'SIGHUP') this.process.after(1, () => this.#saveAll());
    if (name === (this.#isStopped ? 'SIGCONT' : 'SIGSTOP')) {
      this.#isStopped = !this.#isStopped;
      this.process.stops += this.#isStopped ? 1 : -1;
      this.continuedAt = this.host.now();
      this.process.wake();
    }
  }

  /** Runs `work` with the lock of the queue, which a write to a stalled disk holds too. */
  withQueue<Result>(work: () => Promise<Result> | Result): Promise<Result> {
    const result = this.#jobLock.then(work);
    this.#jobLock = Promise.allSettled([result]);
    return result;
  }

  /** A rejected submission uses an ID and leaves its directory, and no save is scheduled for it. */
  submit(isRejected: boolean): Promise<number | null> {
    return new Promise((resolve) => {
      void this.withQueue(async () => {
        if (!this.isListening) return resolve(null);
        const id = this.nextJobId;
        this.nextJobId = id + 1 < maxJobId ? id + 1 : 1;
        const [written] = await Promise.allSettled([this.#writeJob(id)]);
        const isQueued = !isRejected && written.status === 'fulfilled';
        if (isQueued) {
          this.queue.set(id, 'pending');
          this.requestSave();
        }
        this.hook.send('submit', (isDelivered) => {
          if (isQueued && isDelivered) this.host.world.observer.jobs.acknowledged(this, id);
          resolve(isQueued && isDelivered ? id : null);
        });
      });
    });
  }

  /** No save is scheduled after the cancellation of a pending job. */
  cancel(id: number): Promise<void> {
    return this.withQueue(() => {
      if (!this.isServing || this.queue.get(id) !== 'pending') return;
      this.cancellations += 1;
      this.#finish(id);
      this.hook.send('cancel', (isDelivered) => isDelivered && this.host.world.observer.jobs.cancelled(this, id));
    });
  }

  requestSave(): void {
    this.#cancelSave?.();
    const waitMs = this.hook.isSaveDue ? 1 : this.#savedAt + saveEveryMs - this.host.now();
    this.#cancelSave = this.process.after(Math.max(1, waitMs), () => {
      if (!this.#isTerminating) void this.#save();
    });
  }

  /** The running jobs that no compute node has. */
  get missingJobs(): readonly number[] {
    const isMissing = (id: number): boolean => !this.host.world.nodes.some(({jobs}) => jobs.has(id));
    return [...this.queue].flatMap(([id, state]) => (state === 'running' && isMissing(id) ? id : []));
  }

  /** The nodes register once in each cycle of pings, and slurmctld then requeues the jobs that they lack. */
  pingNodes(): void {
    this.#pings += 1;
    if (this.#pings % pingsPerRegistration !== 0) return;
    this.#isRegistrationDue = this.host.now() - this.#loadedAt > batchStartMs;
  }

  async #start(): Promise<void> {
    const {world} = this.host;
    await this.process.sleep(world.random.magnitude(50, 1500));
    const [read] = await Promise.allSettled([this.#files.readFile(`${directory}/job_state`)]);
    // slurmctld takes a job_state that it cannot open for an empty queue.
    if (read.status === 'fulfilled' && this.host.faults.blind === 0) {
      this.loaded = this.#lastSave = saveIn(world, read.value);
      this.nextJobId = read.value.readUInt32BE(31);
      for (const [id, state] of this.loaded.queue) this.queue.set(id, state);
      for (const node of this.loaded.drained) this.drained.add(node);
    }
    for (const hash of [...(this.host.disk.find(directory)?.names ?? [])].filter((name) => name.startsWith('hash.')))
      for (const name of [...(this.host.disk.find(`${directory}/${hash}`)?.names ?? [])])
        if (!this.queue.has(Number(name.slice(4)))) await this.#purge(Number(name.slice(4)));
    if (this.#isTerminating) return;
    world.observer.daemonLoaded(this);
    this.isListening = true;
    this.#loadedAt = this.host.now();
    this.hook.saveThreadStarted();
    if (this.loaded === null) this.requestSave();
    this.#contactNodes();
  }

  async #writeJob(id: number): Promise<void> {
    const job = `${directory}/${jobDirectory(id)}`;
    await this.#files.mkdir(job, {recursive: true});
    await this.#files.writeFile(`${job}/environment`, '\x01\0\0\0USER=alice\0');
    await this.#files.writeFile(`${job}/script`, '');
    await this.#files.writeFile(`${job}/script`, scriptOf(id));
  }

  #purge(id: number): Promise<void> {
    return this.#files.rm(`${directory}/${jobDirectory(id)}`, {recursive: true, force: true});
  }

  #finish(id: number): void {
    this.queue.delete(id);
    this.host.world.observer.jobs.ended(id);
    this.process.after(this.host.world.random.magnitude(500, 20_000), () => void this.#purge(id));
  }

  /** The header is written before the queue is locked. A save that fails is not repeated. */
  #save(): Promise<unknown> {
    const save = async (): Promise<void> => {
      this.#savedAt = this.host.now();
      const {nextJobId} = this;
      const ticket = this.hook.issued;
      const {world} = this.host;
      const snapshot = () => ({parent: this.#lastSave, queue: new Map(this.queue), drained: [...this.drained]});
      const saved = await this.withQueue(snapshot);
      this.#lastSave = saved;
      await this.#replace('job_state', encodeJobState(world, saved, nextJobId, this.host.wallClock()));
      world.observer.daemonSaved(this, saved);
      this.hook.saveFinished(ticket);
    };
    this.#saving = this.#saving.then(() => Promise.allSettled([save()]));
    return this.#saving;
  }

  #saveAll(): Promise<unknown> {
    void this.#save();
    this.#saving = this.#saving.then(() => Promise.allSettled([this.#replace('last_tres', 'cpu')]));
    return this.#saving;
  }

  async #replace(name: string, content: Buffer | string): Promise<void> {
    const path = `${directory}/${name}`;
    await this.#files.writeFile(`${path}.new`, content, {flush: true});
    if (this.host.disk.find(path)) await this.#files.link(path, `${path}.old`);
    await this.#files.rm(path, {force: true});
    await this.#files.link(`${path}.new`, path);
    await this.#files.rm(`${path}.new`);
  }

  /** It exits with 0 even if its last save failed. */
  async #shutDown(): Promise<void> {
    if (this.#isTerminating) return;
    const hasStarted = this.isListening;
    this.#isTerminating = true;
    await this.withQueue(() => {
      this.isListening = false;
    });
    if (hasStarted) await this.#saveAll();
    while (this.hook.awaitsRelease) await this.process.sleep(100);
    await this.process.sleep(this.host.world.random.magnitude(10, 1000));
    this.#end({code: hasStarted ? 0 : null, signal: hasStarted ? null : 'SIGTERM', error: null});
  }

  /** A process that waits for a stalled disk cannot be killed. */
  #end(exit: DaemonExit): void {
    const {scheduler} = this.host.world;
    this.process.kill();
    this.isListening = false;
    const reap = (): void => {
      if (this.process.blockedCalls > 0 && this.host.faults.stalled > 0) scheduler.after(500, reap);
      else this.#exited(exit);
    };
    reap();
  }

  #contactNodes(): void {
    if (!this.isListening) return;
    const {world} = this.host;
    for (const node of world.nodes) {
      if (!this.host.gate.isOpen) continue;
      if (!world.sendTerm(this, node)) this.unresponsive.add(node);
      else {
        this.unresponsive.delete(node);
        world.observer.nodeCommanded(this, node);
        if (world.setup.runsJobs) this.#runJobs(node);
      }
    }
    if (this.#isRegistrationDue && this.host.gate.isOpen && this.unresponsive.size === 0) {
      this.#isRegistrationDue = false;
      for (const id of this.missingJobs.filter((each) => !this.#launched.has(each))) {
        world.observer.jobs.requeued(id);
        this.#requeue(id);
      }
    }
    this.process.after(1000, () => this.#contactNodes());
  }

  /** slurmstepd repeats a completion until it has a reply. */
  #runJobs(node: ComputeNode): void {
    const {scheduler, random, observer} = this.host.world;
    for (const [id, endsAt] of node.jobs) {
      if (endsAt > scheduler.now || this.queue.get(id) === 'pending') continue;
      observer.jobs.completed(id);
      if (this.queue.has(id)) {
        this.#finish(id);
        this.requestSave();
      }
      this.hook.send('complete', (isDelivered) => isDelivered && node.jobs.delete(id));
    }
    const [id] = [...this.queue].find(([, state]) => state === 'pending') ?? [];
    if (id === undefined || this.drained.has(node) || random.chance(0.5)) return;
    this.queue.set(id, 'running');
    this.#launched.add(id);
    this.requestSave();
    this.hook.send('launch', (isDelivered) => this.#launchArrived(node, id, isDelivered));
  }

  /** slurmd refuses a job that it already has, and slurmctld then drains the node. It requeues a failed launch. */
  #launchArrived(node: ComputeNode, id: number, isDelivered: boolean): void {
    const {scheduler, random, observer} = this.host.world;
    if (isDelivered) observer.jobs.started(id);
    if (isDelivered && !node.jobs.delete(id)) {
      node.jobs.set(id, scheduler.now + random.magnitude(1000, 30_000));
      return;
    }
    if (isDelivered) {
      this.drained.add(node);
      this.host.log(`slurmctld drains ${node.name} after a duplicate launch`);
    }
    this.#requeue(id);
  }

  #requeue(id: number): void {
    if (this.queue.has(id)) this.queue.set(id, 'pending');
    this.requestSave();
  }
}
