// The file system of one host. A power failure loses what was not synced, and the disk of /var can stall or fill up.

import type {Files} from '../../../src/controller/supervisor/system/system.ts';
import type {Host} from './host.ts';
import {failure, type Process} from './process.ts';

class Inode {
  ino = 0;
  mtimeMs = 0;
  content: Buffer | null = null;
  /** Null for a file. */
  names: Set<string> | null = null;
  isSynced = true;
  #text: string | null = null;

  get size(): number {
    return this.content?.length ?? 0;
  }
  get ctimeMs(): number {
    return this.mtimeMs;
  }
  get text(): string {
    this.#text ??= this.content.toString();
    return this.#text;
  }
  isFile(): boolean {
    return this.names === null;
  }
}

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const isOnDataDisk = (path: string): boolean => path.startsWith('/var/');

/** Node.js does its file operations in this many threads. When all of them hang, so does every further operation. */
const threadPoolSize = 4;

export class Disk {
  readonly #host: Host;
  readonly #inodes = new Map<string, Inode>([['', Object.assign(new Inode(), {names: new Set()})]]);
  #lastIno = 0;
  #stalled: (() => void)[] = [];
  /** Synced files whose deletion has not reached the disk. */
  #deleted: [string, Inode][] = [];

  constructor(host: Host) {
    this.#host = host;
  }

  find(path: string): Inode | undefined {
    return this.#inodes.get(path);
  }

  /** Writes a synced file and its directories without a delay or a fault. */
  install(path: string, content: Buffer | string): void {
    this.#mkdir(parentOf(path), true);
    this.#link(path, this.#create({content: Buffer.from(content)}));
  }

  resume(): void {
    for (const retry of this.#stalled.splice(0)) retry();
  }

  losePower(): void {
    const {random} = this.#host.world;
    this.#stalled = [];
    for (const [path, inode] of this.#deleted.splice(0))
      if (this.#inodes.has(parentOf(path)) && !this.#inodes.has(path) && random.chance(0.5)) this.#link(path, inode);
    for (const [path, {isSynced, content}] of [...this.#inodes]) {
      if (isSynced) continue;
      if (random.chance(0.4)) this.#unlink(path);
      else this.install(path, content.subarray(0, random.pick([0, content.length >> 1, content.length])));
    }
  }

  filesOf(process: Process): Files & {link(from: string, to: string): Promise<void>} {
    const read = (path, operation) => this.#perform(process, path, false, operation);
    const write = (path, operation) => this.#perform(process, path, true, operation);
    return {
      stat: (path) => read(path, () => this.#get(path)),
      readFile: (path, encoding) => read(path, () => (encoding ? this.#get(path).text : this.#get(path).content)),
      readdir: (path, options) => read(path, () => this.#list(path, options?.withFileTypes)),
      mkdir: (path, options) => write(path, () => this.#mkdir(path.replace(/\/\.$/, ''), options?.recursive)),
      writeFile: (path, content, options) => write(path, () => this.#write(path, content, options?.flush === true)),
      writeDurably: (path, content) => write(path, () => this.#write(path, content, true)),
      // Owners are not modelled.
      lchown: () => Promise.resolve(),
      link: (from, to) => write(to, () => this.#link(to, this.#get(from))),
      rename: (from, to) => write(to, () => this.#move(from, to)),
      rm: (path, options) => write(path, () => (options?.force && !this.find(path) ? undefined : this.#remove(path))),
    };
  }

  /** Most reads finish within the event that began them, which saves most events of a simulation. */
  #perform(process: Process, path: string, isWrite: boolean, operation: () => unknown): Promise<unknown> {
    const {faults, world} = this.#host;
    const isPrompt = !isWrite && faults.slow === 0 && faults.stalled === 0 && process.isRunning;
    if (isPrompt && !world.random.chance(0.02)) {
      try {
        return Promise.resolve(operation());
      } catch (thrown) {
        return Promise.reject(thrown);
      }
    }
    return new Promise((resolve, reject) => {
      const attempt = (): void => {
        if (!process.isAlive) return;
        const isAffected = isOnDataDisk(path) && (isWrite || faults.unreadable > 0);
        if (faults.stalled > 0 && (isAffected || process.blockedCalls >= threadPoolSize)) {
          process.blockedCalls += 1;
          this.#stalled.push(() => {
            process.blockedCalls -= 1;
            process.after(world.random.integer(0, 5), attempt);
          });
          return;
        }
        try {
          resolve(operation());
        } catch (thrown) {
          reject(thrown);
        }
      };
      process.after(world.random.magnitude(1, faults.slow > 0 ? 150 : 4), attempt);
    });
  }

  #get(path: string): Inode {
    const inode = this.#inodes.get(path);
    if (inode === undefined) throw failure(`ENOENT: ${path}`, 'ENOENT');
    return inode;
  }

  #list(path: string, withFileTypes: boolean) {
    const names = [...this.#get(path).names];
    if (!withFileTypes) return names;
    return names.map((name) => {
      const isFile = this.#get(`${path}/${name}`).isFile();
      return {name, isFile: () => isFile, isDirectory: () => !isFile};
    });
  }

  #create(fields: Partial<Inode>): Inode {
    return Object.assign(new Inode(), {ino: ++this.#lastIno, mtimeMs: this.#host.wallClock()}, fields);
  }

  #requireSpace(path: string): void {
    if (this.#host.faults.full > 0 && isOnDataDisk(path)) throw failure('ENOSPC: no space left on device', 'ENOSPC');
  }

  #mkdir(path: string, isRecursive: boolean): void {
    if (this.#inodes.has(path)) {
      if (isRecursive) return;
      throw failure(`EEXIST: ${path}`, 'EEXIST');
    }
    if (isRecursive) this.#mkdir(parentOf(path), true);
    this.#requireSpace(path);
    this.#link(path, this.#create({names: new Set()}));
  }

  #write(path: string, content: Buffer | string, isSynced: boolean): void {
    this.#requireSpace(path);
    const inode = this.#create({content: Buffer.from(content), isSynced});
    this.#link(path, inode);
    if (isSynced) this.#deleted = [];
    this.#host.world.observer.fileWritten(path, inode.content);
  }

  #link(path: string, inode: Inode): void {
    const parent = this.#get(parentOf(path));
    parent.names.add(nameOf(path));
    parent.mtimeMs = this.#host.wallClock();
    this.#inodes.set(path, inode);
  }

  #unlink(path: string): void {
    const parent = this.#get(parentOf(path));
    parent.names.delete(nameOf(path));
    parent.mtimeMs = this.#host.wallClock();
    this.#inodes.delete(path);
    this.#host.world.observer.fileDeleted(path);
  }

  #remove(path: string): void {
    const inode = this.#get(path);
    for (const name of [...(inode.names ?? [])]) this.#remove(`${path}/${name}`);
    this.#unlink(path);
    if (inode.isFile() && inode.isSynced) this.#deleted.push([path, inode]);
  }

  #move(from: string, to: string): void {
    const inode = this.#get(from);
    if (this.find(to)?.names?.size > 0) throw failure(`ENOTEMPTY: ${to}`, 'ENOTEMPTY');
    this.#link(to, inode.isFile() ? inode : this.#create({names: new Set()}));
    for (const name of [...(inode.names ?? [])]) this.#move(`${from}/${name}`, `${to}/${name}`);
    this.#unlink(from);
  }
}
