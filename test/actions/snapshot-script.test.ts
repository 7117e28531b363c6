// Runs the snapshot script against a stand-in for restic. test/long/snapshots.test.ts uses the real one.

import {describe, expect, it} from 'vitest';
import {backupFunctions} from '../../src/actions/mariadb/backup-files.ts';
import {renderPlain} from '../../src/actions/render.ts';
import {backupHelper} from '../backup/helper-command.ts';
import {scratchHost} from '../support/scratch-host.ts';

const script = renderPlain('backup/archive.sh', {
  program: 'hpcha-tui',
  keys: '/etc/keys',
  volume: '/mnt/volume',
  siteMounts: ['/mnt/site'],
  skipped: [],
  stateMount: '/mnt/volume',
  state: '/mnt/volume/slurm',
  path: '/var/backups',
  index: '/var/index',
  restoring: '/var/restoring',
  instances: [],
  keep: '--keep-last 3',
  backup: 'backup',
  cluster: 'test',
  repository: 'repository',
  isDue: 'true',
  functions: backupFunctions('repository', 'snapshot', 'restore-parts'),
});

/**
 * Like restic 0.11, it ignores --no-lock for `cat`. A file `busy-VERB` makes that verb find a lock once. With a file
 * `lacks-NAME`, the partial snapshots lack the mount /mnt/NAME.
 */
const restic = `
echo "$*" >>calls
locked() { echo 'repository is already locked by PID 7 on server2' >&2; exit 1; }
[ ! -e unreachable ] || { echo 'unable to open repository' >&2; exit 1; }
list_snapshots() {
  for argument; do [ ! -e "lacks-\${argument##*/}" ] || exec grep -v partial snapshots; done
  cat snapshots
}
locks=yes
while [[ $1 == --* ]]; do [ "$1" != --no-lock ] || locks=no; shift; done
[ "$1" != cat ] || locks=yes
[ "$1" != unlock ] || exec rm -f stale-lock
if [ $locks = yes ] && [[ -e stale-lock || -e live-lock ]]; then locked; fi
if [ -e "busy-$1" ]; then rm "busy-$1"; locked; fi
case $1 in
  snapshots) list_snapshots "$@" ;;
  restore) [ ! -e "lacks-\${5##*/}" ] && mkdir -p "\${!#}$5" ;;
  backup)
    printf 'processed 2 files\\nsnapshot bbbbbbbb saved\\n'
    [ ! -e read-errors ] || { cat read-errors >&2; exit 3; } ;;
  tag) echo "$4  2026-12-19 02:30:00  test  $3" >>snapshots ;;
  forget) touch pruned ;;
esac`;

const backup = `
mkdir var/backups/cluster
if [ -e state-hangs ]; then echo "missing: Slurm's state" >var/backups/cluster/PROBLEMS; exit; fi
touch var/backups/cluster/slurm-state.tar.gz`;

/** A controller whose repository has one snapshot. Each condition is a file that the stand-ins look for. */
function controller(...conditions: readonly string[]) {
  const host = scratchHost(
    {
      restic,
      backup,
      'hpcha-tui': `cd "$OLDPWD"\n${backupHelper}`,
      findmnt: '[[ ! -e unmounted || $* != *gluster* ]]',
      stat: '[[ ! -e server-down || $* != */mnt/site/ ]]',
    },
    {
      '/etc/keys/password': 'p',
      '/etc/keys/redis': 'r',
      '/run/.keep': '',
      '/mnt/volume/.hpcha': '',
      '/mnt/site/.hpcha': '',
      '/snapshots': 'aaaaaaaa  2026-12-18 02:30:00  test  whole\n',
      ...Object.fromEntries(conditions.map((name) => [name, ''])),
    },
  );
  return {...host, archive: (...args: readonly string[]) => host.run(script, ...args)};
}

describe('the exclusive lock of a dead process', () => {
  it.each([['list'], ['fetch', 'latest']])('does not hide the snapshots from %s', (...args) => {
    expect(controller('stale-lock').archive(...args)).toEqual({
      status: 0,
      stdout: 'aaaaaaaa  2026-12-18 02:30:00\n',
      stderr: '',
    });
  });

  it('does not prevent the next snapshot', () => {
    expect(controller('stale-lock').archive('take')).toMatchObject({status: 0, stderr: ''});
  });
});

it('fails to list the snapshots if restic fails', () => {
  expect(controller('unreachable').archive('list')).toMatchObject({status: 1, stderr: 'unable to open repository\n'});
});

it('reports a lock that is never released as a lock, not as a wrong password', () => {
  const {status, stderr} = controller('live-lock').archive('take');
  expect(stderr).not.toContain('password');
  expect([status, stderr]).toEqual([1, expect.stringMatching(/locked by another restic process.*PID 7 on server2/)]);
}, 300_000);

it.each(['tag', 'forget'])('repeats restic %s while another process uses the repository', (verb) => {
  const {archive, read} = controller(`busy-${verb}`);
  expect(archive('take')).toMatchObject({status: 0, stdout: expect.stringContaining('bbbbbbbb')});
  expect(read('/pruned')).toBe('');
});

it('names the newest snapshot as the parent, so that unchanged files are not read again', () => {
  const {archive, read} = controller();
  archive('take');
  expect(read('/calls')).toMatch(/^backup .*--parent aaaaaaaa /m);
});

it("saves the volume and then fails if Slurm's state cannot be read", () => {
  const {archive, read} = controller('state-hangs');
  const result = archive('take');
  expect(read('/snapshots')).toMatch(/^bbbbbbbb .* partial$/m);
  expect(result).toMatchObject({status: 1, stderr: expect.stringContaining("missing: Slurm's state")});
});

it("saves everything else and then fails if the site's file server is down", () => {
  const {archive, read} = controller('server-down');
  expect(archive('take')).toMatchObject({status: 1, stderr: expect.stringMatching(/missing: \S*\/mnt\/site/)});
  expect(read('/snapshots')).toMatch(/^bbbbbbbb .* partial$/m);
  expect(read('/calls')).toMatch(/^backup .* cluster \S*\/mnt\/volume$/m);
});

it('saves everything else and then fails if the volume is not mounted', () => {
  const {archive, read} = controller('unmounted');
  expect(archive('take')).toMatchObject({status: 1, stderr: expect.stringMatching(/missing: \S*\/mnt\/volume/)});
  expect(read('/snapshots')).toMatch(/^bbbbbbbb .* partial$/m);
  expect(read('/calls')).toMatch(/^backup .* cluster \S*\/mnt\/site$/m);
});

describe('a file that restic cannot read', () => {
  function takeWith(...errors) {
    const {archive, read, write} = controller();
    write('/read-errors', [...errors, 'Warning: at least one source file could not be read\n'].join('\n'));
    return {...archive('take'), snapshots: read('/snapshots')};
  }

  it.each(['thesis.tex', 'stale results', 'no such file'])('is named, and the snapshot is usable (%s)', (name) => {
    const error = `error: read /home/${name}: input/output error`;
    expect(takeWith(error)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(error),
      snapshots: expect.stringMatching(/^bbbbbbbb .* partial$/m),
    });
  });

  it('is one of the first five that are named', () => {
    const {stderr} = takeWith(...Array.from({length: 900}, (_, index) => `error: open /${index}: permission denied`));
    expect(stderr).toContain('900 errors');
    expect(stderr.match(/permission denied/g)).toHaveLength(5);
  });

  it('does not count if it was deleted meanwhile', () => {
    const errors = ['error: lstat /a: no such file or directory', 'error: open /b: stale file handle'];
    expect(takeWith(...errors)).toMatchObject({status: 0, snapshots: expect.stringMatching(/^bbbbbbbb .* whole$/m)});
  });
});

describe.each(['site', 'volume'])('a partial snapshot that lacks /mnt/%s', (name) => {
  function withPartialSnapshot() {
    const host = controller(`lacks-${name}`);
    host.write('/snapshots', `${host.read('/snapshots')}cccccccc  2026-12-18 03:30:00  test  partial\n`);
    return host;
  }

  it('is not the parent of the next one, which would then read that mount again', () => {
    const {archive, read} = withPartialSnapshot();
    archive('take');
    expect(read('/calls')).toMatch(/^backup .*--parent aaaaaaaa /m);
  });

  it('restores the rest of a cluster', () => {
    const {archive} = withPartialSnapshot();
    archive('fetch', 'cccccccc');
    expect(archive('files')).toMatchObject({status: 0, stdout: expect.stringMatching(`lacks \\S*/mnt/${name},`)});
  });
});

it('does not restore a cluster without its files if a whole snapshot has the volume under another path', () => {
  const {archive} = controller('lacks-volume');
  archive('fetch', 'latest');
  expect(archive('files').status).toBe(1);
});
