// Makes a state directory from a generation.

import {dirname} from 'node:path';
import {mapConcurrently} from '../../../base/core/concurrency.ts';
import type {SlurmAccount} from '../slurm-account.ts';
import type {System} from '../system/system.ts';
import type {Generation} from './generation.ts';
import type {JobPack} from './job-packs.ts';
import {readJobStateHeader} from './job-state.ts';
import {decodePack, type Pack, type StateFiles} from './pack.ts';

/** Resolves to the verified bytes of a pack, or rejects. */
export type LoadPack = (id: string) => Promise<Buffer>;

/** Without an owner, the files belong to this process. */
export type Target = {readonly directory: string; readonly owner?: SlurmAccount | undefined};

/**
 * The directory has only the generation's first job packs, which are `present`, or does not exist. It gets no `*.old`
 * files, so slurmctld has nothing older to fall back to.
 */
export async function unpackGeneration(
  system: System,
  generation: Generation,
  loadPack: LoadPack,
  target: Target,
  present: readonly JobPack[] = [],
): Promise<readonly JobPack[]> {
  await system.files.mkdir(target.directory, {recursive: true, mode: 0o755});
  await handOver(system, target, '.');
  if (generation.statePack !== null) {
    const files = await decodePack(system, await loadPack(generation.statePack));
    readJobStateHeader(files.get('job_state') ?? Buffer.alloc(0));
    await writeStateFiles(system, files, target);
  }
  const packs = [...present];
  for (const id of generation.jobPacks.slice(present.length))
    packs.push(await unpackJobs(system, {id, bytes: await loadPack(id)}, target));
  return packs;
}

export async function unpackJobs(system: System, pack: Pack, target: Target): Promise<JobPack> {
  const files = await decodePack(system, pack.bytes);
  await writeStateFiles(system, files, target);
  const bytes = [...files.values()].reduce((sum, content) => sum + content.length, 0);
  return {id: pack.id, jobs: [...new Set([...files.keys()].map(dirname))], bytes};
}

/** With the modes that slurmctld gives them. */
async function writeStateFiles(system: System, files: StateFiles, target: Target): Promise<void> {
  const byDirectory = Map.groupBy(files, ([path]) => dirname(path));
  const writeDirectory = async ([parent, contents]: [string, [string, Buffer][]]): Promise<void> => {
    await system.files.mkdir(`${target.directory}/${parent}`, {recursive: true, mode: 0o700});
    for (const [path, content] of contents) {
      const mode = path.endsWith('/script') ? 0o700 : 0o600;
      await system.files.writeFile(`${target.directory}/${path}`, content, {mode});
      await handOver(system, target, path);
    }
  };
  await mapConcurrently([...byDirectory], writeDirectory, 8);
  const directories = new Set([...byDirectory.keys()].flatMap((parent) => [parent, dirname(parent)]));
  await mapConcurrently([...directories], (path) => handOver(system, target, path), 8);
}

/** Each entry gets its owner when it is written, so that a failover need not visit those of a standby again. */
async function handOver(system: System, {directory, owner}: Target, path: string): Promise<void> {
  if (owner !== undefined) await system.files.lchown(`${directory}/${path}`, owner.uid, owner.gid);
}
