// A model of one MariaDB server under systemd, with the drop-in that phase 2 installs.

import type {Group, View} from './group.ts';
import type {Host} from './hosts.ts';

/** pc.wait_prim_timeout, which applies only to a server without a saved view. */
const waitForPrimaryMs = 30_000;

/** What the recovery keeps under /run, and what therefore ends with a boot. */
const emptyRunDirectory = () => ({
  isHeld: false,
  isMasked: false,
  requestsBootstrap: false,
  recovered: null,
  viewTried: null,
  waited: null,
});

export class Server {
  readonly host: Host;
  readonly #group: Group;

  /** The durable data. The entry at index N - 1 has the seqno N, and a change of the view has an entry too. */
  data: readonly string[] = [];
  grastate = {seqno: -1, isSafeToBootstrap: false};
  savedView: View | null = null;
  candidate: string | null = null;
  run = emptyRunDirectory();

  unit: 'inactive' | 'activating' | 'active' | 'deactivating' | 'failed' = 'inactive';
  /** `recovering` is the crash recovery before the Galera port opens. */
  process: 'none' | 'recovering' | 'connected' | 'stopping' = 'none';
  startedAt = 0;
  #starts = 0;
  /** The member's UUID, which only a saved view preserves over a restart. */
  identity = '';
  lastPrimary: View | null = null;
  isPrimary = false;
  isSynced = false;
  componentSize = 1;
  /** Write sets of other servers that are certified and not yet on this disk. */
  unflushed = 0;

  constructor(host: Host, group: Group) {
    this.host = host;
    this.#group = group;
  }

  get answersSql(): boolean {
    return this.unit === 'active' && this.process === 'connected';
  }

  get isAtRest(): boolean {
    return this.process === 'none' && (this.unit === 'inactive' || this.unit === 'failed');
  }

  get isReceiving(): boolean {
    return this.isPrimary && !this.isSynced;
  }

  /** The action is dropped if this process ends first. */
  whileAlive(ms: number, action: () => void): void {
    const start = this.#starts;
    this.host.after(ms, () => start === this.#starts && action());
  }

  start(): void {
    if (this.run.isMasked || (!this.isAtRest && !this.#awaitsAutoRestart)) return;
    const {world} = this.#group;
    const isBootstrap = this.run.requestsBootstrap;
    this.#starts += 1;
    Object.assign(this.run, {isHeld: false, recovered: null});
    const aPeerServes = this.#group.servers.some((peer) => peer.answersSql && world.reaches(this.host, peer.host));
    if (this.savedView?.members.length === 1 && aPeerServes) this.savedView = null;
    Object.assign(this, {unit: 'activating', process: 'recovering', startedAt: world.scheduler.now});
    world.log(`${this.host.name} ${isBootstrap ? 'bootstraps' : 'starts'} at seqno ${this.data.length}`);
    this.whileAlive(world.random.magnitude(500, 8_000), () => this.#connect(isBootstrap));
  }

  get #awaitsAutoRestart(): boolean {
    return this.unit === 'activating' && this.process === 'none';
  }

  #connect(isBootstrap: boolean): void {
    if (isBootstrap && !this.grastate.isSafeToBootstrap) {
      this.kill('failed');
      return;
    }
    if (this.savedView === null) this.identity = this.#group.newIdentity(this);
    this.process = 'connected';
    this.grastate.seqno = -1;
    this.lastPrimary = this.savedView;
    if (isBootstrap) this.#group.makePrimary([this]);
    else if (this.savedView === null)
      this.whileAlive(waitForPrimaryMs, () => this.lastPrimary === null && this.kill('failed'));
    this.#group.noticeChange();
  }

  becomeSynced(): void {
    this.isSynced = true;
    if (this.unit !== 'activating') return;
    this.whileAlive(this.#group.world.random.magnitude(100, 2_000), () => {
      this.unit = 'active';
      this.candidate = null;
    });
  }

  /** A server that has not finished its start ignores SIGTERM, and the watch service kills it. */
  stop(): void {
    if (this.isAtRest || this.unit === 'deactivating') return;
    if (!this.answersSql) {
      this.kill('inactive');
      return;
    }
    this.#starts += 1;
    Object.assign(this, {unit: 'deactivating', process: 'stopping', savedView: null, unflushed: 0});
    this.#group.leave(this);
    this.whileAlive(this.#group.world.random.magnitude(300, 5_000), () => {
      this.grastate.seqno = this.data.length;
      this.kill('inactive');
    });
  }

  /** Galera closes its connection to the group, which deletes the saved view, and exits. */
  abort(): void {
    this.savedView = null;
    this.kill('failed');
  }

  kill(unit: Server['unit']): void {
    this.#starts += 1;
    this.data = this.data.slice(0, this.data.length - this.unflushed);
    Object.assign(this, {unit, process: 'none', lastPrimary: null, isPrimary: false, isSynced: false, unflushed: 0});
    this.#group.world.log(`${this.host.name} is ${unit} at seqno ${this.data.length}`);
    this.#group.noticeChange();
  }

  /** Restart=on-abnormal. */
  crash(): void {
    if (this.process === 'none' || this.unit === 'deactivating') return;
    this.kill('activating');
    this.whileAlive(5_000, () => this.start());
  }

  losePower(): void {
    this.kill('inactive');
    this.run = emptyRunDirectory();
    this.host.powerOff();
  }
}
