// Ten years in an hour: controllers come, die and go under load; then all is lost but the backup.

import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {type OwnLab, ownLab, startLoad} from '../lab/support/own-lab.ts';

let life: OwnLab;
const soon = {timeout: 90_000, interval: 1000};

beforeAll(async () => {
  life = await ownLab('life', '--controllers', '6', '--compute', '2');
  if (!life.isNew) return;
  await life.lab.save('bare');
  life.edit((file) => {
    for (const index of [5, 4, 3]) file.deleteIn(['nodes', 'controllers', index]);
    file.deleteIn(['nodes', 'compute_nodes', 1]);
  });
  await life.run('setup');
});
afterAll(() => life.end());

describe('under load', () => {
  let load: Awaited<ReturnType<typeof startLoad>>;
  let job = '';
  /** And does what the refusal advises to whoever will not wait for TCP. */
  const kill = async (host: string) => {
    await life.lab.poweroff(host);
    await load.serves();
    for (const {name, power} of await life.lab.status())
      if (power === 'on') await life.lab.ssh(name, `ss -K dst ${life.net}.10${host.at(-1)}`);
  };
  const change = async (words: string, ...but: string[]) => {
    // Right after a death the pool of Gluster does not know of it yet.
    await expect
      .poll(async () => (await life.attempt(`node ${words} --dry-run`)).stderr, soon)
      .not.toContain('refused');
    await life.run(`node ${words}`);
    await load.serves();
    await life.calm(...but);
    expect(await life.on('server3', `squeue -h -j ${job} -o %T`)).toBe('RUNNING');
  };
  beforeAll(async () => {
    job = await life.on(
      'server3',
      'scancel -u root; sbatch --parsable --no-requeue -w node001 -D /mnt/glusterfs --wrap "while date >>ticks; do sleep 5; done"',
    );
    load = await startLoad(life, ['server3']);
  });
  afterAll(() => load.end('server3'));

  it('refuses to remove one of three controllers', async () => {
    expect(await life.attempt('node remove server3')).toMatchObject({
      exitCode: 77,
      stderr: expect.stringContaining('add a controller'),
    });
  });
  it('adds a fourth controller', () => life.run(`node add server4 --address ${life.net}.104 --like server3`));
  it('adds a fifth controller', () => change(`add server5 --address ${life.net}.105 --like server3`));
  it('replaces a dead controller with one of another name', async () => {
    await kill('server2');
    await change(`replace server2 --with server6 --address ${life.net}.106`);
  });
  it('removes the first controller and a dead controller', async () => {
    await life.run('node remove server1');
    await kill('server5');
    await change('remove server5');
    await life.lab.poweroff('server1');
    await life.lab.poweron('server1');
    expect(await life.on('server1', 'pgrep -l "keepalived|mariadb|redis|slurm|gluster|hpcha" || true')).toBe('');
  });
  it('replaces a reinstalled controller under the same name', async () => {
    await life.reinstall('server6');
    await load.serves();
    await change('replace server6');
  });
  it('adds and removes a compute node', async () => {
    await life.run(`node add node[002-002] --address ${life.net}.202 --like node001`);
    expect(await life.on('server3', 'srun -w node002 hostname')).toBe('node002');
    await change('remove node002');
    expect(await life.run('setup')).toMatch(/^0 changed/m);
  });
});

describe('with a repository', () => {
  const controllers = ['server6', 'server3', 'server4'];
  const file = '/mnt/glusterfs/논문/[1].txt';
  const redis =
    'export REDISCLI_AUTH=$(cat /etc/hpcha/archive/redis); redis-cli -h $(redis-cli -p 26379 sentinel get-master-addr-by-name hpcha | head -n 1)';
  const sql = (text: string) => life.on('server3', 'mariadb -NB', `SET wsrep_sync_wait = 1; ${text}`);
  const everything = async () => [
    await life.on(
      'server3',
      `cat '${file}'; stat -c %u:%a '${file}'; squeue -h -t pending -o %i; ${redis} get 'a key'; cat /etc/hpcha/secrets/* | sha256sum`,
    ),
    await sql(
      'SELECT * FROM books.doubled; SELECT TRIGGER_NAME FROM information_schema.TRIGGERS; SHOW GRANTS FOR reader; CHECKSUM TABLE auth_db.users',
    ),
  ];
  const password = (value: string) =>
    life.edit((config) =>
      config.set('backup', {repository: `sftp:root@${life.net}.101:/srv/store/restic`, password: value}),
    );
  const trustStore = async () => {
    const key = await life.on(
      'server1',
      'cd .ssh; [ -f store ] || { ssh-keygen -qN "" -t ed25519 -f store; cat store.pub >>authorized_keys; }; cat store',
    );
    for (const host of controllers)
      await life.on(host, `cd .ssh; umask 077; cat >id_ed25519; ssh-keyscan ${life.net}.101 >known_hosts`, `${key}\n`);
  };

  it('takes a backup and verifies it', async () => {
    await life.on('server1', 'mkdir -p /srv/store; mount -t tmpfs -o size=60m none /srv/store');
    await trustStore();
    password('kept in the safe');
    await life.run('start --phase 2');
    await life.on(
      'server3',
      `scancel -u root; mkdir -p /mnt/glusterfs/논문; echo thesis >'${file}'; chown 2001 '${file}'; sbatch -H --wrap true; ${redis} set 'a key' 1`,
    );
    await sql(`CREATE OR REPLACE DATABASE books; USE books; CREATE TABLE a (id INT PRIMARY KEY, t TEXT); CREATE TABLE b (id INT PRIMARY KEY REFERENCES a (id));
CREATE TRIGGER copies AFTER INSERT ON a FOR EACH ROW\nINSERT INTO b VALUES (NEW.id); CREATE FUNCTION twice (n INT) RETURNS INT DETERMINISTIC RETURN 2 * n;
CREATE VIEW doubled AS SELECT twice(id), t FROM a JOIN b USING (id); INSERT INTO a VALUES (1, 'x;\\nDROP TABLE a;'), (2, '책'); GRANT SELECT ON books.* TO reader IDENTIFIED BY 'reads'`);
    await life.run('backup');
    expect(await life.run('backup verify')).toMatch(/tables were restored.*books/);
  });
  it('restores a file, a database, Redis and Slurm separately', async () => {
    const before = await everything();
    await life.on('server3', `echo spoilt >'${file}'; scancel -u root; ${redis} set 'a key' 2`);
    await sql('DELETE FROM books.b');
    for (const what of [`--path ${file}`, '--database books --from latest', '--service redis', '--service slurm'])
      await life.run(`restore ${what}`);
    expect(await everything()).toEqual(before);
    expect(await life.on('server4', 'cat /mnt/glusterfs/논문/*.before-*')).toContain('spoilt');
  });
  it('loses nothing by a full disk or a cut connection', async () => {
    const state = async () => [await everything(), await life.on('server6', '/usr/local/lib/hpcha/archive list')];
    const before = await state();
    const fails = async (words: string) => expect((await life.attempt(words)).exitCode, words).toBe(1);
    await life.on('server3', 'head -c 70M /dev/urandom >/mnt/glusterfs/large');
    await fails('backup');
    await life.on('server6', 'mount -t tmpfs -o size=16k none /var/backups/hpcha/server6');
    await fails('restore --service mariadb');
    await life.on('server6', 'umount /var/backups/hpcha/server6');
    await life.on('server1', 'mount -o remount,size=300m /srv/store');
    for (const [words, bytes] of [
      ['backup', '5 mbytes'],
      [`restore --path ${file}`, '60 kbytes'],
    ] as const) {
      await life.on(
        'server6',
        'nft -f -',
        `table ip cut { chain o { type filter hook output priority 0; ip daddr ${life.net}.101 quota over ${bytes} meta l4proto tcp reject with tcp reset; }; }\n`,
      );
      await fails(words);
      await life.on('server6', 'nft delete table ip cut');
    }
    expect(await state()).toEqual(before);
    await life.run('backup');
  });
  it('keeps the right password when a wrong one is deployed', async () => {
    password('mistyped');
    for (const words of ['start --phase 2', 'backup'])
      expect((await life.attempt(words)).stdout).toContain('wrong password');
    await life.on('server6', '/usr/local/lib/hpcha/archive take');
    password('kept in the safe');
    await life.run('start --phase 2');
  });
  it('restores the whole cluster on reinstalled hosts', async () => {
    const before = await everything();
    expect((await life.attempt('restore --all')).exitCode).toBe(77);
    for (const host of [...controllers, 'node001']) await life.reinstall(host);
    await trustStore();
    password('remembered wrongly');
    expect((await life.attempt('restore --all')).stdout).toContain('wrong password');
    password('kept in the safe');
    await life.run('restore --all');
    await expect.poll(everything, soon).toEqual(before);
    await life.calm();
  });
});
