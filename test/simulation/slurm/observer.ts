// Sees everything that happens in the cluster, and checks the guarantees about the lease, the gate and the saved state.
// The guarantees about single jobs are in job-ledger.ts.

import {majorityOf} from '../../../src/base/core/service.ts';
import {leasePaths} from '../../../src/base/core/slurm-lease.ts';
import {
  type Generation,
  generationName,
  newestFirst,
  packsOf,
} from '../../../src/controller/supervisor/state/generation.ts';
import {Violation} from '../simulation.ts';
import type {Host} from './host.ts';
import {descendsFrom, type Save, saveIn} from './job-files.ts';
import {JobLedger} from './job-ledger.ts';
import type {Step} from './schedule.ts';
import type {Slurmctld} from './slurmctld.ts';
import {Troubles} from './troubles.ts';
import type {ComputeNode, World} from './world.ts';

/** One attempt to take the lease. `rank` is its place among the terms that have committed. */
type Term = {host: Host; beganAt: number; rank?: number; daemon?: Slurmctld; isAskedToEnd?: true; isUntimed?: true};

export class Observer {
  readonly #world: World;
  readonly troubles: Troubles;
  readonly jobs: JobLedger;
  holder: {host: string; termId: string} | null = null;
  head: Generation | null = null;
  /** The job_state of the head. */
  savedQueue: Save | null = null;
  successor: string | null = null;
  hasFailedCommand = false;
  readonly #terms = new Map<string, Term>();
  readonly #packs = new Map<string, ReadonlyMap<string, Buffer>>();
  readonly #newestRanks = new Map<ComputeNode, number>();
  readonly #rotten = new Set<string>();
  #moments: {name: Step['upon']; resolve(): void}[] = [];
  #ranks = 0;
  #hasPackChanged = false;
  #violation: Violation | null = null;

  constructor(world: World) {
    this.#world = world;
    this.troubles = new Troubles(world);
    this.jobs = new JobLedger(world);
  }

  /** The product's code would catch an exception, so the violation is thrown by the next check. */
  fail(guarantee: string, detail: string): void {
    this.#violation ??= new Violation(guarantee, detail);
  }

  /** Runs after every event. */
  check(): void {
    for (const {daemon, gate} of this.#world.hosts) if (daemon?.isListening && gate.isOpen) this.#checkOpenGate(daemon);
    if (this.#hasPackChanged) this.#checkReplicas();
    if (this.#violation !== null) throw this.#violation;
  }

  moment(name: Step['upon']): Promise<void> {
    return new Promise((resolve) => void this.#moments.push({name, resolve}));
  }

  newId(host: Host): string {
    const id = `id${this.#terms.size + 1}`;
    this.#terms.set(id, {host, beganAt: this.#world.scheduler.now});
    return id;
  }

  keyChanged(key: string, value: string | null): void {
    const name = key.slice(key.lastIndexOf('/') + 1);
    if (name === 'head') this.#commit(JSON.parse(value));
    else this.#world.log(`etcd    ${key.replace('/hpcha/slurm/', '')} = ${value}`);
    if (name === 'successor') this.successor = value;
    if (name === 'holder') this.holder = JSON.parse(value);
    if (name === 'holder' && value !== null) this.#announce('acquisition');
    if (key.includes('/lost-jobs/') && value !== null) this.jobs.reported(JSON.parse(value));
    const term = this.#terms.get(this.holder?.termId);
    if (term !== undefined && this.successor !== null && this.successor !== term.host.name) term.isAskedToEnd = true;
  }

  fileWritten(path: string, content: Buffer): void {
    if (path.includes('/packs/')) this.#packs.set(path.slice(-64), filesInPack(content));
    if (!path.includes('/tails/')) return;
    this.jobs.captured(this.#jobFilesOf(JSON.parse(`${content}`)), false);
    this.#announce('capture');
  }

  fileDeleted(path: string): void {
    this.#hasPackChanged ||= path.includes('/packs/');
  }

  /** Only one replica of a pack is ever damaged, and only while a majority has it. */
  packsThatMayRot({disk}: Host): readonly string[] {
    const ids = packsOf(this.head).filter((id) => !this.#rotten.has(id) && disk.find(packPath(id)));
    for (const id of ids) this.#rotten.add(id);
    return ids;
  }

  /** The host's clock stood still, or its gate was deleted. Only etcd and the fence stop its slurmctld then. */
  timerDefeated(host: Host): void {
    for (const term of this.#terms.values()) if (term.host === host) term.isUntimed = true;
  }

  /** etcd has revoked a lease early, or has confirmed one that its leader does not renew. */
  leaseMisreported(): void {
    for (const term of this.#terms.values()) term.isUntimed = true;
  }

  daemonLoaded(daemon: Slurmctld): void {
    this.#terms.get(daemon.termId).daemon = daemon;
    this.jobs.checkScripts(daemon);
  }

  daemonSaved(daemon: Slurmctld, save: Save): void {
    this.jobs.saved(daemon, save);
    this.#announce('capture');
  }

  daemonStopping({host, termId}: Slurmctld): void {
    const {beganAt, isAskedToEnd, isUntimed, rank} = this.#terms.get(termId);
    const wasRevokedAtStart = isUntimed && rank === undefined;
    if (!isAskedToEnd && !wasRevokedAtStart && !this.troubles.threatened(host, beganAt))
      this.fail('only a failure or an operator moves slurmctld', `it was stopped on ${host.name}`);
    this.#announce('stop');
  }

  termReceived({termId}: Slurmctld, node: ComputeNode): void {
    this.#newestRanks.set(node, Math.max(this.#newestRanks.get(node) ?? 0, this.#terms.get(termId).rank ?? 0));
  }

  nodeCommanded({host, termId}: Slurmctld, node: ComputeNode): void {
    if (host.gate.term !== null && this.#terms.get(termId).rank < this.#newestRanks.get(node))
      this.fail('a replaced slurmctld commands no node', `${node.name} obeyed ${host.name}`);
  }

  #announce(name: Step['upon']): void {
    for (const moment of this.#moments) if (moment.name === name) moment.resolve();
    this.#moments = this.#moments.filter((moment) => moment.name !== name);
  }

  #checkOpenGate({host, termId}: Slurmctld): void {
    const {rank, isUntimed} = this.#terms.get(termId);
    if (rank === undefined)
      this.fail('the gate stays closed until the term has begun', `it is open on ${host.name} before its first commit`);
    if (!isUntimed && this.holder !== null && this.holder.termId !== termId)
      this.fail(
        'only the holder has an open gate',
        `it is open on ${host.name}, but ${this.holder.host} has the lease`,
      );
  }

  #commit(head: Generation): void {
    const name = generationName(head);
    this.#world.log(`etcd    head = ${name} of ${head.host}`);
    if (head.termId !== this.holder?.termId)
      this.fail('only the holder changes the state', `${head.host} committed ${name} without the lease`);
    if (this.head !== null && name !== generationName(this.head) && newestFirst([this.head, head])[0] !== head)
      this.fail('the state never goes back', `${name} replaced ${generationName(this.head)}`);
    const term = this.#terms.get(head.termId);
    const jobState = this.#packs.get(head.statePack)?.get('job_state');
    const queue = jobState === undefined ? null : saveIn(this.#world, jobState);
    // A term without a slurmctld is an operator's, which replaces the state on purpose.
    if (term.daemon === undefined) this.jobs.restored();
    else if (!descendsFrom(queue, this.savedQueue))
      this.fail('the state never goes back', `${name} lacks what ${generationName(this.head)} had saved`);
    else if (term.rank === undefined) this.#checkStart(term.daemon, queue);
    if (term.daemon !== undefined && !head.holdsMessages) this.jobs.holdIsOff(term.beganAt);
    term.rank ??= ++this.#ranks;
    this.head = head;
    this.savedQueue = queue;
    this.#hasPackChanged = true;
    this.jobs.captured(this.#jobFilesOf(head), true);
    this.jobs.committed(queue);
    this.#announce('commit');
  }

  #checkStart(daemon: Slurmctld, queue: Save | null): void {
    if (daemon.loaded !== queue)
      this.fail('slurmctld starts from the last saved state', `${daemon.host.name} has loaded another queue`);
    this.jobs.termBegan(daemon);
  }

  #checkReplicas(): void {
    const {hosts} = this.#world;
    this.#hasPackChanged = false;
    for (const id of this.head === null ? [] : packsOf(this.head)) {
      const count = hosts.filter(({disk}) => disk.find(packPath(id))?.isSynced).length + (this.#rotten.has(id) ? 1 : 0);
      if (count < majorityOf(hosts.length))
        this.fail('a saved state is on a majority', `${count} disks have a pack of ${generationName(this.head)}`);
    }
  }

  #jobFilesOf({jobPacks}: Generation): ReadonlyMap<string, Buffer>[] {
    return jobPacks.map((id) => this.#packs.get(id));
  }
}

export const packPath = (id: string): string => `${leasePaths.data}/packs/${id}`;

/** Packs are not compressed here. */
function filesInPack(bytes: Buffer): ReadonlyMap<string, Buffer> {
  let offset = bytes.indexOf('\n') + 1;
  const files = new Map<string, Buffer>();
  for (const [path, size] of JSON.parse(bytes.toString('utf8', 0, offset))) {
    files.set(path, bytes.subarray(offset, offset + size));
    offset += size;
  }
  return files;
}
