// Follows every job that Slurm acknowledged, and checks what may be lost and what must be reported.
//
// Nothing may be lost or run twice until an operator restores a state, or a term runs without the hold.

import type {LostJobsReport} from '../../../src/base/core/facts/slurm-lease.ts';
import {leasePaths} from '../../../src/base/core/slurm-lease.ts';
import {jobDirectory, type Save, scriptOf} from './job-files.ts';
import type {Slurmctld} from './slurmctld.ts';
import type {World} from './world.ts';

/** A submission or a cancellation that a client has seen succeed, and that no committed state has yet. */
type Change = {readonly daemon: Slurmctld; readonly id: number; readonly isQueued: boolean; readonly at: number};

/** The manual's limits for a cluster without faults. */
const maxUnsavedMs = {submission: 5500, cancellation: 8000};

/** Two saves in a row may each take 5 s before slurmctld is paused. */
const maxReplicationMs = 11_000;

export class JobLedger {
  readonly #world: World;
  readonly #acknowledged = new Set<number>();
  readonly #ended = new Set<number>();
  /** Whether a committed generation has had the job's script, and not only a tail on one host. */
  readonly #captured = new Map<number, boolean>();
  readonly #reported = new Map<number, LostJobsReport>();
  readonly #readPacks = [new Set(), new Set()];
  #unsaved: Change[] = [];
  #unreplicated: {daemon: Slurmctld; save: Save; at: number}[] = [];
  readonly #cancelled = new Set<number>();
  readonly #started = new Set<number>();
  readonly #completed = new Set<number>();
  #wasRestored = false;
  #wasHoldOff = false;

  constructor(world: World) {
    this.#world = world;
  }

  get isProtected(): boolean {
    return !this.#wasRestored && !this.#wasHoldOff;
  }

  holdIsOff(termBeganAt: number): void {
    const {observer, setup} = this.#world;
    if (setup.hook === 'holds' && !observer.troubles.hadFault(termBeganAt))
      observer.fail('a hook that works is used', 'a term has begun without the hold');
    this.#wasHoldOff = true;
  }

  started(id: number): void {
    const guarantee = this.#completed.has(id) ? 'a finished job does not run again' : 'no job starts twice';
    if (this.isProtected && this.#started.has(id)) this.#world.observer.fail(guarantee, `job ${id} is launched again`);
    this.#started.add(id);
  }

  requeued(id: number): void {
    if (this.isProtected && this.#completed.has(id))
      this.#world.observer.fail('a finished job does not run again', `job ${id} is requeued`);
  }

  completed(id: number): void {
    this.#completed.add(id);
  }

  acknowledged(daemon: Slurmctld, id: number): void {
    const {observer, scheduler, leaseSeconds} = this.#world;
    daemon.host.log(`slurmctld acknowledges job ${id}`);
    if (this.#acknowledged.has(id))
      observer.fail('no job ID is issued twice', `${daemon.host.name} issued ${id} again`);
    this.#acknowledged.add(id);
    if (!this.#ended.has(id)) this.#noteChange({daemon, id, isQueued: true, at: scheduler.now});
    const oldest = this.#unreplicated.find((each) => each.daemon === daemon);
    const lateMs = oldest === undefined ? 0 : daemon.host.now() - Math.max(oldest.at, daemon.continuedAt);
    if (lateMs > maxReplicationMs + leaseSeconds * 1000 && daemon.host.gate.term !== null)
      observer.fail('slurmctld is paused while saves are late', `it accepted job ${id} ${lateMs} ms after a save`);
  }

  cancelled(daemon: Slurmctld, id: number): void {
    daemon.host.log(`slurmctld cancels job ${id}`);
    this.#cancelled.add(id);
    this.#noteChange({daemon, id, isQueued: false, at: this.#world.scheduler.now});
  }

  #noteChange(change: Change): void {
    if (this.#world.observer.savedQueue?.queue.has(change.id) !== change.isQueued) this.#unsaved.push(change);
  }

  ended(id: number): void {
    this.#ended.add(id);
    this.#unsaved = this.#unsaved.filter((change) => change.id !== id);
  }

  saved(daemon: Slurmctld, save: Save): void {
    if (save !== this.#world.observer.savedQueue) this.#unreplicated.push({daemon, save, at: daemon.host.now()});
  }

  captured(packs: readonly ReadonlyMap<string, Buffer>[], isCommitted: boolean): void {
    const read = this.#readPacks[Number(isCommitted)];
    for (const files of packs.filter((each) => !read.has(each))) {
      read.add(files);
      for (const [path, content] of files) {
        const id = Number(/(\d+)\/script$/.exec(path)?.[1]);
        if (`${content}` === scriptOf(id)) this.#captured.set(id, isCommitted || this.#captured.get(id) === true);
      }
    }
  }

  committed(save: Save | null): void {
    this.#unsaved = this.#unsaved.filter(({id, isQueued}) => save?.queue.has(id) !== isQueued);
    const {saves} = this.#world;
    this.#unreplicated = this.#unreplicated.filter((each) => saves.indexOf(each.save) > saves.indexOf(save));
  }

  restored(): void {
    this.#wasRestored = this.#world.hosts.some(({daemon}) => daemon !== null);
    this.#unsaved = [];
  }

  /** A report lists only its first jobs. Its directory has all of them. */
  reported(report: LostJobsReport): void {
    if (this.isProtected && report.cause === 'failover')
      this.#world.observer.fail('only acknowledged jobs are reported as lost', `job ${report.jobs[0].id} is`);
    const {disk} = this.#world.hosts.find(({name}) => name === report.host);
    const ids =
      report.count > report.jobs.length ? [...disk.find(report.directory).names] : report.jobs.map(({id}) => id);
    for (const id of ids) this.#reported.set(Number(id), report);
  }

  checkScripts(daemon: Slurmctld): void {
    const {observer} = this.#world;
    for (const id of daemon.queue.keys()) {
      const script = daemon.host.disk.find(`${leasePaths.liveState}/${jobDirectory(id)}/script`);
      if (!this.#ended.has(id) && script?.text !== scriptOf(id))
        observer.fail('every saved job has its script', `that of job ${id} is ${script ? 'incomplete' : 'missing'}`);
    }
  }

  termBegan(daemon: Slurmctld): void {
    const {observer} = this.#world;
    const lost = [...this.#acknowledged].find((id) => !daemon.queue.has(id) && !this.#ended.has(id));
    const back = [...this.#cancelled].find((id) => daemon.queue.has(id));
    if (this.isProtected && (lost ?? back) !== undefined)
      observer.fail(
        'an acknowledged change survives',
        lost === undefined ? `job ${back} is back` : `job ${lost} is lost`,
      );
    for (const {id, isQueued, at} of this.#unsaved)
      if (daemon.queue.has(id) !== isQueued && !observer.troubles.hadFault(at))
        observer.fail('an orderly stop loses nothing', `job ${id} is ${isQueued ? 'lost' : 'back'}`);
    this.#unsaved = [];
  }

  get hasUnsaved(): boolean {
    return this.#unsaved.some(({daemon}) => daemon.process.isAlive);
  }

  checkDelays(): void {
    const {observer, scheduler} = this.#world;
    for (const {daemon, id, isQueued, at} of this.#unsaved) {
      const kind = isQueued ? 'submission' : 'cancellation';
      if (scheduler.now - at > maxUnsavedMs[kind] && daemon.isServing && !observer.troubles.hadFault(at))
        observer.fail('changes are saved in time', `the ${kind} of job ${id} is not`);
    }
  }

  /** Names a lost job whose script reached a disk, and that has no report with that script. */
  missingReport({queue}: Slurmctld): string | null {
    for (const [id, isCommitted] of this.#captured) {
      const isLost = this.#acknowledged.has(id) && !queue.has(id) && !this.#ended.has(id);
      if (!isLost || (this.#wasRestored && !isCommitted)) continue;
      if (!this.#reported.has(id)) return `the lost job ${id} is not reported`;
      const path = `${leasePaths.data}/lost-jobs/${id}/script`;
      if (!this.#world.hosts.some(({disk}) => disk.find(path)?.text === scriptOf(id)))
        return `the script of the lost job ${id} is not kept`;
    }
    return null;
  }

  /** Its owner would submit it again, and it would run twice. A restore can bring a job back on purpose. */
  checkFalseReports({queue}: Slurmctld): void {
    for (const id of this.#wasRestored ? [] : this.#reported.keys())
      if (queue.has(id)) this.#world.observer.fail('a job that is reported as lost is not queued', `job ${id} is`);
  }
}
