// Reads a state directory, also one in which slurmctld is working, and turns what changed into packs.
//
// Invariant: every job in a captured job_state has its complete directory in the same capture. slurmctld writes a job's
// directory before the job can be saved, and job_state is always read before the directories.

import {mapConcurrently} from '../../../base/core/concurrency.ts';
import {unlessMissing} from '../../../base/core/system-code.ts';
import {createChangeLogger} from '../runtime.ts';
import type {System} from '../system/system.ts';
import {isIssuedSince, type JobIdRange, jobIdRangeOf} from './job-ids.ts';
import {JobIndex} from './job-index.ts';
import {fullPackBytes, type JobPack} from './job-packs.ts';
import {type JobStateHeader, jobIdOf, readJobStateHeader} from './job-state.ts';
import {encodePack, type Pack, type StateFiles} from './pack.ts';

export type Captured = JobStateHeader & {readonly statePack: string; readonly jobPacks: readonly string[]};

type Position = {
  readonly stateSignature: string | null;
  readonly jobsSignature: string;
  readonly state: (JobStateHeader & {readonly statePack: string}) | null;
  /** Jobs that are newer than job_state. slurmctld may still have been writing them when they were read. */
  readonly unsaved: ReadonlyMap<string, UnsavedJob>;
};

type CapturedJobs = Pick<Position, 'unsaved'> & Record<'dropped' | 'added', readonly JobPack[]>;

type UnsavedJob = {
  /** Of its files, just before they were read. */
  readonly signature: string;
  /** The versions of job_state since it appeared. */
  readonly saves: number;
  /** No job has appeared after it. slurmctld writes one job at a time, so the others are complete. */
  readonly isNewest: boolean;
};

type CaptureOptions = {
  /** The packs from which the directory was made, so that their jobs need not be read again. */
  readonly jobPacks?: readonly JobPack[];
  readonly jobIds?: JobIdRange;
  /** slurmctld started without a state, so job_state is absent until its first save. */
  readonly startedEmpty?: boolean;
};

/** It has one file for each user of scrontab. slurmctld writes them in place. */
const crontabDirectory = 'crontab';

const concurrentJobs = 8;

/**
 * The first new job_state may have been begun before a directory existed. The second one has the job if slurmctld has
 * it, even where the ID is ahead of the header, as with a job of another cluster in a federation.
 */
const savesThatCoverAnyJob = 2;

export class StateCapture {
  readonly #system: System;
  readonly #directory: string;
  readonly #storePack: (pack: Pack) => Promise<void>;
  readonly #jobIds: JobIdRange;
  readonly #startedEmpty: boolean;
  readonly #logOmitted: (message: string | null) => void;
  readonly #index: JobIndex;
  #position: Position;

  constructor(
    system: System,
    directory: string,
    storePack: (pack: Pack) => Promise<void>,
    {jobPacks = [], jobIds = jobIdRangeOf(''), startedEmpty = false}: CaptureOptions = {},
  ) {
    this.#system = system;
    this.#logOmitted = createChangeLogger(system);
    this.#jobIds = jobIds;
    this.#startedEmpty = startedEmpty;
    this.#directory = directory;
    this.#storePack = storePack;
    this.#index = new JobIndex(jobPacks);
    this.#position = {stateSignature: null, jobsSignature: '', state: null, unsaved: new Map()};
  }

  /** The oldest job that has a directory and is newer than the captured job_state. */
  get oldestUnsavedJob(): string | undefined {
    return this.#position.unsaved.keys().next().value;
  }

  /**
   * Resolves to null where nothing changed, or where slurmctld is just replacing a file. `thorough` does not rely on
   * the times of directories, which the kernel keeps only to a few milliseconds. After a rejection the next call
   * captures the same changes again.
   */
  async capture(thorough = false): Promise<Captured | null> {
    const before = this.#position;
    const {stateNames, hashNames} = await this.#list();
    const stateSignature = await this.#signatureOf(stateNames);
    const jobsSignature = await this.#signatureOf(hashNames);
    const hasStateChanged = thorough || stateSignature !== before.stateSignature;
    const isListingSame = !hasStateChanged && jobsSignature === before.jobsSignature;
    if (isListingSame && (await this.#changedJobs(false)).size === 0) return null;

    const read = hasStateChanged ? await this.#readState(stateNames) : before.state;
    if (read === null) return null;
    const [stored, captured] = await Promise.allSettled([
      'files' in read ? this.#store(read.files) : read.statePack,
      this.#captureJobs(read, hasStateChanged),
    ]);
    if (stored.status === 'rejected') throw stored.reason;
    if (captured.status === 'rejected') throw captured.reason;
    const state = {savedAt: read.savedAt, nextJobId: read.nextJobId, statePack: stored.value};
    const {dropped, added, unsaved} = captured.value;
    this.#index.apply(dropped, added);
    this.#position = {stateSignature, jobsSignature, state, unsaved};
    return {...state, jobPacks: this.#index.packIds};
  }

  async #list(): Promise<{readonly stateNames: readonly string[]; readonly hashNames: readonly string[]}> {
    const entries = await this.#system.files.readdir(this.#directory, {withFileTypes: true});
    const files = entries.filter((entry) => entry.isFile()).map(({name}) => name);
    const directories = entries.filter((entry) => entry.isDirectory()).map(({name}) => name);
    const hashNames = entries.map(({name}) => name).filter((name) => /^hash\.\d$/.test(name));
    const omitted = directories.filter((name) => name !== crontabDirectory && !hashNames.includes(name)).join(', ');
    this.#logOmitted(omitted === '' ? null : `these directories in ${this.#directory} are not replicated: ${omitted}`);
    const tables = directories.includes(crontabDirectory)
      ? await this.#system.files.readdir(`${this.#directory}/${crontabDirectory}`, {withFileTypes: true})
      : [];
    const tableFiles = tables.filter((entry) => entry.isFile()).map(({name}) => `${crontabDirectory}/${name}`);
    return {stateNames: stateFileNames([...files, ...tableFiles]), hashNames};
  }

  async #signatureOf(names: readonly string[]): Promise<string> {
    const stats = await Promise.all(
      names.map((name) => unlessMissing(this.#system.files.stat(`${this.#directory}/${name}`))),
    );
    return stats.map((each, index) => `${names[index]} ${each?.ino} ${each?.size} ${each?.mtimeMs}`).join();
  }

  async #readState(names: readonly string[]): Promise<(JobStateHeader & {readonly files: StateFiles}) | null> {
    const files = new Map<string, Buffer>();
    const read = async (name: string): Promise<readonly [string, Buffer | null]> => [
      name,
      await unlessMissing(this.#system.files.readFile(`${this.#directory}/${name}`)),
    ];
    for (const [name, content] of await mapConcurrently(names, read, concurrentJobs)) {
      if (content === null) return null;
      files.set(name.replace(/\.new$/, ''), content);
    }
    const jobState = files.get('job_state');
    if (jobState === undefined && this.#startedEmpty && this.#position.state === null) return null;
    if (jobState === undefined) throw new Error(`${this.#directory} has no job_state`);
    return {...readJobStateHeader(jobState), files};
  }

  async #captureJobs({nextJobId, savedAt}: JobStateHeader, hasStateChanged: boolean): Promise<CapturedJobs> {
    const before = this.#position;
    // A job that job_state already has may be the first in its hash directory, so those are listed again.
    const {hashNames} = await this.#list();
    const list = async (hash: string) =>
      [hash, await this.#system.files.readdir(`${this.#directory}/${hash}`)] as const;
    const listings = new Map(await Promise.all(hashNames.map(list)));
    const changed = await this.#changedJobs(hasStateChanged);
    this.#index.observe(listings, changed.keys());
    const plan = this.#index.plan();
    const isUnsaved = (job: string): boolean =>
      this.#index.has(job) && isIssuedSince(jobIdOf(job) ?? 0, nextJobId, this.#jobIds);
    const appeared = plan.appeared.filter(isUnsaved);
    const newSaves = savedAt === before.state?.savedAt ? 0 : 1;
    const unsaved = new Map<string, UnsavedJob>();
    for (const [job, {signature, saves, isNewest}] of before.unsaved) {
      if (saves + newSaves >= savesThatCoverAnyJob || !isUnsaved(job)) continue;
      const next = {saves: saves + newSaves, isNewest: isNewest && appeared.length === 0};
      unsaved.set(job, {...next, signature: changed.get(job) ?? signature});
    }
    for (const [job, signature] of await this.#signaturesOf(appeared))
      unsaved.set(job, {signature, saves: 0, isNewest: true});
    return {dropped: plan.dropped, added: await this.#packJobs(plan.toPack), unsaved};
  }

  /** The new signatures of the unsaved jobs that slurmctld has written to since they were read. */
  async #changedJobs(checksAll: boolean): Promise<ReadonlyMap<string, string>> {
    const {unsaved} = this.#position;
    const suspects = [...unsaved].filter(([, {isNewest}]) => checksAll || isNewest).map(([job]) => job);
    const signatures = await this.#signaturesOf(suspects);
    return new Map(signatures.filter(([job, signature]) => signature !== unsaved.get(job)?.signature));
  }

  #signaturesOf(jobs: readonly string[]): Promise<(readonly [string, string])[]> {
    const sign = async (job: string) => [job, await this.#signatureOf(await this.#filesOf(job))] as const;
    return mapConcurrently(jobs, sign, concurrentJobs);
  }

  /** A pack exceeds its full size by one job at most, because it is held in memory and sent whole. */
  async #packJobs(jobs: readonly string[]): Promise<readonly JobPack[]> {
    const packs: JobPack[] = [];
    let open = {jobs: [] as string[], files: new Map<string, Buffer>(), bytes: 0};
    for (let next = 0; next < jobs.length; next += concurrentJobs) {
      const batch = jobs.slice(next, next + concurrentJobs);
      for (const {job, files} of await Promise.all(
        batch.map(async (job) => ({job, files: await this.#readJob(job)})),
      )) {
        open.jobs.push(job);
        for (const [path, content] of files) {
          open.files.set(path, content);
          open.bytes += content.length;
        }
        if (open.bytes < fullPackBytes && job !== jobs.at(-1)) continue;
        packs.push({id: await this.#store(open.files), jobs: open.jobs, bytes: open.bytes});
        open = {jobs: [], files: new Map(), bytes: 0};
      }
    }
    return packs;
  }

  /** slurmctld may delete the directory of a finished job at any moment. */
  async #filesOf(job: string): Promise<readonly string[]> {
    const names = await unlessMissing(this.#system.files.readdir(`${this.#directory}/${job}`));
    return (names ?? []).map((name) => `${job}/${name}`);
  }

  async #readJob(job: string): Promise<readonly (readonly [string, Buffer])[]> {
    const files: [string, Buffer][] = [];
    for (const path of await this.#filesOf(job)) {
      const content = await unlessMissing(this.#system.files.readFile(`${this.#directory}/${path}`));
      if (content !== null) files.push([path, content]);
    }
    return files;
  }

  async #store(files: StateFiles): Promise<string> {
    const pack = await encodePack(this.#system, files);
    await this.#storePack(pack);
    return pack.id;
  }
}

/**
 * slurmctld replaces X by writing and syncing X.new, linking X to X.old, deleting X and linking X.new to X. Without X,
 * X.new counts.
 */
function stateFileNames(names: readonly string[]): readonly string[] {
  const standsIn = (name: string): boolean => {
    const base = name.replace(/\.new$/, '');
    return !names.includes(base) && names.includes(`${base}.old`);
  };
  return names.filter((name) => !/\.(old|new)$|^heartbeat$/.test(name) || standsIn(name)).toSorted();
}
