// Runs programs/glusterfs/repair.sh with stand-ins for Gluster and for the helper `repair-bricks`.

import {spawnSync} from 'node:child_process';
import {globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {repairProgramText} from '../../src/actions/glusterfs/repair-program.ts';
import {isSynced, syncStandIn} from '../support/synced-files.ts';

const fakes = {
  findmnt: 'echo fuse.glusterfs',
  sync: syncStandIn('"$ROOT/synced"'),
  sleep: 'exec /bin/sleep 0.02',
  // Each task records its subjects, and leaves the list that the test has prepared for it.
  'hpcha-tui': `tr '\\0' '\\n' | sed "s/^/$HPCHA_TASK /" >>"$ROOT/tasks"
    cd "$HPCHA_RESULTS" && for list in repaired unrepaired mismatched differing; do cat "$ROOT/$list" >$list 2>/dev/null; done
    [ "$HPCHA_TASK" != compare ] || { echo compare >>"$ROOT/tasks"; [ -e "$ROOT/stays" ] || rm -f "$ROOT/differing"; }`,
  gluster: `case "$*" in
    *'volume info'*) echo 'Number of Bricks: 1 x 3 = 3'; cat "$ROOT/bricks" ;;
    *heal-count) cat "$ROOT/counts" ;;
    *' info') echo >>"$ROOT/listings"; for brick in 0 1 2; do cat "$ROOT/pending"; echo 'Status: Connected'; done ;;
  esac`,
};

let root = '';

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'hpcha-repair-'));
  for (const directory of ['brick0', 'mount/.hpcha', 'bin']) mkdirSync(join(root, directory), {recursive: true});
  for (const [command, text] of Object.entries(fakes))
    writeFileSync(join(root, 'bin', command), `#!/bin/sh\n${text}\n`, {mode: 0o755});
  writeFileSync(join(root, 'bricks'), 'Brick1: host0:/b\nBrick2: host1:/b\nBrick3: host2:/b\n');
  writeFileSync(join(root, 'pending'), '/ \n');
});

afterEach(() => rmSync(root, {recursive: true}));

function run(verb: string, ...rest: readonly string[]) {
  const paths = ['mount', 'brick0', 'state', 'run', 'bin/hpcha-tui'].map((each) => join(root, each));
  const env = {ROOT: root, PATH: `${root}/bin:${process.env['PATH']}`};
  const argv = ['--norc', '-c', repairProgramText, 'repair', verb, 'data', ...paths, ...rest];
  const {status, stdout, stderr} = spawnSync('bash', argv, {env, encoding: 'utf8', timeout: 50_000});
  const tasks = globSync(join(root, 'tasks')).flatMap((file) => readFileSync(file, 'utf8').split('\n').slice(0, -1));
  return {status, output: stdout + stderr, tasks};
}

it('a heal stops waiting for a name that the helper cannot repair, and names the command', () => {
  for (const list of ['unrepaired', 'mismatched']) writeFileSync(join(root, list), '/work\0');
  // An entry is examined only in the second round, and the limit must not end the first one.
  const {status, output, tasks} = run('heal', '5');
  expect({status, tasks: [...new Set(tasks)]}).toEqual({
    status: 1,
    tasks: ['repair /', 'repair /work', 'describe /work'],
  });
  expect(output).toContain('settle-gluster-entry --path /work --keep HOST');
});

describe('a comparison', () => {
  beforeEach(() => {
    writeFileSync(join(root, 'pending'), '');
    writeFileSync(join(root, 'differing'), '/lost\0');
  });

  it('succeeds only after a round without differences', () => {
    const output = expect.stringContaining('Entries that differed: 1.');
    expect(run('compare', '40')).toEqual({status: 0, tasks: ['compare', 'compare'], output});
  });

  it('fails and describes the entries if their number stops falling', () => {
    writeFileSync(join(root, 'stays'), '');
    expect(run('compare', '40')).toMatchObject({status: 1, tasks: ['compare', 'compare', 'compare', 'describe /lost']});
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

describe('a check lists the pending entries', () => {
  const listingsAfter = (count: number, stallSeconds = '600'): number => {
    writeFileSync(join(root, 'counts'), `Number of entries: 0\nNumber of entries: ${count}\n`);
    writeFileSync(join(root, 'state/suspects'), '/\0');
    expect(run('check', stallSeconds).status).toBe(0);
    return readFileSync(join(root, 'listings')).length;
  };

  /** The clock of the script is the host's uptime. */
  const setClock = (seconds: number) => writeFileSync(join(root, 'uptime'), `${seconds}\n`);

  beforeEach(() => {
    mkdirSync(join(root, 'state'));
    writeFileSync(join(root, 'listings'), '');
    writeFileSync(join(root, 'bin/cut'), '#!/bin/sh\ncat "$ROOT/uptime"\n', {mode: 0o755});
    setClock(1000);
  });

  it('not while their count falls, and then the later the more there are', () => {
    expect([listingsAfter(12_000), listingsAfter(490)]).toEqual([0, 0]);
    setClock(1048);
    expect(listingsAfter(490)).toBe(0);
    setClock(1049);
    expect([listingsAfter(491), listingsAfter(9)]).toEqual([1, 2]);
  });

  it('for at most a tenth of the time, but immediately when few are left', () => {
    const slow = `case "$*" in *heal*' info') echo $(($(cat "$ROOT/uptime") + 200)) >"$ROOT/later"; mv "$ROOT/later" "$ROOT/uptime" ;; esac`;
    writeFileSync(join(root, 'bin/gluster'), `#!/bin/sh\n${slow}\n${fakes.gluster}\n`);
    expect(listingsAfter(490, '0')).toBe(1);
    setClock(3199);
    expect(listingsAfter(490, '0')).toBe(1);
    setClock(3200);
    expect(listingsAfter(490, '0')).toBe(2);
    setClock(3430);
    expect(listingsAfter(3, '0')).toBe(3);
  });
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
  run('check', '600');
  expect(lists()).toEqual([]);
  run('check', '600');
  expect(lists().map((text) => text.split('\0').sort())).toEqual([['', '/other', '/work/a file']]);
});

it('the second check passes a pending handle without a name to the helper', () => {
  const gfid = 'aabb0000-0000-0000-0000-000000000000';
  for (const each of ['aa/bb', 'indices/xattrop']) {
    mkdirSync(join(root, 'brick0/.glusterfs', each), {recursive: true});
    writeFileSync(join(root, 'brick0/.glusterfs', each, gfid), '');
  }
  writeFileSync(join(root, 'pending'), `<gfid:${gfid}> \n`);
  expect([run('check', '600').tasks, run('check', '600').tasks]).toEqual([[], [`repair ${gfid}`]]);
});

it('the report says that the installed executable has the helper', () => {
  run('check', '600');
  expect(readFileSync(join(root, 'run/checks/gluster-repair'), 'utf8')).toMatch(/^helper=1$/m);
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
    run('check', '600');
    expect(readFileSync(inState('request'), 'utf8')).toMatch(/^1000 \d+\n$/);
    expect(survives('request')).toBe(true);
  });

  it('syncs the directories that it found, because the request is answered only once', () => {
    writeFileSync(join(root, 'bin/gluster'), '#!/bin/sh\nexit 1\n');
    run('check', '600');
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
