// Makes a state directory from a generation.

import {dirname} from 'node:path';
import {mapConcurrently} from '../../../base/core/concurrency.ts';
import type {System} from '../system/system.ts';
import type {Generation} from './generation.ts';
import type {JobPack} from './job-packs.ts';
import {readJobStateHeader} from './job-state.ts';
import {decodePack, type Pack, type StateFiles} from './pack.ts';

/** Resolves to the verified bytes of a pack, or rejects. */
export type LoadPack = (id: string) => Promise<Buffer>;

/**
 * `directory` has only the generation's first job packs, which are `present`, or does not exist. It gets no `*.old`
 * files, so slurmctld has nothing older to fall back to.
 */
export async function unpackGeneration(
  system: System,
  generation: Generation,
  loadPack: LoadPack,
  directory: string,
  present: readonly JobPack[] = [],
): Promise<readonly JobPack[]> {
  await system.files.mkdir(directory, {recursive: true, mode: 0o755});
  if (generation.statePack !== null) {
    const files = await decodePack(system, await loadPack(generation.statePack));
    readJobStateHeader(files.get('job_state') ?? Buffer.alloc(0));
    await writeStateFiles(system, files, directory);
  }
  const packs = [...present];
  for (const id of generation.jobPacks.slice(present.length))
    packs.push(await unpackJobs(system, {id, bytes: await loadPack(id)}, directory));
  return packs;
}

export async function unpackJobs(system: System, pack: Pack, directory: string): Promise<JobPack> {
  const files = await decodePack(system, pack.bytes);
  await writeStateFiles(system, files, directory);
  const bytes = [...files.values()].reduce((sum, content) => sum + content.length, 0);
  return {id: pack.id, jobs: [...new Set([...files.keys()].map(dirname))], bytes};
}

/** With the modes that slurmctld gives them. */
export async function writeStateFiles(system: System, files: StateFiles, directory: string): Promise<void> {
  const byDirectory = Map.groupBy(files, ([path]) => dirname(path));
  const writeDirectory = async ([parent, contents]: [string, [string, Buffer][]]): Promise<void> => {
    await system.files.mkdir(`${directory}/${parent}`, {recursive: true, mode: 0o700});
    for (const [path, content] of contents)
      await system.files.writeFile(`${directory}/${path}`, content, {mode: path.endsWith('/script') ? 0o700 : 0o600});
  };
  await mapConcurrently([...byDirectory], writeDirectory, 8);
}
