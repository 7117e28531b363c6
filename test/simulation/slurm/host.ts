// One controller or witness: its clock, its power, and its services as systemd runs them.

import {leasePaths, leasePorts} from '../../../src/base/core/slurm-lease.ts';
import {Disk} from './disk.ts';
import {Gate} from './gate.ts';
import type {Listener} from './network.ts';
import {Process} from './process.ts';
import {ProgramRun} from './program-run.ts';
import type {Slurmctld} from './slurmctld.ts';
import type {World} from './world.ts';

export type Service = 'supervise' | 'store';

const restartMs = 2000;
const stopTimeoutMs = 90_000;

export class Host {
  readonly world: World;
  readonly index: number;
  readonly name: string;
  readonly address: string;
  readonly runsSlurmctld: boolean;
  readonly disk = new Disk(this);
  readonly gate = new Gate(this);
  readonly processes = new Set<Process>();
  readonly runs = new Set<ProgramRun>();
  readonly listeners = new Map<number, Listener>();
  /** The number of faults of each kind that are in effect. `supervise` and `store` keep those services stopped. */
  readonly faults = {
    ...{off: 0, frozen: 0, paused: 0, stalled: 0, unreadable: 0, full: 0, slow: 0},
    ...{lossy: 0, blind: 0, cutFromNodes: 0, supervise: 0, store: 0},
  };
  readonly services: Record<Service, ProgramRun | null> = {supervise: null, store: null};
  etcd: Process | null = null;
  /** The last slurmctld that was started here. */
  daemon: Slurmctld | null = null;
  isOn = false;
  isShuttingDown = false;
  #systemd: Process;
  #pausedAt: number | null = null;
  #pausedMs = 0;

  constructor(world: World, index: number, runsSlurmctld: boolean) {
    this.world = world;
    this.index = index;
    this.name = `server${index + 1}`;
    this.address = `10.0.0.${index + 1}`;
    this.runsSlurmctld = runsSlurmctld;
  }

  get isOnline(): boolean {
    return this.isOn && this.#pausedAt === null;
  }

  now(): number {
    return (this.#pausedAt ?? this.world.scheduler.now) - this.#pausedMs;
  }

  wallClock(): number {
    return 1_800_000_000_000 + this.world.scheduler.now;
  }

  log(line: string): void {
    this.world.log(`${this.name} ${line}`);
  }

  /** Makes the host's state follow `faults`. */
  applyFaults(): void {
    const {now} = this.world.scheduler;
    if (this.faults.paused > 0) this.#pausedAt ??= now;
    else if (this.#pausedAt !== null) {
      this.#pausedMs += now - this.#pausedAt;
      this.#pausedAt = null;
    }
    if (this.faults.off > 0 && this.isOn) this.#losePower();
    if (this.faults.off === 0 && !this.isOn) this.#boot();
    this.#startServices();
    if (this.faults.stalled === 0) this.disk.resume();
    for (const process of this.processes) process.wake();
  }

  /** Like `systemctl stop`. Unless a fault keeps the service stopped, it is started again. */
  async stop(service: Service): Promise<void> {
    const run = this.services[service];
    if (run === null) return;
    run.signal('SIGTERM');
    this.#systemd.after(stopTimeoutMs, () => run.kill());
    await run.exit;
  }

  readStatus(path: string): Promise<string> | undefined {
    const run = this.services.supervise;
    if (path !== leasePaths.supervisorStatus || !run?.status) return undefined;
    const uptime = run.process.isRunning ? this.now() / 1000 : Number.MIN_SAFE_INTEGER;
    return Promise.resolve(JSON.stringify({uptime, ...run.status()}));
  }

  restartEtcd(afterMs = restartMs): void {
    this.etcd?.kill();
    this.#systemd.after(afterMs, () => {
      if (this.etcd?.isAlive) return;
      this.etcd = new Process(this);
      this.listeners.set(leasePorts.etcdClient, this.world.etcd.memberOn(this.etcd));
    });
  }

  #boot(): void {
    this.isOn = true;
    this.isShuttingDown = false;
    this.#systemd = new Process(this);
    this.restartEtcd(0);
  }

  #startServices(): void {
    if (!this.isOn || this.isShuttingDown) return;
    for (const service of this.runsSlurmctld ? ['store', 'supervise'] : ['store'])
      if (this.services[service] === null && this.faults[service] === 0) void this.#run(service);
  }

  async #run(service: Service): Promise<void> {
    const systemd = this.#systemd;
    const run = new ProgramRun(this, [service]);
    this.services[service] = run;
    await run.exit;
    if (!systemd.isAlive) return;
    this.services[service] = null;
    if (service === 'supervise') {
      this.daemon?.signal('SIGKILL');
      this.gate.term = null;
    }
    systemd.after(restartMs, () => this.#startServices());
  }

  #losePower(): void {
    this.isOn = false;
    this.daemon?.signal('SIGKILL');
    for (const run of this.runs) run.kill();
    for (const process of this.processes) process.kill();
    this.services.supervise = this.services.store = null;
    this.gate.term = null;
    this.disk.losePower();
  }
}
