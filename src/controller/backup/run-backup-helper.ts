// `hpcha-tui helper backup VERB ARGUMENTS`: the decisions of the scripts in programs/backup, which hold the lock.

import {readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {basename, join} from 'node:path';
import {backupNamePattern} from '../../base/core/backup-results.ts';
import {findSnapshot, parseResticSnapshots} from '../../base/core/restic-snapshot.ts';
import {type Dump, lacksAllDatabases, parseDump} from './dump.ts';
import {mountRecovery, restoreRefusal, rollbackRefusal} from './restorable.ts';
import {expiredDumps, isWorthKeeping} from './retention.ts';
import {snapshotGaps} from './snapshot-gaps.ts';

/** A script reads `output`. A `refusal` makes it stop, and a `note` is only for the operator. */
type Response = {readonly output?: readonly string[]; readonly note?: string; readonly refusal?: string | undefined};

const verbs: Readonly<Record<string, (...args: string[]) => Response>> = {
  databases: (directory) => ({output: readDump(directory).databases}),
  'require-databases': (directory) =>
    isWorthKeeping(readDump(directory)) ? {} : {refusal: 'no database could be dumped; the old backups are kept'},
  prune,
  'require-rollback': (directory) => ({refusal: rollbackRefusal(readDump(directory))}),
  'check-restore': (directory, database) => checkRestore(readDump(directory), directory, database || undefined),
  'check-recovery': checkRecovery,
  'snapshot-gaps': (directory, unsavedFile, errorsFile) => ({
    output: snapshotGaps({dump: readDump(directory), unsaved: linesOf(unsavedFile), readErrors: linesOf(errorsFile)}),
  }),
  'find-snapshot': chooseSnapshot,
  'mount-recovery': (...facts) => ({
    output: [
      mountRecovery({
        isVolume: facts.includes('volume'),
        hasFiles: facts.includes('has-files'),
        isInSnapshot: facts.includes('in-snapshot'),
        isSnapshotPartial: facts.includes('partial'),
      }),
    ],
  }),
};

export function runBackupHelper([verb = '', ...args]: readonly string[]): number {
  const run = Object.hasOwn(verbs, verb) ? verbs[verb] : undefined;
  const {output = [], note, refusal} = run?.(...args) ?? {refusal: `unknown verb ${verb}. Run: hpcha-tui setup`};
  for (const line of output) process.stdout.write(`${line}\n`);
  for (const line of [note, refusal]) if (line !== undefined) process.stderr.write(`${line}\n`);
  return refusal === undefined ? 0 : 1;
}

/** Every dump is read before the first one is deleted, so an unreadable directory deletes nothing. */
function prune(path: string, index: string, keep: string, ...inUse: string[]): Response {
  if (!/^[1-9]\d*$/.test(keep)) return {refusal: `backup.keep must be a positive number, not ${keep}`};
  const dumps = dumpNames(path).map((name) => readDump(join(path, name)));
  for (const {name} of expiredDumps(dumps, {keep: Number(keep), inUse})) rmSync(join(path, name), {recursive: true});
  const kept = dumpNames(path);
  for (const name of readdirSync(index))
    if (backupNamePattern.test(name) && !kept.includes(name)) rmSync(join(index, name));
  for (const name of kept) writeFileSync(join(index, name), '');
  return {};
}

function checkRestore(dump: Dump, directory: string, database?: string): Response {
  const refusal = restoreRefusal(dump, database);
  if (refusal !== undefined) return {refusal};
  return {output: [...dump.problems, `${directory} is undamaged: ${database ?? dump.databases.join(' ')}`]};
}

/** The recovery of a whole cluster continues without a part that the snapshot lacks. */
function checkRecovery(directory: string): Response {
  const dump = readDump(directory);
  if (!lacksAllDatabases(dump)) return checkRestore(dump, directory);
  return {output: ['this snapshot lacks the databases, which therefore start empty']};
}

/** The output of `archive list` is on stdin. */
function chooseSnapshot(from: string, cluster: string): Response {
  const snapshots = parseResticSnapshots(readFileSync(0, 'utf8'));
  const chosen = findSnapshot(snapshots, from);
  const newest = snapshots.at(-1);
  return {
    ...(chosen === undefined
      ? {refusal: `there is no snapshot ${from} of ${cluster}; see: hpcha-tui backup list`}
      : {output: [chosen.id]}),
    ...(from === 'latest' &&
      newest?.isPartial === true && {
        note: `a newer snapshot lacks some parts: ${newest.id}  ${newest.time}. To use it, add --from ${newest.id}`,
      }),
  };
}

function dumpNames(path: string): readonly string[] {
  return readdirSync(path).filter((name) => backupNamePattern.test(name));
}

function readDump(directory: string): Dump {
  const files = readdirSync(directory);
  const problems = files.includes('PROBLEMS') ? readFileSync(join(directory, 'PROBLEMS'), 'utf8') : '';
  return parseDump(basename(directory), files, problems);
}

function linesOf(file: string): readonly string[] {
  return readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line !== '');
}
