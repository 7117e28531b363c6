// The replica of Slurm's state on this host's own disk: packs, the generations that name them, and the tails of its own
// terms.

import {unlessMissing} from '../../../base/core/system-code.ts';
import {errorText} from '../runtime.ts';
import {
  type Generation,
  generationName,
  generationsToKeep,
  newestFirst,
  packsOf,
  parseGeneration,
  withinHistoryLimit,
} from '../state/generation.ts';
import {type Pack, packIdOf} from '../state/pack.ts';
import type {System} from '../system/system.ts';

/** A pack arrives before the generation that names it. */
export const unnamedPackLifetimeMs = 120_000;

type PackFile = {readonly size: number; readonly mtimeMs: number};

/** The newest generation that a term captured on this host, whether or not it reached a majority. */
export type Tail = {readonly generation: Generation; readonly ageMs: number};

export class LocalStore {
  readonly #system: System;
  readonly directory: string;
  /** Under load there are thousands of packs that are still too new to be deleted. */
  #packFiles = new Map<string, PackFile | null>();

  static async open(system: System, directory: string): Promise<LocalStore> {
    await system.files.mkdir(directory, {recursive: true, mode: 0o755});
    for (const name of ['packs', 'generations', 'tails', 'damaged', 'lost-jobs'])
      await system.files.mkdir(`${directory}/${name}`, {recursive: true, mode: 0o700});
    return new LocalStore(system, directory);
  }

  private constructor(system: System, directory: string) {
    this.#system = system;
    this.directory = directory;
  }

  get lostJobsDirectory(): string {
    return `${this.directory}/lost-jobs`;
  }

  writePack({id, bytes}: Pack): Promise<void> {
    return this.#system.files.writeDurably(`${this.directory}/packs/${id}`, bytes);
  }

  /** Resolves to null where this host has no intact pack of that ID. A damaged one is kept under `damaged/`. */
  async readPack(id: string): Promise<Buffer | null> {
    const bytes = await unlessMissing(this.#system.files.readFile(`${this.directory}/packs/${id}`));
    if (bytes === null || (await packIdOf(this.#system, bytes)) === id) return bytes;
    await this.#keepDamaged('packs', id, 'its checksum is wrong');
    return null;
  }

  async packIds(): Promise<ReadonlySet<string>> {
    return new Set(await this.#system.files.readdir(`${this.directory}/packs`));
  }

  writeGeneration(generation: Generation): Promise<void> {
    return this.#system.files.writeDurably(this.#generationPath(generation), JSON.stringify(generation));
  }

  /** Newest first. */
  async generations(): Promise<readonly Generation[]> {
    return newestFirst((await this.#readAll('generations')).map(({generation}) => generation));
  }

  writeTail(generation: Generation): Promise<void> {
    return this.#system.files.writeDurably(this.#tailPath(generation), JSON.stringify(generation));
  }

  tails(): Promise<readonly Tail[]> {
    return this.#readAll('tails');
  }

  removeTail(generation: Generation): Promise<void> {
    return this.#system.files.rm(this.#tailPath(generation), {force: true});
  }

  /** `head` was the last saved generation at `headReadAt` (milliseconds since 1970) or later. */
  async prune(head: Generation, headReadAt: number): Promise<void> {
    const all = await this.generations();
    const files = new Map<string, PackFile | null>();
    for (const id of await this.packIds()) files.set(id, this.#packFiles.get(id) ?? (await this.#statPack(id)));
    this.#packFiles = files;
    const kept = withinHistoryLimit(generationsToKeep(all), head, (id) => files.get(id)?.size ?? 0);
    for (const generation of all.filter((each) => !kept.includes(each)))
      await this.#system.files.rm(this.#generationPath(generation));
    const tails = (await this.tails()).map(({generation}) => generation);
    const named = new Set([head, ...kept, ...tails].flatMap(packsOf));
    const isOld = (file: PackFile | null): boolean =>
      file !== null && headReadAt - file.mtimeMs > unnamedPackLifetimeMs;
    for (const [id, file] of files) {
      // The pack may have been written again since its time was read.
      if (!named.has(id) && isOld(file) && isOld(await this.#statPack(id)))
        await this.#system.files.rm(`${this.directory}/packs/${id}`, {force: true});
    }
  }

  async #statPack(id: string): Promise<PackFile | null> {
    const stats = await unlessMissing(this.#system.files.stat(`${this.directory}/packs/${id}`));
    return stats && {size: stats.size, mtimeMs: stats.mtimeMs};
  }

  #generationPath(generation: Generation): string {
    return `${this.directory}/generations/${generationName(generation)}.json`;
  }

  #tailPath({termId}: Generation): string {
    return `${this.directory}/tails/${termId}.json`;
  }

  async #readAll(kind: 'generations' | 'tails'): Promise<readonly Tail[]> {
    const found: Tail[] = [];
    for (const name of (await this.#system.files.readdir(`${this.directory}/${kind}`)).filter((each) =>
      each.endsWith('.json'),
    )) {
      const path = `${this.directory}/${kind}/${name}`;
      const [text, stats] = await Promise.all([
        unlessMissing(this.#system.files.readFile(path, 'utf8')),
        unlessMissing(this.#system.files.stat(path)),
      ]);
      if (text === null || stats === null) continue;
      try {
        found.push({generation: parseGeneration(text), ageMs: this.#system.wallClock() - stats.mtimeMs});
      } catch (thrown) {
        if (!(thrown instanceof SyntaxError)) throw thrown;
        await this.#keepDamaged(kind, name, errorText(thrown));
      }
    }
    return found;
  }

  async #keepDamaged(kind: string, name: string, reason: string): Promise<void> {
    const target = `${this.directory}/damaged/${name}`;
    await unlessMissing(this.#system.files.rename(`${this.directory}/${kind}/${name}`, target));
    this.#system.log(`${kind}/${name} is damaged (${reason}) and was moved to ${target}`);
  }
}
