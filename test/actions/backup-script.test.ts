// Runs the backup script against a fake database, and checks which backups it keeps and what it refuses.

import {execFile} from 'node:child_process';
import {existsSync} from 'node:fs';
import {chmod, mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {promisify} from 'node:util';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {backupPrograms} from '../../src/actions/mariadb/backup-files.ts';
import {renderPlain} from '../../src/actions/render.ts';
import {backupHelper} from '../backup/helper-command.ts';

const run = promisify(execFile);
const copiesName = "NAS (old) & o'brien $x";
let place = '';

beforeEach(async () => {
  place = await mkdtemp(join(tmpdir(), 'backup-'));
  const data = {
    // Administrators often give a shared directory such a name.
    path: join(place, copiesName),
    program: join(place, 'hpcha-tui'),
    index: join(place, 'index'),
    proof: 'proof',
    keep: 2,
    settings: ['etc/hostname'],
    dumpPassword: join(place, 'password'),
    state: 'etc/hostname',
    exportState: [],
    clusterHasSlurm: true,
    hostHasSlurmState: true,
    ownAccounts: ['root'],
    ...backupPrograms(),
  };
  await writeFile(data.dumpPassword, 'first password');
  await program('hpcha-tui', `#!/bin/bash\n${backupHelper}\n`);
  await program('backup', renderPlain('backup/backup.sh', data));
  await program(
    'mariadb',
    `#!/bin/sh
case "$*" in
  *wsrep_local_state_comment*) echo "\${STATE:-Synced}" ;;
  *DATA_LENGTH*) echo "\${BYTES:-1000}" ;;
  *SCHEMATA*) printf '%s\\n' $STRAY auth_db slurm_acct_db ;;
  *TABLE_NAME*#mysql50#old.copy*) echo a_table ;;
  *datadir*) echo / ;;
  *@@GLOBAL*) echo 1024 ;;
  *' -e '*) ;;
  *hpcha_new) cat >'${place}/aside'; [ -n "$CUT" ] || echo 1 ;;
  *) cat >>'${place}/restored' ;;
esac
`,
  );
  await program(
    'mariadb-dump',
    `#!/bin/sh
for last; do :; done
printf 'DROP TABLE t;\\nINSERT INTO t VALUES\\n(%s);\\n' "$last"
[ -n "$CUT" ] || [ "$last" = "$BROKEN" ] || echo '-- Dump completed on 2026-12-18'
`,
  );
});

afterEach(() => rm(place, {recursive: true, force: true}));

async function program(name: string, text: string): Promise<void> {
  await writeFile(join(place, name), text);
  await chmod(join(place, name), 0o755);
}

function backup(words: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const path = `${place}:${process.env['PATH'] ?? ''}`;
  return run(join(place, 'backup'), [...words], {env: {CUT: '', BROKEN: '', STRAY: '', ...env, PATH: path}});
}

const copies = async (): Promise<readonly string[]> =>
  (await readdir(join(place, copiesName))).filter((name) => !name.startsWith('.'));

/** Older backups whose names mark them as complete. */
async function older(...names: readonly string[]): Promise<void> {
  for (const name of names) await mkdir(join(place, copiesName, name), {recursive: true});
}

it('makes a complete backup named after its time, and prints that name', async () => {
  const {stdout} = await backup(['take']);
  const [name = ''] = await copies();
  expect(name).toMatch(/^\d{8}T\d{6}Z$/);
  expect(stdout).toContain('databases: auth_db slurm_acct_db');
  expect(await readdir(join(place, 'index'))).toEqual([expect.stringMatching(/^\.dump\.content\.ok\./), name]);
  const files = [
    'SHA256SUMS',
    'accounts.sql',
    'auth_db.sql.gz',
    'settings.tar.gz.enc',
    'slurm-state.tar.gz',
    'slurm_acct_db.sql.gz',
  ];
  expect(await readdir(join(place, copiesName, name))).toEqual(files);
});

it('rotates out old backups, but keeps the one being restored and unrelated files', async () => {
  await older('20260101T000000Z', '20260102T000000Z', '20260103T000000Z', 'mine');
  await backup(['take', '20260101T000000Z']);
  const left = await copies();
  expect(left).toHaveLength(4);
  expect(left).toEqual(expect.arrayContaining(['20260101T000000Z', '20260103T000000Z', 'mine']));
});

it.each([
  ['a server that is a joiner', {STATE: 'Joining'}, 'is Joining, not Synced'],
  ['a disk on which there is no room', {BYTES: String(2 ** 60)}, 'MiB are needed'],
  ['a server whose dumps all break off', {CUT: 'yes'}, 'no database could be dumped'],
])('makes no backup of %s, and deletes no old one', async (_what, env, why) => {
  await older('20260101T000000Z', '20260102T000000Z');
  await expect(backup(['take'], env)).rejects.toMatchObject({stderr: expect.stringContaining(why)});
  expect(await copies()).toEqual(['20260101T000000Z', '20260102T000000Z']);
});

/**
 * Replaces time by a pipe: every `sleep` of the script returns immediately and writes a line to it. Before tar packs
 * Slurm's state, it runs `delay`.
 */
async function delayPackingOfState(delay: string): Promise<void> {
  await run('mkfifo', [join(place, 'ticks'), join(place, 'hung')]);
  await program('sleep', `#!/bin/sh\necho 1<>'${place}/ticks'\n`);
  const tar = (await run('sh', ['-c', 'command -v tar'])).stdout.trim();
  await program(
    'tar',
    `#!/bin/bash\ncd '${place}'\nif [[ $* == *slurm-state* ]]; then ${delay}; fi\nexec ${tar} "$@"\n`,
  );
}

it("saves Slurm's state even if reading it takes longer than a minute", async () => {
  await delayPackingOfState('for ((tick = 0; tick < 350; tick++)); do read -r; done <>ticks');
  await backup(['take']);
  const [name = ''] = await copies();
  expect(await readdir(join(place, copiesName, name))).toContain('slurm-state.tar.gz');
}, 300_000);

it("saves the databases and names the missing part if reading Slurm's state hangs", async () => {
  await delayPackingOfState('read -r <>hung');
  const {stdout} = await backup(['take']);
  expect(stdout).toMatch(/missing: Slurm's state: .*tar made no progress for 60 s/);
  expect(stdout).toContain('databases: auth_db slurm_acct_db');
}, 300_000);

it('saves the other databases if one cannot be dumped, and keeps the last backup that has all of them', async () => {
  await older('20260101T000000Z', '20260102T000000Z');
  await writeFile(join(place, copiesName, '20260102T000000Z', 'PROBLEMS'), 'missing: the database auth_db\n');
  const {stdout} = await backup(['take'], {BROKEN: 'auth_db'});
  expect(stdout).toMatch(/missing: the database auth_db: the dump ended early\n.*databases: slurm_acct_db\n$/);
  expect(await copies()).toEqual(['20260101T000000Z', '20260102T000000Z', expect.any(String)]);
  expect(await readdir(join(place, 'index'))).toContainEqual(expect.stringMatching(/^\.dump\.content\.failed\./));
  await expect(backup(['problems'])).rejects.toThrow('missing: the database auth_db');
});

it('fails the backup before a restore if a database cannot be dumped', async () => {
  await expect(backup(['take', '20260101T000000Z'], {BROKEN: 'auth_db'})).rejects.toThrow('so nothing is restored');
});

it('restores a database with the df of uutils, which has no option -m', async () => {
  const df = (await run('sh', ['-c', 'command -v df'])).stdout.trim();
  await program('df', `#!/bin/sh\ncase " $* " in *' -m '*) exit 1 ;; esac\nexec ${df} "$@"\n`);
  await backup(['take']);
  const [name = ''] = await copies();
  expect((await backup(['restore', name, 'auth_db'])).stdout).toContain('restored auth_db');
});

it('restores only what was requested, and nothing from a damaged backup', async () => {
  await backup(['take']);
  const [name = ''] = await copies();
  await expect(backup(['restore', name, 'auth'])).rejects.toMatchObject({
    stderr: expect.stringContaining('has no database auth, only: auth_db slurm_acct_db'),
  });
  await expect(backup(['restore', name], {CUT: 'yes'})).rejects.toThrow('is unchanged');
  expect(existsSync(join(place, 'restored'))).toBe(false);
  await backup(['restore', name, 'auth_db']);
  expect((await run('cat', [join(place, 'aside')])).stdout).toMatch(/^INSERT INTO t VALUES\n\(auth_db\);/);
  const {stdout} = await run('cat', [join(place, 'restored')]);
  expect(stdout).toBe('\n-- Dump completed on 2026-12-18\n');
  await rm(join(place, 'restored'));
  await writeFile(join(place, copiesName, name, 'slurm_acct_db.sql.gz'), 'rotten');
  await expect(backup(['restore', name])).rejects.toMatchObject({stderr: expect.stringContaining('is damaged')});
  expect(existsSync(join(place, 'restored'))).toBe(false);
});

const newestBackup = async (): Promise<string> => (await copies()).at(-1) ?? '';

// MariaDB lists every directory in its data directory as a database, but can neither read nor create these.
it.each(['#mysql50#lost+found', '#mysql50#.snapshots'])('makes a complete backup without %s', async (name) => {
  expect((await backup(['take'], {STRAY: name, BROKEN: name})).stdout).toMatch(/databases: auth_db slurm_acct_db\n$/);
  await expect(backup(['problems'])).resolves.toBeDefined();
});

it('reports a directory with tables whose name is not that of a database, and still allows a restore', async () => {
  await backup(['take', '20260101T000000Z'], {STRAY: '#mysql50#old.copy'});
  await expect(backup(['problems'])).rejects.toMatchObject({
    stderr: expect.stringContaining('skipped: the directory old.copy'),
  });
});

it('restores the databases of an older backup that has a dump of lost+found', async () => {
  await backup(['take']);
  const directory = join(place, copiesName, await newestBackup());
  await run('cp', ['auth_db.sql.gz', '#mysql50#lost+found.sql.gz'], {cwd: directory});
  const {stdout} = await backup(['restore', await newestBackup()]);
  expect(stdout.match(/^restored .*/gm)).toEqual(['restored auth_db', 'restored slurm_acct_db']);
});

describe('the secrets in a dump', () => {
  const usePassword = (password: string) => writeFile(join(place, 'password'), password);
  const shell = async (name: string, command: string): Promise<string> =>
    (await run('bash', ['-o', 'pipefail', '-c', command], {cwd: join(place, copiesName, name)})).stdout;
  /** The command that the manual gives for a host without hpcha-tui. */
  const listWith = (name: string, password: string) =>
    shell(
      name,
      `openssl enc -d -aes-256-cbc -pbkdf2 -iter 600000 -md sha256 -in settings.tar.gz.enc -pass 'pass:${password}' | tar -tz`,
    );
  const listByScript = (name: string) => shell(name, `'${place}/backup' settings ${name} | tar -tz`);

  async function takeAs(name: string): Promise<string> {
    await backup(['take']);
    await rename(join(place, copiesName, await newestBackup()), join(place, copiesName, name));
    return name;
  }

  it('open with the password, and with no other', async () => {
    const name = await takeAs('20260101T000000Z');
    expect([await listWith(name, 'first password'), await listByScript(name)]).toEqual(Array(2).fill('etc/hostname\n'));
    await rm(join(place, 'password.used'));
    await usePassword('another password');
    await expect(backup(['settings', name])).rejects.toMatchObject({
      stdout: '',
      stderr: expect.stringContaining('another password'),
    });
    await expect(backup(['verify'])).rejects.toThrow('another password');
    expect((await backup(['restore', name, 'auth_db'])).stdout).toContain('restored auth_db');
  });

  it('stay readable after a change of the password, and the next backup encrypts them with the new one', async () => {
    const name = await takeAs('20260101T000000Z');
    await usePassword('second password');
    expect(await listByScript(name)).toBe('etc/hostname\n');
    await backup(['take']);
    expect(await listWith(name, 'second password')).toBe('etc/hostname\n');
    await expect(listWith(name, 'first password')).rejects.toThrow();
    expect((await backup(['check', name])).stdout).toContain('is undamaged');
  });

  it('open in the stored sample', async () => {
    const name = '20260101T000000Z';
    await older(name);
    await run('cp', [join(import.meta.dirname, '../compat/settings.tar.gz.enc'), join(place, copiesName, name)]);
    expect(await listByScript(name)).toBe('etc/hostname\n');
  });

  it('of an earlier version stay readable, and the next backup encrypts them', async () => {
    await rm(join(place, 'password'));
    const name = await takeAs('20260101T000000Z');
    expect(await shell(name, 'grep -c settings.tar.gz SHA256SUMS')).toBe('1\n');
    expect(await listByScript(name)).toBe('etc/hostname\n');
    await usePassword('first password');
    await backup(['take']);
    expect(await shell(name, 'ls -A | grep settings')).toBe('settings.tar.gz.enc\n');
    expect(await listWith(name, 'first password')).toBe('etc/hostname\n');
    expect((await backup(['check', name])).stdout).toContain('is undamaged');
  });
});

describe('the backup for a snapshot', () => {
  it.each([
    ['the server is not Synced', {STATE: 'Initialized'}, 'is Initialized, not Synced'],
    ['the dumps would not fit', {BYTES: String(2 ** 60)}, 'MiB are needed'],
    ['all dumps break off', {CUT: 'yes'}, 'no database could be dumped'],
  ])("has the settings and Slurm's state if %s", async (_what, env, why) => {
    await backup(['hand-out'], env);
    const directory = join(place, copiesName, 'cluster');
    expect(await readdir(directory)).toEqual(['PROBLEMS', 'SHA256SUMS', 'settings.tar.gz', 'slurm-state.tar.gz']);
    expect(await readFile(join(directory, 'PROBLEMS'), 'utf8')).toMatch(
      new RegExp(`^missing: all databases: .*${why}`, 'm'),
    );
  });

  it('without databases is refused by a restore of databases, but not by the recovery of a cluster', async () => {
    await backup(['hand-out'], {STATE: 'Initialized'});
    for (const verb of ['check', 'restore'])
      await expect(backup([verb, 'cluster'])).rejects.toMatchObject({stderr: expect.stringContaining('no databases')});
    expect((await backup(['restore-with-accounts', 'cluster'])).stdout).toContain('which therefore start empty');
  });
});
