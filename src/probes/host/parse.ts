// Parses the output of df, systemctl, chronyc, find, nft and tc on a host.

import {type BackupResult, parseBackupResult} from '../../base/core/backup-results.ts';
import {HpchaError} from '../../base/core/error.ts';
import type {DiskFacts} from '../../base/core/facts/host.ts';
import type {PlannedChange} from '../../base/core/planned-change.ts';
import {parsePlannedChange, plannedChangesDirectory} from '../../base/core/planned-change.ts';
import {t} from '../../base/text/phrases.ts';

/**
 * Parses `df -B1 --output=target,size,used,avail,ipcent` into one entry per mount point. The size is used + available,
 * as in df's own percentage, because services cannot use the blocks reserved for root.
 */
export function parseDisks(text: string, readOnly: ReadonlySet<string>, where: string): readonly DiskFacts[] {
  const disks = new Map<string, DiskFacts>();
  for (const line of text.split('\n').slice(1)) {
    const match = /^(\S.*?) (\d+) (\d+) (\d+) (\d+%|-)$/.exec(line.trimEnd().replaceAll(/\s+/g, ' '));
    if (match === null) continue;
    const [, path = '', , used = '', available = '', inodes = ''] = match;
    disks.set(path, {
      path,
      sizeBytes: Number(used) + Number(available),
      usedBytes: Number(used),
      inodesUsedPercent: inodes === '-' ? null : Number(inodes.slice(0, -1)),
      readOnly: readOnly.has(path),
    });
  }
  if (disks.size === 0) throw new HpchaError({code: 'parse', where, what: t('df listed no filesystem')});
  return [...disks.values()];
}

/** Parses `systemctl list-units --state=failed --plain --no-legend`. The unit is the first word of each line. */
export function parseFailedUnits(text: string): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim().split(/\s+/)[0] ?? '')
    .filter((unit) => unit !== '');
}

/** The last field of `chronyc -c tracking` is the leap status. Returns null if the output is incomplete. */
export function parseSynchronised(csv: string): boolean | null {
  const fields = csv.trim().split(',');
  if (fields.length < 14) return null;
  return fields.at(-1) !== 'Not synchronised';
}

const pendingDirectory = '/var/lib/hpcha/pending/';
const backupDirectory = '/var/lib/hpcha/backups/';
const runDirectory = '/run/hpcha/';

/** Sorts the marker files into pending restarts, flags, the lock, backups and announced changes. */
export function parseMarkerFiles(text: string): {
  readonly pending: readonly string[];
  readonly flags: readonly string[];
  readonly locked: boolean;
  readonly orders: readonly PlannedChange[];
  readonly backups: readonly string[];
  readonly backupResults: readonly BackupResult[];
} {
  const paths = text.split('\n').filter((line) => line !== '');
  const below = (directory: string): readonly string[] =>
    paths.filter((path) => path.startsWith(directory)).map((path) => path.slice(directory.length));
  return {
    pending: below(pendingDirectory),
    flags: paths.filter((path) => path.startsWith(runDirectory) && isFlag(path.slice(runDirectory.length))),
    locked: paths.includes(`${runDirectory}op.json`),
    backups: below(backupDirectory).filter((name) => !name.startsWith('.')),
    backupResults: below(backupDirectory).flatMap((name) => parseBackupResult(name) ?? []),
    orders: below(`${plannedChangesDirectory}/`).flatMap((name) => parsePlannedChange(name) ?? []),
  };
}

/** Matches maintenance flags and drill leftovers. Check results and the lock file are part of normal operation. */
function isFlag(name: string): boolean {
  return /^(maintenance|drill)/.test(name);
}

/** Finds `table inet hpcha_drill` left over from a drill (docs/development/services.md#hosts). */
export function drillTables(text: string): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^table \S+ hpcha_drill/.test(line));
}

/** `ip -j addr` lists the root queueing discipline of each link. A link without one counts as unknown. */
export function hasOnlyClasslessQdiscs(addresses: string, plain: ReadonlySet<string>): boolean {
  const names = [...addresses.matchAll(/"qdisc":"([^"]*)"/g)].map((match) => match[1] ?? '');
  const links = [...addresses.matchAll(/"ifname":/g)].length;
  return links > 0 && names.length === links && names.every((name) => plain.has(name));
}

/** Finds netem queueing disciplines, which only drills and tests install. */
export function netemQueues(text: string): readonly string[] {
  return text
    .split('\n')
    .filter((line) => /^qdisc netem /.test(line))
    .map((line) => `netem on ${/ dev (\S+)/.exec(line)?.[1] ?? '?'}`);
}

/** Returns all tables that nft lists, as `family name`. */
export function parseTables(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => {
    const match = /^table (\S+ \S+)/.exec(line.trim());
    return match?.[1] === undefined ? [] : [match[1]];
  });
}
