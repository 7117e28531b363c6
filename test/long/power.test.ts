// Power control with simulated BMCs: IPMI for server1 and server2, Redfish for server3, and a fence agent for the node.
// server3 also runs jobs.

import {execa} from 'execa';
import {afterAll, beforeAll, expect, it, onTestFinished} from 'vitest';
import {cli} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {redfishMock} from '../support/redfish-mock.ts';
import {installBmcTools, ipmiSim, labSwitch} from './support/simulated-bmcs.ts';

let site: OwnLab;
let bmcs: Record<string, Awaited<ReturnType<typeof ipmiSim | typeof redfishMock>>>;
const soon = {timeout: 120_000, interval: 2000};

async function states() {
  const {stdout} = await cli(['power', 'status', '--json', '--config', site.config], {timeoutMs: 60_000});
  return Object.fromEntries(JSON.parse(stdout).hosts.map(({host, power}) => [host, power]));
}

async function refusal(words: string, target?: string) {
  const {exitCode, stdout} = await site.attempt(`${words} --json`, target);
  expect(exitCode, stdout).toBe(77);
  return JSON.parse(stdout).findings.map(({code}) => code);
}

const slurm = (command: string) => site.on('server1', `cd /tmp; ${command}`);
const nodeState = () => slurm('sinfo -h -n node001 -o "%T %E"');

beforeAll(async () => {
  await installBmcTools();
  site = await ownLab('power', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  bmcs = {
    server1: await ipmiSim(labSwitch(site.lab, 'server1')),
    server2: await ipmiSim(labSwitch(site.lab, 'server2')),
    server3: await redfishMock(labSwitch(site.lab, 'server3'), 'redfish pass'),
    node001: await ipmiSim(labSwitch(site.lab, 'node001')),
  };
  const options = {lanplus: 1, cipher: 3, privlvl: 'operator'};
  const power = [
    {hosts: 'server1', ...bmcs.server1.entry, cipher_suite: 3},
    {hosts: 'server2', ...bmcs.server2.entry, cipher_suite: 3},
    {hosts: 'server3', ...bmcs.server3.entry},
    {hosts: 'node001', ...bmcs.node001.entry, protocol: 'agent', agent: 'fence_ipmilan', options},
  ];
  site.edit((file) => {
    file.set('power', file.createNode(power));
    const alsoComputes = {hostname: 'server3', ip_address: `${site.net}.103`, cpus: 1, memory: 500, weight: 100};
    if (site.isNew) file.addIn(['nodes', 'compute_nodes'], file.createNode(alsoComputes));
  });
  if (site.isNew) await site.run('setup');
});

afterAll(async () => {
  await site.end();
  for (const bmc of Object.values(bmcs)) await bmc.close();
});

it('reads the state over IPMI, Redfish and a fence agent, and keeps the BMC passwords only in the revisions', async () => {
  expect(await states()).toEqual({server1: 'on', server2: 'on', server3: 'on', node001: 'on'});
  for (const host of ['server1', 'node001'])
    expect(await site.on(host, "grep -rlsE 'redfish pass|p4ss=x' /etc /var/lib/hpcha || echo none")).toBe('none');
  // The revisions are compressed, so grep cannot see into them.
  expect(await site.on('server1', 'stat -c %U:%a /etc/hpcha/revisions')).toBe('root:700');
  await site.on('node001', 'test ! -e /etc/hpcha/revisions');
});

it('has a Redfish mock that redfishtool can read and switch', async () => {
  let isOn = true;
  const mock = await redfishMock({isOn: () => isOn, set: (on) => (isOn = on)}, 'secret');
  onTestFinished(mock.close);
  const tool = async (words: string) =>
    (
      await execa(
        'redfishtool',
        `-r 127.0.0.1:${mock.port} -S Always -u admin -p secret Systems -F ${words}`.split(' '),
        {env: {NO_PROXY: '127.0.0.1'}},
      )
    ).stdout;
  expect(await tool('get -P PowerState')).toContain('"On"');
  await tool('reset ForceOff');
  expect(await tool('get -P PowerState')).toContain('"Off"');
});

it('refuses a node with jobs, and on request requeues its batch job and cancels one that cannot be requeued', async () => {
  await slurm('sbatch -J again -w node001 --mem 10 -o /dev/null --wrap "sleep 900"');
  await slurm('sbatch -J once -w node001 --mem 10 --no-requeue -o /dev/null --wrap "sleep 900"');
  const jobs = () => slurm('squeue -h -n again,once -S j -o "%j %T"');
  await expect.poll(jobs, soon).toBe('again RUNNING\nonce RUNNING');
  expect(await refusal('power off node001')).toEqual(['PowerJobsRunning']);
  await site.run('power off node001 --override PowerJobsRunning');
  expect(await states()).toMatchObject({node001: 'off'});
  expect(await jobs()).toBe('again PENDING');
  await site.run('power on node001');
  await slurm('scontrol update JobId=$(squeue -h -n again -o %i) StartTime=now');
  await expect.poll(jobs, soon).toBe('again RUNNING');
  await slurm('scancel -n again');
  await expect.poll(jobs, soon).toBe('');
});

it("keeps an operator's drain while the power of the node is cut and restored", async () => {
  await slurm('scontrol update NodeName=node001 State=DRAIN Reason="bad fan"');
  await site.run('power off node001 --force');
  await site.run('power on node001');
  await expect.poll(nodeState, soon).toBe('drained bad fan');
  await slurm('scontrol update NodeName=node001 State=RESUME');
});

it('powers a controller off only after it has entered maintenance', async () => {
  await site.calm();
  expect(await refusal('power off server3')).toEqual(['PowerControllerInService']);
  await site.run('maintenance on server3', 'server3');
  await site.run('power off server3', 'server3');
  expect(await states()).toMatchObject({server3: 'off'});
  await site.run('power on server3');
  await site.run('maintenance off server3', 'server3');
  await site.calm();
});

it('recovers Galera without an override only while the BMC confirms that the missing controller is off', async () => {
  await site.on(
    'server1',
    `mariadb -e 'CREATE OR REPLACE DATABASE shop; CREATE TABLE shop.sold (id INT PRIMARY KEY); INSERT shop.sold VALUES (7)'`,
  );
  await site.lab.poweroff(['server1', 'server2', 'server3']);
  for (const host of ['server1', 'server3']) await site.lab.poweron(host);
  bmcs.server2.setMains(false);
  onTestFinished(() => bmcs.server2.setMains(true));
  expect(await states()).toMatchObject({server2: 'unknown'});
  expect(await refusal('bootstrap-galera')).toContain('GaleraUnseen');
  bmcs.server2.setMains(true);
  const {exitCode, stdout, stderr} = await site.attempt('bootstrap-galera');
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stderr).toContain('powered off, according to its BMC');
  expect(await site.on('server3', `mariadb -Ne 'INSERT shop.sold VALUES (8); SELECT SUM(id) FROM shop.sold'`)).toBe(
    '15',
  );
  await site.run('power on server2');
  await site.calm();
});

it('takes the whole site down and up with one command each, and keeps the queue', async () => {
  await site.calm();
  await slurm('for n in $(seq 50); do sbatch -H -J kept -o /dev/null --wrap "echo $n"; done');
  await slurm('sbatch -J running -o /dev/null --wrap "sleep 900"');
  await expect.poll(() => slurm('squeue -h -n running -o %T'), soon).toBe('RUNNING');
  const queue = () => slurm('squeue -h -S i -o "%i %j" | grep -v hpcha-probe');
  const before = await queue();
  await site.run('stop --service slurm');
  expect(await refusal('power off --all')).toEqual(['PowerJobsWithoutSlurm']);
  await site.run('start --phase 4');
  await site.run('power off --all --override PowerJobsRunning');
  expect((await site.lab.status()).filter(({power}) => power === 'on')).toEqual([]);
  await site.run('power on --all');
  expect(await queue()).toBe(before);
  expect(await slurm('sinfo -h -R')).toBe('');
  await site.calm();
  await slurm('scancel -n running; scontrol release jobname=kept');
  await expect.poll(queue, {...soon, timeout: 300_000}).toBe('');
  await expect.poll(() => slurm('sacct -nX --name kept -o state | grep -c COMPLETED'), soon).toBe('50');
});
