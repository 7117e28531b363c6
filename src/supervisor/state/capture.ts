// Reads a state directory, also one in which slurmctld is working, and turns what changed into packs.
//
// Invariant: every job in a captured job_state has its complete directory in the same capture. slurmctld writes a job's
// directory before the job can be saved, and job_state is always read before the directories.

import {mapConcurrently, unlessMissing} from '../files.ts';
import {createChangeLogger} from '../runtime.ts';
import type {System} from '../system/system.ts';
import {isIssuedSince, type JobIdRange, jobIdRangeOf} from './job-ids.ts';
import {type JobStateHeader, jobIdOf, readJobStateHeader} from './job-state.ts';
import {encodePack, type Pack, type StateFiles} from './pack.ts';

/** Job directories such as `hash.3/job.13`, and the size of all that the pack holds. */
export type JobPack = {readonly id: string; readonly jobs: readonly string[]; readonly bytes: number};

export type Captured = JobStateHeader & {readonly statePack: string; readonly jobPacks: readonly string[]};

type Position = {
  readonly stateSignature: string | null;
  readonly jobsSignature: string;
  readonly state: (JobStateHeader & {readonly statePack: string}) | null;
  readonly jobPacks: readonly JobPack[];
  /**
   * Jobs that slurmctld may still have been writing when they were read. They are read again with the next job_state.
   * The number counts the versions of job_state since then.
   */
  readonly unsaved: ReadonlyMap<string, number>;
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

const fullPackBytes = 4 * 1024 ** 2;
const maxSmallPacks = 32;
const smallPacksPerMerge = 24;
const jobsPerBatch = 64;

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
    this.#position = {stateSignature: null, jobsSignature: '', state: null, jobPacks, unsaved: new Map()};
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
    if (!hasStateChanged && jobsSignature === before.jobsSignature) return null;

    const state = hasStateChanged ? await this.#captureState(stateNames) : before.state;
    if (state === null) return null;
    const jobs = await this.#captureJobs(hashNames, state, hasStateChanged);
    this.#position = {stateSignature, jobsSignature, state, ...jobs};
    return {...state, jobPacks: jobs.jobPacks.map(({id}) => id)};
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

  async #captureState(names: readonly string[]): Promise<Position['state']> {
    const files = new Map<string, Buffer>();
    for (const name of names) {
      const content = await unlessMissing(this.#system.files.readFile(`${this.#directory}/${name}`));
      if (content === null) return null;
      files.set(name.replace(/\.new$/, ''), content);
    }
    const jobState = files.get('job_state');
    if (jobState === undefined && this.#startedEmpty && this.#position.state === null) return null;
    if (jobState === undefined) throw new Error(`${this.#directory} has no job_state`);
    return {...readJobStateHeader(jobState), statePack: await this.#store(files)};
  }

  async #captureJobs(
    hashNames: readonly string[],
    {nextJobId, savedAt}: JobStateHeader,
    hasStateChanged: boolean,
  ): Promise<Pick<Position, 'jobPacks' | 'unsaved'>> {
    const before = this.#position;
    const listed = await Promise.all(
      hashNames.map(async (hash) =>
        (await this.#system.files.readdir(`${this.#directory}/${hash}`)).map((name) => `${hash}/${name}`),
      ),
    );
    const present = new Set(listed.flat().filter((path) => jobIdOf(path) !== null));
    const isCurrent = (job: string): boolean => present.has(job) && !(hasStateChanged && before.unsaved.has(job));
    const kept = packsToKeep(before.jobPacks, isCurrent);
    const packed = new Set(kept.flatMap(({jobs}) => jobs.filter(isCurrent)));
    const known = new Set(before.jobPacks.flatMap(({jobs}) => jobs));
    const toRead = [...present].filter((job) => !packed.has(job));
    const newSaves = savedAt === before.state?.savedAt ? 0 : 1;
    const unsaved = [
      ...[...before.unsaved].map(([job, saves]) => [job, saves + newSaves] as const),
      ...toRead.filter((job) => !known.has(job)).map((job) => [job, 0] as const),
    ].filter(
      ([job, saves]) =>
        saves < savesThatCoverAnyJob && present.has(job) && isIssuedSince(jobIdOf(job) ?? 0, nextJobId, this.#jobIds),
    );
    const rewritten = new Set(toRead);
    const remaining = kept.map((pack) => ({...pack, jobs: pack.jobs.filter((job) => !rewritten.has(job))}));
    return {jobPacks: [...remaining, ...(await this.#packJobs(toRead))], unsaved: new Map(unsaved)};
  }

  async #packJobs(jobs: readonly string[]): Promise<readonly JobPack[]> {
    const packs: JobPack[] = [];
    for (let next = 0; next < jobs.length; ) {
      const first = next;
      const files = new Map<string, Buffer>();
      let bytes = 0;
      for (; next < jobs.length && bytes < fullPackBytes; next += jobsPerBatch) {
        const read = await mapConcurrently(jobs.slice(next, next + jobsPerBatch), 8, (job) => this.#readJob(job));
        for (const [path, content] of read.flat()) {
          files.set(path, content);
          bytes += content.length;
        }
      }
      packs.push({id: await this.#store(files), jobs: jobs.slice(first, next), bytes});
    }
    return packs;
  }

  /** slurmctld may delete the directory of a finished job at any moment. */
  async #readJob(job: string): Promise<readonly (readonly [string, Buffer])[]> {
    const files: [string, Buffer][] = [];
    for (const name of (await unlessMissing(this.#system.files.readdir(`${this.#directory}/${job}`))) ?? []) {
      const content = await unlessMissing(this.#system.files.readFile(`${this.#directory}/${job}/${name}`));
      if (content !== null) files.push([`${job}/${name}`, content]);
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

/**
 * The jobs of the other packs are packed again. That bounds both the number of packs and the share of deleted jobs in
 * them.
 */
function packsToKeep(packs: readonly JobPack[], isCurrent: (job: string) => boolean): readonly JobPack[] {
  const wellUsed = packs.filter(({jobs}) => jobs.filter(isCurrent).length * 2 > jobs.length);
  const small = wellUsed.filter(({bytes}) => bytes < fullPackBytes).toSorted((a, b) => a.bytes - b.bytes);
  const merged = new Set(small.length > maxSmallPacks ? small.slice(0, smallPacksPerMerge) : []);
  return wellUsed.filter((pack) => !merged.has(pack));
}
