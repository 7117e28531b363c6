// Users come in by ssh: to a login node, and to the VIP, whose host key must not change in a failover.

import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {execa} from 'execa';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;
const login = 'node002';
const asKim = (host: string, command: string) => site.on(host, 'runuser -l kim', command);
const vipOwner = async () => (await statusOf(site.config)).status.vip.owners[0];

beforeAll(async () => {
  site = await ownLab('login', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  site.edit((file) => {
    // A new cluster has the key anyway, but a drill watches only a configured port.
    file.setIn(['network', 'vip_ssh_port'], 22);
    file.set('users', [{name: 'kim', uid: 2001}]);
  });
  await site.run('setup');
});
afterAll(() => site.end());

describe('a compute node that becomes a login node', () => {
  it('stops setup before slurm.conf changes while a job runs on it', async () => {
    const job = await asKim('server1', `sbatch --parsable --nodelist=${login} --wrap 'sleep 3000'`);
    const state = () => asKim('server1', `squeue --noheader --jobs=${job} --format=%T`);
    await expect.poll(state, {timeout: 60_000}).toBe('RUNNING');
    site.edit((file) =>
      file.setIn(['nodes', 'compute_nodes', 1], {hostname: login, ip_address: `${site.net}.202`, node_type: 'login'}),
    );
    const slurmConf = () => site.on('server1', 'cat /etc/slurm/slurm.conf');
    const before = await slurmConf();
    const {exitCode, stdout, stderr} = await site.attempt('start --phase 4');
    expect(stdout + stderr).toMatch(new RegExp(`Slurm would kill the jobs on these nodes.*: ${login}\\.`));
    expect(exitCode).toBe(1);
    expect(await slurmConf()).toBe(before);
    expect(await state()).toBe('RUNNING');
    await asKim('server1', `scancel ${job}`);
    await expect.poll(() => asKim('server1', 'squeue --noheader'), {timeout: 60_000}).toBe('');
  });

  it('leaves Slurm once it is idle', async () => {
    await site.run('setup');
    await site.calm();
    expect(await site.on('server1', 'sinfo --noheader --Node --format=%N')).toBe('node001');
    const unit = await site.on(login, 'systemctl show slurmd --property=ActiveState,UnitFileState --value');
    expect(unit.split('\n')).toEqual(['inactive', 'disabled']);
  });
});

it('a user on a newly installed login node runs jobs, and reads their output from the volume', async () => {
  await site.run(`node remove ${login}`);
  await site.on(login, 'apt-get purge -y slurmd slurm-client munge && rm -rf /etc/slurm');
  site.edit((file) =>
    file.addIn(['nodes', 'compute_nodes'], {hostname: login, ip_address: `${site.net}.202`, node_type: 'login'}),
  );
  await site.run('setup');
  expect((await site.lab.ssh(login, 'command -v slurmd')).stdout).toBe('');
  expect(await asKim(login, 'srun hostname')).toBe('node001');
  expect(await asKim(login, 'sbatch --quiet --wait --output=result --wrap hostname && cat result')).toBe('node001');
});

describe('ssh through the VIP with StrictHostKeyChecking=yes', () => {
  const knownHosts = () => join(site.lab.paths.dir, 'known_hosts.user');

  async function hostNameBehind(address: string): Promise<string> {
    const options = ['StrictHostKeyChecking=yes', 'BatchMode=yes', 'ConnectTimeout=5', 'UpdateHostKeys=yes'];
    const words = [...options, `UserKnownHostsFile=${knownHosts()}`].flatMap((option) => ['-o', option]);
    const {stdout, stderr} = await execa(
      'ssh',
      ['-F', '/dev/null', '-i', site.lab.paths.key, ...words, `root@${address}`, 'hostname'],
      {reject: false},
    );
    return stdout + stderr;
  }

  beforeAll(async () => {
    const key = await site.on('server2', 'ssh-keygen -y -f /etc/hpcha/vip_ssh_host_ed25519_key');
    writeFileSync(knownHosts(), `${readFileSync(site.lab.paths.knownHosts, 'utf8')}${site.net}.100 ${key}\n`);
  });

  it('works before and after the owner loses power, and each controller keeps its own key', async () => {
    const owner = await vipOwner();
    expect(await hostNameBehind(`${site.net}.100`)).toBe(owner);
    await site.lab.poweroff(owner);
    await expect
      .poll(() => hostNameBehind(`${site.net}.100`), {timeout: 30_000})
      .toMatch(new RegExp(`^(?!${owner})server\\d$`));
    await site.lab.poweron(owner);
    await site.calm();
    await site.run(`failover-vip --to ${owner}`, owner);
    expect(await hostNameBehind(`${site.net}.100`)).toBe(owner);
    for (const number of [1, 2, 3]) expect(await hostNameBehind(`${site.net}.10${number}`)).toBe(`server${number}`);
  });

  it('still works after nftables.service has flushed all rules', async () => {
    const owner = await vipOwner();
    await site.on(owner, 'systemctl restart nftables');
    await expect.poll(() => hostNameBehind(`${site.net}.100`), {timeout: 15_000}).toBe(owner);
  });

  it("is still subject to the site's rules for port 22", async () => {
    const owner = await vipOwner();
    const rule = `ip daddr ${site.net}.100 tcp dport 22 reject with tcp reset`;
    await site.on(
      owner,
      'nft -f -',
      `table ip site { chain input { type filter hook input priority 0; ${rule}; }; }\n`,
    );
    const result = await hostNameBehind(`${site.net}.100`);
    await site.on(owner, 'nft delete table ip site');
    expect(result).toContain('Connection refused');
  });

  it('is measured by a drill', async () => {
    for (const host of ['server1', 'server2', 'server3']) await site.on(host, ': > /var/log/hpcha/vrrp-events.log');
    await site.calm();
    const {report} = JSON.parse(await site.run('drill run D01 --json', await vipOwner()));
    const {measure} = report.streams.find(({service}) => service === 'ssh');
    process.stdout.write(`ssh: ${JSON.stringify(measure)}\n`);
    expect(measure.acked).toBeGreaterThan(20);
    expect(measure.rtoMs).not.toBeNull();
    expect(measure.errors).not.toHaveProperty('host key changed');
  });

  it("presents the owner's own key again once the setting is false", async () => {
    site.edit((file) => file.setIn(['network', 'vip_ssh_port'], false));
    await site.run('start --phase 5');
    expect(await hostNameBehind(`${site.net}.100`)).toContain('REMOTE HOST IDENTIFICATION HAS CHANGED');
  });
});
