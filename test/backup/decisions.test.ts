// What a backup keeps, and what may be restored. test/actions/backup-script.test.ts runs these through the script.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {findSnapshot} from '../../src/base/core/restic-snapshot.ts';
import {type Dump, missingParts, parseDump} from '../../src/controller/backup/dump.ts';
import {mountRecovery, restoreRefusal, rollbackRefusal} from '../../src/controller/backup/restorable.ts';
import {expiredDumps, isWorthKeeping} from '../../src/controller/backup/retention.ts';
import {snapshotGaps} from '../../src/controller/backup/snapshot-gaps.ts';

const seeded = {seed: 94};

function dump(name: string, ...missing: readonly string[]): Dump {
  return {name, databases: ['auth_db'], problems: missing.map((part) => `missing: ${part}: an error`)};
}

describe('the content of a dump', () => {
  it('has every database whose file is there, whatever its name', () => {
    const names = fc.uniqueArray(fc.string({minLength: 1}).filter((name) => !/@002f|^#mysql50#/.test(name)));
    const property = fc.property(names, (databases) => {
      const files = databases.map((name) => `${name.replaceAll('/', '@002f')}.sql.gz`);
      const others = ['accounts.sql', 'slurm-state.tar.gz', '#mysql50#lost+found.sql.gz'];
      expect(parseDump('1', [...files, ...others], '').databases).toEqual(databases.toSorted());
    });
    fc.assert(property, seeded);
  });

  it('lacks the parts that are missing, and not the objects that were skipped', () => {
    const problems = "skipped: the view a.b is invalid\nmissing: Slurm's state: tar: error\nmissing: the settings\n";
    expect(missingParts(parseDump('1', [], problems))).toEqual(["Slurm's state", 'the settings']);
  });
});

describe('retention', () => {
  const expired = (dumps: readonly Dump[], ...inUse: string[]) =>
    expiredDumps(dumps, {keep: 2, inUse}).map(({name}) => name);

  it('deletes the oldest dumps, except one that is in use', () => {
    expect(expired([dump('4'), dump('1'), dump('3'), dump('2')])).toEqual(['1', '2']);
    expect(expired([dump('1'), dump('2'), dump('3'), dump('4')], '1')).toEqual(['2']);
  });

  it('keeps the last complete dump while the newer ones lack a part', () => {
    expect(expired([dump('1'), dump('2'), dump('3', 'a'), dump('4', 'a'), dump('5', 'a')])).toEqual(['1', '3']);
  });

  it('never deletes the last dump that has a part', () => {
    const parts = ['a', 'b', 'c'];
    const property = fc.property(fc.array(fc.subarray(parts), {maxLength: 9}), (lacks) => {
      const dumps = lacks.map((missing, index) => dump(String(index), ...missing));
      const names = expired(dumps);
      for (const part of parts)
        expect(names).not.toContain(dumps.findLast((each) => !missingParts(each).includes(part))?.name);
    });
    fc.assert(property, seeded);
  });

  it('discards a new dump only if all of its databases failed', () => {
    const failed = dump('1', 'the database x');
    expect(isWorthKeeping(failed)).toBe(true);
    expect(isWorthKeeping({...failed, databases: []})).toBe(false);
    expect(isWorthKeeping({...dump('1'), databases: []})).toBe(true);
  });
});

describe('a restore', () => {
  it('is refused only for a database that the dump does not have', () => {
    expect(restoreRefusal(dump('1', 'the database x'))).toBeUndefined();
    expect(restoreRefusal(dump('1'), 'auth_db')).toBeUndefined();
    expect(restoreRefusal(dump('1'), 'auth')).toContain('no database auth, only: auth_db');
    expect(restoreRefusal(dump('1', 'all databases'))).toContain('has no databases');
  });

  it('is refused if the current databases or their accounts could not be saved', () => {
    expect(rollbackRefusal(dump('1', "Slurm's state"))).toBeUndefined();
    for (const part of ['the database x', 'the database accounts'])
      expect(rollbackRefusal(dump('1', part))).toContain('nothing is restored');
  });

  it('uses a partial snapshot only if it is named', () => {
    const snapshots = [false, false, true].map((isPartial, index) => ({id: String(index), time: '', isPartial}));
    expect(['latest', '2', '3'].map((from) => findSnapshot(snapshots, from)?.id)).toEqual(['1', '2', undefined]);
  });

  it.each([
    ["a site's mount with files", {hasFiles: true, isInSnapshot: true}, 'survived'],
    ["a site's empty mount", {isInSnapshot: true}, 'restore'],
    ["a site's mount that the snapshot lacks", {}, 'lacking'],
    ['the volume with the files of setup', {isVolume: true, hasFiles: true, isInSnapshot: true}, 'restore'],
    ['the volume that a partial snapshot lacks', {isVolume: true, isSnapshotPartial: true}, 'lacking'],
    ['the volume that a whole snapshot lacks', {isVolume: true}, 'restore'],
  ])('of a cluster decides on %s', (_, facts, choice) => {
    const none = {isVolume: false, hasFiles: false, isInSnapshot: false, isSnapshotPartial: false};
    expect(mountRecovery({...none, ...facts})).toBe(choice);
  });
});

describe('a snapshot', () => {
  it('is whole if only a view was skipped and files were deleted meanwhile', () => {
    const readErrors = ['error: lstat /a: no such file or directory', 'error: /b: Stale NFS file handle', 'Warning: x'];
    expect(snapshotGaps({dump: parseDump('1', [], 'skipped: a view\n'), unsaved: [], readErrors})).toEqual([]);
  });

  it('lacks what its dump lacks, what was not saved, and unreadable files', () => {
    expect(snapshotGaps({dump: dump('1', 'a'), unsaved: ['missing: Redis'], readErrors: ['error: /x: EIO']})).toEqual([
      'missing: a: an error',
      'missing: Redis',
      'missing: files that could not be read (1 error):\n  error: /x: EIO',
    ]);
  });
});
