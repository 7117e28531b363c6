// The disk usage of the user's first root directory, from the controller's record. A directory that is not in it is
// added up within limits of time, entries and depth.
//
// Gluster keeps no totals unless quotas are enabled, and needs a network round trip for each directory. A complete walk
// of a large directory would therefore take minutes and slow down running jobs.

import {type BigIntStats, lstatSync, opendirSync, statfsSync, statSync} from 'node:fs';
import type {UsageRecord} from '../../../../base/core/disk-usage.ts';
import {systemCode} from '../../../../base/core/system-code.ts';
import type {DiskUsage} from '../../../files/disk-usage.ts';
import {pathOf} from '../../../files/path-rules.ts';
import {enterFolder, type HeldFolder, type Location, openFolder} from './walk.ts';

export type UsageLimits = {readonly ms: number; readonly entries: number; readonly depth: number};

const defaultLimits: UsageLimits = {ms: 3000, entries: 100_000, depth: 64};
/** The unit of `st_blocks` (stat(2)). */
const blockBytes = 512;

export async function measureUsage(
  location: Location,
  limits = defaultLimits,
  record?: UsageRecord,
): Promise<DiskUsage> {
  const root = await openFolder(location, location.roots[0] ?? []);
  try {
    const path = pathOf(root.names);
    const recorded = record?.directories.find((each) => each.path === path);
    const {bytes = null, entries = null, quotaBytes = null, measuredAt = 0} = recorded ?? {};
    const known = {path, ...(quotaBytes !== null && {quotaBytes}), ...spaceOf(root)};
    if (bytes !== null && entries !== null)
      return {bytes, entries, incomplete: null, measuredAt: new Date(measuredAt).toISOString(), ...known};
    const walk = new UsageWalk(statSync(root.here, {bigint: true}), limits);
    await walk.addContents(root, 0);
    return {...walk.totals, measuredAt: new Date().toISOString(), ...known};
  } finally {
    await root.close();
  }
}

/** In a directory whose quota is enforced, statfs reports that quota and its current use instead of the file system. */
function spaceOf(root: HeldFolder): Pick<DiskUsage, 'volume'> & Partial<DiskUsage> {
  const own = statfsSync(root.here);
  const isMountPoint = statSync(root.here).dev !== statSync(root.at('..')).dev;
  const {bsize, bavail, blocks} = isMountPoint ? own : statfsSync(root.at('..'));
  const volume = {freeBytes: bavail * bsize, totalBytes: blocks * bsize};
  if (own.blocks >= blocks) return {volume};
  const [bytes, quotaBytes] = [(own.blocks - own.bfree) * own.bsize, own.blocks * own.bsize];
  return {volume, bytes, quotaBytes, measuredAt: new Date().toISOString()};
}

class UsageWalk {
  readonly totals: Pick<DiskUsage, 'bytes' | 'entries' | 'incomplete'>;
  readonly #device: bigint;
  readonly #limits: UsageLimits;
  readonly #endsAt: number;
  /** The inodes with several hard links that have been counted. */
  readonly #linked = new Set<bigint>();

  constructor(root: BigIntStats, limits: UsageLimits) {
    this.totals = {bytes: Number(root.blocks) * blockBytes, entries: 0, incomplete: null};
    this.#device = root.dev;
    this.#limits = limits;
    this.#endsAt = performance.now() + limits.ms;
  }

  async addContents(folder: HeldFolder, depth: number): Promise<void> {
    // With latin1 each character is one byte, so names that are not valid UTF-8 are found again.
    const directory = opendirSync(folder.here, {encoding: 'latin1'});
    try {
      for (let found = directory.readSync(); found !== null; found = directory.readSync()) {
        const {entries, depth: maxDepth} = this.#limits;
        if (this.totals.entries >= entries || depth >= maxDepth || performance.now() >= this.#endsAt) {
          this.totals.incomplete = 'too-large';
          return;
        }
        await this.#addEntry(folder, Buffer.from(found.name, 'latin1'), depth).catch((thrown) => this.#skip(thrown));
      }
    } finally {
      directory.closeSync();
    }
  }

  /** Follows no symlink, and does not enter another file system. */
  async #addEntry(folder: HeldFolder, name: Buffer, depth: number): Promise<void> {
    const facts = lstatSync(folder.atBytes(name), {bigint: true});
    this.totals.entries += 1;
    if (facts.dev !== this.#device || this.#linked.has(facts.ino)) return;
    this.totals.bytes += Number(facts.blocks) * blockBytes;
    if (!facts.isDirectory()) {
      if (facts.nlink > 1n) this.#linked.add(facts.ino);
      return;
    }
    const inside = await enterFolder(folder, name);
    await this.addContents(inside, depth + 1).finally(() => inside.close());
  }

  /** An entry that was deleted meanwhile uses no space. A failure of the volume itself fails the measurement. */
  #skip(thrown: unknown): void {
    const errno = systemCode(thrown) ?? '';
    if (errno === 'ENOENT') return;
    // Gluster reports EIO for a file in split-brain, and ESTALE for one that another client has replaced.
    if (!['EACCES', 'EPERM', 'ENOTDIR', 'ESTALE', 'EIO'].includes(errno)) throw thrown;
    this.totals.incomplete ??= 'unreadable';
  }
}
