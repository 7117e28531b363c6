// Two administrators share a cluster, and change it while a controller and a node are down.

import {mkdtempSync, readFileSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {parseDocument} from 'yaml';
import {cli, statusOf} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {slurmOn} from '../lab/support/slurm-lease.ts';

let site: OwnLab;
/** A `status` every few seconds would take the CPU time that the catch-up needs. */
const slowly = {timeout: 300_000, interval: 15_000};

beforeAll(async () => {
  site = await ownLab('revisions', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  site.edit((file) => {
    file.getIn(['nodes', 'compute_nodes']).items.splice(1);
    file.set('users', file.createNode([{name: 'kim', uid: 2001}]));
    file.setIn(['slurm', 'partitions'], file.createNode([{name: 'short', default: true, max_time: '04:00:00'}]));
  });
  await site.run('setup');
});
afterAll(() => site.end());

/** Has nothing but the VIP and an ssh key. */
async function newAdministrator() {
  const home = mkdtempSync(join(tmpdir(), 'hpcha-administrator-'));
  const config = join(home, 'cluster.yaml');
  const run = (...words: string[]) =>
    cli([...words, '--config', config], {env: {XDG_STATE_HOME: home}, timeoutMs: 600_000});
  const knownHosts = join(home, 'known_hosts');
  writeFileSync(knownHosts, readFileSync(site.lab.paths.knownHosts));
  const identity = String(parseDocument(readFileSync(site.config, 'utf8')).getIn(['ssh', 'identity_file']));
  const login = ['--identity', identity, '--known-hosts', knownHosts, '--accept-new'];
  expect(await run('config', 'pull', `root@${site.net}.100`, ...login)).toMatchObject({exitCode: 0});
  return {
    run,
    apply: () => run('setup', '--yes'),
    addUser(name: string, uid: number) {
      const file = parseDocument(readFileSync(config, 'utf8'));
      file.addIn(['users'], file.createNode({name, uid}));
      writeFileSync(config, String(file));
    },
  };
}

const pull = async () => expect(await cli(['config', 'pull', '--config', site.config])).toMatchObject({exitCode: 0});
const findings = async () =>
  (await statusOf(site.config)).status.findings.map(({code, what}) => `${code}: ${what}`).join('\n');

it('two administrators cannot undo each other, in either order or at the same time', async () => {
  const [ann, bob] = [await newAdministrator(), await newAdministrator()];
  ann.addUser('ann1', 2011);
  bob.addUser('bob1', 2012);
  expect(await ann.apply()).toMatchObject({exitCode: 0});
  expect(await bob.apply()).toMatchObject({exitCode: 77, stderr: expect.stringContaining('+ users[ann1]')});
  await bob.run('config', 'pull');
  expect(await bob.apply()).toMatchObject({exitCode: 0});
  expect(await ann.apply()).toMatchObject({exitCode: 77, stderr: expect.stringContaining('+ users[bob1]')});

  await ann.run('config', 'pull');
  ann.addUser('ann2', 2013);
  bob.addUser('bob2', 2014);
  const results = await Promise.all([ann.apply(), bob.apply()]);
  expect(results.filter(({exitCode}) => exitCode === 0)).toHaveLength(1);
  const second = results[0].exitCode === 0 ? bob : ann;
  expect(await second.apply()).toMatchObject({exitCode: 77});
  await second.run('config', 'pull');
  expect(await second.apply()).toMatchObject({exitCode: 0});
  expect((await second.run('config', 'log')).stdout.match(/\+ users\[\w+\]/g)).toHaveLength(4);
  await site.on('node001', 'id ann1 && id bob1 && id ann2 && id bob2');
});

it('status names a setting that was edited on a controller', async () => {
  await pull();
  await site.on('server2', "sed -i 's/^SlurmdTimeout=/&1/' /etc/slurm/slurm.conf");
  expect(await findings()).toMatch(/SettingsEdited: .*slurm.conf on server2.*SlurmdTimeout/);
  await site.on('server2', "sed -i 's/^SlurmdTimeout=1/SlurmdTimeout=/' /etc/slurm/slurm.conf");
});

it('a user, a node and a limit are changed while the first controller is off, and it catches up without a command', async () => {
  const slurm = slurmOn(site.lab);
  const others = ['server2', 'server3'];
  await site.lab.poweroff('server1');
  await slurm.active(others);
  site.edit((file) => {
    file.addIn(['users'], file.createNode({name: 'lee', uid: 2002}));
    file.setIn(['slurm', 'partitions', 0, 'max_time'], '08:00:00');
  });
  await site.run('setup');
  await site.run(`node add node002 --address ${site.net}.202 --like node001`);
  const jobOfLee = (host: string) =>
    site.on(host, "su lee -c 'cd; srun --nodelist=node002 --time=06:00:00 --mem=10 hostname'");
  expect(await jobOfLee('server2')).toBe('node002');
  expect(await findings()).toMatch(/HostBehind: server1 .*users\[lee\]/);

  // The catch-up is delayed, so that the controller can be seen to stay out of service.
  const rule = 'table inet test { chain output { type filter hook output priority 0; tcp dport 722 drop; }; }';
  for (const host of others) await site.on(host, `nft '${rule}'`);
  await site.lab.poweron('server1');
  const state = async () =>
    (await site.lab.ssh('server1', 'cat /run/hpcha-slurm/supervisor.json /run/hpcha/behind')).stdout;
  await expect.poll(state, slowly).toMatch(/"kind":"behind".*1$/ms);
  await slurm.untilSucceeds(
    'server1',
    '[ "$(grep -c ^ok /run/hpcha/check/* | grep -c :0)" = 0 ] && grep FAULT /run/hpcha/vrrp.state',
  );
  for (const host of others) await site.on(host, 'nft delete table inet test');

  await expect.poll(findings, slowly).not.toContain('HostBehind');
  await site.calm();
  await slurm.switchOver('server1');
  expect(await site.on('server1', 'sinfo --noheader --format="%l %N"')).toBe('8:00:00 node[001-002]');
  expect(await jobOfLee('server1')).toBe('node002');
});

it('a node that missed a change takes no job until it has caught up', async () => {
  await site.lab.poweroff('node002');
  site.edit((file) => file.addIn(['users'], file.createNode({name: 'park', uid: 2003})));
  await site.run('setup');
  expect(await site.on('server1', 'sinfo --noheader --nodes=node002 --format=%E')).toContain('has not caught up');
  await site.on('server1', `su park -c 'cd; sbatch --nodelist=node002 --mem=10 --output=who --wrap "id -un"'`);
  await site.lab.poweron('node002');
  await expect.poll(async () => (await site.lab.ssh('server1', 'cat ~park/who')).stdout.trim(), slowly).toBe('park');
  await site.calm();
  expect(await site.run('setup')).toMatch(/\b0 changed/);
});
