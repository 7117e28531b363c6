// Runs programs/glusterfs/repair.sh on three directories as bricks. Hard links stand for equal GFIDs.

import {spawnSync} from 'node:child_process';
import {
  existsSync,
  globSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {repairProgramText} from '../../src/actions/glusterfs/repair-program.ts';
import {isSynced, syncStandIn} from '../support/synced-files.ts';

const fakes = {
  findmnt: 'echo fuse.glusterfs',
  umount: '[ ! -L "$2" ] || rm "$2"',
  sync: syncStandIn('"$ROOT/synced"'),
  sleep: 'exec /bin/sleep 0.02',
  glusterfs: 'for view; do :; done; rmdir "$view" && ln -s "$ROOT/brick$(printf %s "$view" | tail -c 1)" "$view"',
  gluster: `case "$*" in
    *'volume info'*) echo 'Number of Bricks: 1 x 3 = 3'; cat "$ROOT/bricks" ;;
    *heal-count) cat "$ROOT/counts" ;;
    *' info') echo >>"$ROOT/listings"; for brick in 0 1 2; do cat "$ROOT/pending"; echo 'Status: Connected'; done ;;
    *source-brick*) echo "$7" >"$ROOT/source"; : >"$ROOT/pending"
      from=$ROOT/brick$(printf %s "$7" | cut -c5)$8
      for brick in 0 1 2; do [ "$from" -ef "$ROOT/brick$brick$8" ] || ln -f "$from" "$ROOT/brick$brick$8"; done
      echo "GFID split-brain resolved for file $8" ;;
  esac`,
};

const name = "-a 'file' $(exit) *";
let root = '';

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'hpcha-repair-'));
  for (const directory of ['brick0', 'brick1', 'brick2', 'mount/.hpcha', 'bin'])
    mkdirSync(join(root, directory), {recursive: true});
  for (const [command, text] of Object.entries(fakes))
    writeFileSync(join(root, 'bin', command), `#!/bin/sh\n${text}\n`, {mode: 0o755});
  writeFileSync(join(root, 'bricks'), 'Brick1: host0:/b\nBrick2: host1:/b\nBrick3: host2:/b\n');
  writeFileSync(join(root, 'pending'), '/ \n');
});

afterEach(() => rmSync(root, {recursive: true}));

const onBrick = (brick: number): string => join(root, `brick${brick}`, name);

function addVersion(text: string, modifiedAt: number, first: number, ...others: readonly number[]): void {
  writeFileSync(onBrick(first), text);
  utimesSync(onBrick(first), modifiedAt, modifiedAt);
  for (const other of others) linkSync(onBrick(first), onBrick(other));
}

function run(verb: string, ...rest: readonly string[]) {
  const paths = ['mount', 'brick0', 'state', 'run'].map((each) => join(root, each));
  const env = {ROOT: root, PATH: `${root}/bin:${process.env['PATH']}`};
  const argv = ['--norc', '-c', repairProgramText, 'repair', verb, 'data', ...paths, ...rest];
  const {status, stdout, stderr} = spawnSync('bash', argv, {env, encoding: 'utf8', timeout: 50_000});
  const read = (pattern: string) => globSync(join(root, pattern)).map((file) => readFileSync(file, 'utf8').trim());
  return {status, output: stdout + stderr, source: read('source')[0], kept: read('mount/.hpcha/kept/*/*').sort()};
}

describe('a file whose GFIDs differ', () => {
  it('gets the version of the majority, and the other version is kept even if it is newer', () => {
    addVersion('alone', 2000, 0);
    addVersion('majority', 1000, 1, 2);
    expect(run('heal', '40')).toMatchObject({status: 0, source: 'host1:/b', kept: ['alone']});
  });

  it('gets the newest version when there is no majority', () => {
    addVersion('old', 1000, 0);
    addVersion('new', 3000, 1);
    addVersion('middle', 2000, 2);
    expect(run('heal', '40')).toMatchObject({status: 0, source: 'host1:/b', kept: ['middle', 'old']});
  });

  it('never takes its content from the arbiter', () => {
    writeFileSync(join(root, 'bricks'), 'Brick1: host0:/b\nBrick2: host1:/b\nBrick3: host2:/b (arbiter)\n');
    addVersion('old', 1000, 0);
    addVersion('new', 2000, 1);
    addVersion('', 3000, 2);
    expect(run('heal', '40')).toMatchObject({status: 0, source: 'host1:/b', kept: ['old']});
  });

  it('is left alone when the other version cannot be kept', () => {
    addVersion('alone', 1000, 0);
    addVersion('majority', 2000, 1, 2);
    writeFileSync(join(root, 'mount/.hpcha/kept'), '');
    expect(run('settle', `/${name}`, 'host1:/b')).toMatchObject({
      status: 1,
      source: undefined,
      output: expect.stringContaining('could not be copied'),
    });
  });

  it('gets the version that the operator chooses', () => {
    addVersion('alone', 1000, 0);
    addVersion('majority', 2000, 1, 2);
    const result = run('settle', `/${name}`, 'host0:/b');
    expect(result).toMatchObject({status: 0, source: 'host0:/b', kept: ['majority', 'majority']});
  });
});

describe('what cannot be repaired automatically', () => {
  it('leaves directories alone, stops waiting and names the command', () => {
    for (const brick of [0, 1, 2]) mkdirSync(join(root, `brick${brick}`, 'work'));
    // An entry is examined only in the second round, and the limit must not end the first one.
    const {status, source, output} = run('heal', '5');
    expect({status, source}).toEqual({status: 1, source: undefined});
    expect(output).toContain('settle-gluster-entry --path /work --keep HOST');
  });
});

it('a check counts a pending entry as stalled only after the given time without progress', () => {
  const stalled = (seconds: string) => {
    writeFileSync(join(root, 'state/suspects'), '/\0');
    run('check', seconds);
    return /^stalled=(\d+)$/m.exec(readFileSync(join(root, 'run/checks/gluster-repair'), 'utf8'))?.[1];
  };
  mkdirSync(join(root, 'state'));
  expect(['600', '600', '600', '0'].map(stalled)).toEqual(['0', '0', '0', '1']);
});

it('a check lists a large backlog only after its count has stopped changing', () => {
  const listingsAfter = (count: number, stallSeconds: string): number => {
    writeFileSync(join(root, 'counts'), `Number of entries: 0\nNumber of entries: ${count}\n`);
    writeFileSync(join(root, 'state/suspects'), '/\0');
    expect(run('check', stallSeconds).status).toBe(0);
    return readFileSync(join(root, 'listings')).length;
  };
  mkdirSync(join(root, 'state'));
  writeFileSync(join(root, 'listings'), '');
  expect([listingsAfter(12_000, '600'), listingsAfter(11_000, '600'), listingsAfter(11_000, '600')]).toEqual([0, 0, 0]);
  expect(listingsAfter(11_000, '0')).toBe(1);
  expect(listingsAfter(999, '600')).toBe(2);
});

it('a check publishes the paths of the entries that stay pending, also where Gluster prints only a GFID', () => {
  const [file, directory, unknown] = ['aabb', 'ccdd', 'eeff'].map(
    (start) => `${start}0000-0000-0000-0000-000000000000`,
  );
  for (const each of ['work', '.glusterfs/cc/dd', '.glusterfs/indices/xattrop'])
    mkdirSync(join(root, 'brick0', each), {recursive: true});
  symlinkSync('../../../work', join(root, 'brick0/.glusterfs/cc/dd', directory));
  writeFileSync(join(root, 'brick0/.glusterfs/indices/xattrop', file), '');
  const getfattr = `case "$*" in
    *--only-values*) printf %s "${directory}/a file" ;;
    *${file}) echo trusted.gfid2path.1 ;;
  esac`;
  writeFileSync(join(root, 'bin/getfattr'), `#!/bin/sh\n${getfattr}\n`, {mode: 0o755});
  writeFileSync(join(root, 'pending'), `/other\n<gfid:${file}> \n<gfid:${unknown}> \n`);
  const lists = () => globSync(join(root, 'mount/.hpcha/unhealed.*')).map((list) => readFileSync(list, 'utf8'));
  run('check');
  expect(lists()).toEqual([]);
  run('check');
  expect(lists().map((text) => text.split('\0').sort())).toEqual([['', '/other', '/work/a file']]);
});

describe('a pending GFID handle without a name', () => {
  const gfid = 'aabb0000-0000-0000-0000-000000000000';
  const handle = () => join(root, 'brick0/.glusterfs/aa/bb', gfid);
  const lacking = 'stat: No such file or directory';

  /** Runs two checks, in which the view of each brick gives one of these results for the GFID's link count. */
  function checkWith(...results: readonly string[]) {
    for (const each of ['aa/bb', 'indices/xattrop'])
      mkdirSync(join(root, 'brick0/.glusterfs', each), {recursive: true});
    writeFileSync(handle(), 'old');
    writeFileSync(join(root, 'brick0/.glusterfs/indices/xattrop', gfid), '');
    writeFileSync(join(root, 'pending'), `<gfid:${gfid}> \n`);
    const cases = results.map((result, brick) => `*view${brick}/.gfid/${gfid}) echo '${result}' ;;`).join(' ');
    const stat = `#!/bin/sh\ncase "$*" in ${cases} *) exec /usr/bin/stat "$@" ;; esac\n`;
    writeFileSync(join(root, 'bin/stat'), stat, {mode: 0o755});
    expect(run('check').kept).toEqual([]);
    return {kept: run('check').kept, hasHandle: existsSync(handle())};
  }

  it.each([lacking, '0'])('is kept and removed in the second check if another brick answers "%s"', (result) => {
    expect(checkWith('0', result, lacking)).toEqual({kept: ['old'], hasHandle: false});
  });

  it.each(['1', 'stat: Transport endpoint is not connected', ''])('stays if another brick answers "%s"', (result) => {
    expect(checkWith('0', lacking, result)).toEqual({kept: [], hasHandle: true});
  });

  it('stays if it cannot be kept', () => {
    writeFileSync(join(root, 'mount/.hpcha/kept'), '');
    expect(checkWith('0', lacking, lacking)).toEqual({kept: [], hasHandle: true});
  });
});

it('a check also works without that time, as the loop of an earlier version calls it', () => {
  expect(run('check').status).toBe(0);
});

describe('the scan after a boot', () => {
  const inState = (file: string) => join(root, 'state', file);
  const survives = (file: string) => isSynced(inState(file), join(root, 'synced'));

  beforeEach(() => {
    for (const directory of ['state', 'brick0/.glusterfs']) mkdirSync(join(root, directory));
    writeFileSync(inState('running'), '');
    utimesSync(inState('running'), 1300, 1300);
  });

  it.each([
    ['none', () => undefined],
    ['an empty one', () => writeFileSync(inState('request'), '')],
  ])('syncs its request while the volume is not mounted, if there was %s before', (_, prepare) => {
    prepare();
    writeFileSync(join(root, 'bin/findmnt'), '#!/bin/sh\nexit 1\n');
    run('check');
    expect(readFileSync(inState('request'), 'utf8')).toMatch(/^1000 \d+\n$/);
    expect(survives('request')).toBe(true);
  });

  it('syncs the directories that it found, because the request is answered only once', () => {
    writeFileSync(join(root, 'bin/gluster'), '#!/bin/sh\nexit 1\n');
    run('check');
    expect(readFileSync(inState('suspects'), 'utf8')).toBe('/\0');
    expect(survives('suspects')).toBe(true);
  });
});

describe('a check that fails', () => {
  const report = () => /^result=(\w+)$/m.exec(readFileSync(join(root, 'run/checks/gluster-repair'), 'utf8'))?.[1];
  function check(healInfo: 'works' | 'fails') {
    const failure = healInfo === 'fails' ? `case "$*" in *heal*) exit 1 ;; esac\n` : '';
    writeFileSync(join(root, 'bin/gluster'), `#!/bin/sh\n${failure}${fakes.gluster}\n`);
    mkdirSync(join(root, 'state'), {recursive: true});
    writeFileSync(join(root, 'state/suspects'), '/\0');
    return [run('check', '600').status, report()];
  }

  it('is reported only the third time in a row, because one fails whenever a brick restarts during it', () => {
    const passes = ['works', 'fails', 'fails', 'works', 'fails', 'fails', 'fails', 'works'] as const;
    expect(passes.map(check).join(' ')).toBe(
      '0,checked 1,checked 1,checked 0,checked 1,checked 1,checked 1,failed 0,checked',
    );
  });
});
