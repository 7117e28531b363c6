// A cluster with a management, a storage and a public network and two VIPs. Each network of one controller is cut in turn.

import {readFileSync, rmSync, writeFileSync} from 'node:fs';
import {execa} from 'execa';
import {afterAll, beforeAll, describe, expect, it, onTestFinished, vi} from 'vitest';
import {parse} from 'yaml';
import {switchNamespace} from '../../src/lab/naming.ts';
import {cli, statusOf} from '../lab/support/cli.ts';
import {type OwnLab, ownLab, startLoad} from '../lab/support/own-lab.ts';
import {controllers} from '../lab/support/slurm-lease.ts';

const networks = {
  management: {prefix: '10.77.', port: '', bridge: 'bridge0'},
  storage: {prefix: '10.78.', port: '-2', bridge: 'bridge1'},
  public: {prefix: '10.79.', port: '-3', bridge: 'bridge2'},
};
const soon = {timeout: 90_000, interval: 1000};

let site: OwnLab;

const address = (network, octet) => `${site.net.replace('10.77.', networks[network].prefix)}.${octet}`;
const vips = () => [address('management', 100), address('public', 100)];
/** Slurm does not save a cancellation immediately, so a test job may return after a failover. */
const jobs = () => site.on('node001', "squeue -h -S i -o '%i %j %T' | grep -v -e wrap -e hpcha-probe");

/** Runs a command on a host without using the network. */
async function inside(host, ...argv) {
  const index = Number(site.net.split('.')[2]);
  const space = host === 'switch' ? switchNamespace(index) : `hl${index}-${host}`;
  return (await execa('ip', ['-n', space, ...argv])).stdout;
}

async function holdersOf(vip) {
  const found = await Promise.all(controllers.map((host) => inside(host, '-o', 'address', 'show', 'to', vip)));
  return controllers.filter((_, index) => found[index] !== '');
}

/** Waits until one controller holds both VIPs, and the portal responds on each with a certificate for it. */
function servingOwner(except = '') {
  return vi.waitFor(async () => {
    const [first, second] = await Promise.all(vips().map(holdersOf));
    expect(first).toHaveLength(1);
    expect(second).toEqual(first);
    expect(first[0]).not.toBe(except);
    for (const vip of vips()) {
      const ca = `r.urlopen("http://${vip}/hpcha-ca.crt", timeout=3).read().decode()`;
      const page = `r.urlopen("https://${vip}/", timeout=3, context=ssl.create_default_context(cadata=${ca}))`;
      expect(await site.on('node001', `python3 -c 'import ssl, urllib.request as r; print(${page}.status)'`)).toBe(
        '200',
      );
    }
    return first[0];
  }, soon);
}

function moveVips(owner) {
  const target = controllers.find((host) => host !== owner);
  return site.run(`failover-vip --to ${target}`, target);
}

const findings = async () => (await statusOf(site.config)).status.findings;

beforeAll(async () => {
  site = await ownLab('networks', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  if (!site.isNew) return;
  site.edit((file) => {
    for (const index of [0, 1, 2]) {
      file.setIn(['nodes', 'controllers', index, 'storage_address'], address('storage', 101 + index));
      file.setIn(['nodes', 'controllers', index, 'public_address'], address('public', 101 + index));
    }
    // node002 stays outside the storage network.
    file.setIn(['nodes', 'compute_nodes', 0, 'storage_address'], address('storage', 201));
    file.setIn(['network', 'additional_vips'], [{address: address('public', 100)}]);
  });
  await site.run('setup');
  const submit = 'sbatch -Q -o /dev/null -D /tmp --mem 10';
  await site.on(
    'node001',
    `${submit} -J running --wrap 'sleep 9000'; seq 20 | xargs -I {} ${submit} -H -J held{} --wrap true`,
  );
});
afterAll(() => site.end());

it('deploys, and serves the portal on both VIPs from one controller', async () => {
  await site.calm();
  expect(controllers).toContain(await servingOwner());
});

it('replicates in the storage network only', async () => {
  for (const host of controllers) {
    const rows = (await site.on(host, 'ss -Htnp state established')).split('\n').map((row) => row.split(/\s+/));
    for (const program of [/"(mariadbd)"/, /"redis-server"/, /"redis-sentinel"/, /"glusterd"/, /"glusterfsd?"/]) {
      const peers = rows
        .filter((row) => program.test(row[4] ?? ''))
        .map((row) => /10\.\d+\.\d+\.10[1-3](?!\d)/.exec(row[3])?.[0])
        .filter(Boolean);
      expect(new Set(peers.map((peer) => peer.slice(0, 6))), `${host} ${program}`).toEqual(new Set(['10.78.']));
    }
  }
});

it('mounts the volume through the storage network only on the node that is in it', async () => {
  const bricks = (node) =>
    site.on(node, `ss -Htnp state established | awk '/"glusterfs"/ {print substr($4, 1, 5)}' | sort -u`);
  expect([await bricks('node001'), await bricks('node002')]).toEqual(['10.78', '10.77']);
  await site.on('node001', 'echo shared >/mnt/glusterfs/seen');
  expect(await site.on('node002', 'cat /mnt/glusterfs/seen')).toBe('shared');
});

it('keeps the service ports closed in the public network', async () => {
  const connects = async (network) =>
    (await site.lab.ssh('node001', `timeout 2 bash -c ': </dev/tcp/${address(network, 101)}/24007'`)).exitCode === 0;
  expect([await connects('storage'), await connects('public')]).toEqual([true, false]);
});

// A failed switch or a wrong VLAN leaves the link up.
describe.each(['loses its link', 'is silently disconnected'])('if the VIP owner %s', (fault) => {
  const setPort = (host, network, isCut) => {
    const {port, bridge} = networks[network];
    const [cut, restore] = fault === 'loses its link' ? [['down'], ['up']] : [['nomaster'], ['master', bridge]];
    return inside('switch', 'link', 'set', `${host}${port}`, ...(isCut ? cut : restore));
  };

  it.each(Object.keys(networks))('in the %s network, status names that and nothing is lost', async (network) => {
    const owner = await servingOwner();
    const others = controllers.filter((host) => host !== owner);
    const before = await jobs();
    const load = await startLoad(site, controllers);
    await load.serves();
    onTestFinished(() => setPort(owner, network, false));
    await setPort(owner, network, true);
    const cutAt = Date.now();
    const seconds = () => `${Math.round((Date.now() - cutAt) / 1000)} s`;
    await vi.waitFor(async () => {
      const named = (await findings()).filter(({code}) => /^Network|^ControllerLost|^ManagementPathLost/.test(code));
      expect(named).toMatchObject([{code: 'NetworkLinkLost', where: owner, what: expect.stringContaining(network)}]);
    }, soon);
    const diagnosed = seconds();
    // Only a ping can detect this fault, and a site may filter pings, so the VIPs wait for an operator.
    if (network === 'public' && fault !== 'loses its link') await moveVips(owner);
    await servingOwner(owner);
    const served = seconds();
    await load.serves();
    await vi.waitFor(() => site.on('node001', 'id=$(sbatch --parsable -H -D /tmp --wrap true) && scancel $id'), soon);
    const codes = (await findings()).filter(({level}) => level !== 'info').map(({code, where}) => `${code}@${where}`);
    process.stdout.write(`${network}, ${fault}: diagnosed after ${diagnosed}, served after ${served}: ${codes}\n`);
    await setPort(owner, network, false);
    await site.calm();
    await load.end(others[0], network === 'storage' ? {host: owner, at: cutAt} : undefined);
    expect(await jobs()).toBe(before);
  });
});

it('reports a deleted additional VIP, and failover-vip restores it', async () => {
  const owner = await servingOwner();
  await site.on(owner, `ip address del ${vips()[1]}/24 dev eth2`);
  const missing = expect.objectContaining({code: 'AdditionalVipMissing', where: owner});
  await expect.poll(findings, soon).toContainEqual(missing);
  await moveVips(owner);
  await servingOwner(owner);
});

it('discovers the storage addresses and both VIPs', async () => {
  const file = `${site.lab.paths.dir}/found.yaml`;
  await site.calm();
  const {identity_file, known_hosts} = parse(readFileSync(site.config, 'utf8')).ssh;
  const login = [`root@${site.net}.101`, '--identity', identity_file, '--known-hosts', known_hosts];
  const found = await cli(['discover', ...login, '--output', file, '--force']);
  expect(found.exitCode, found.stdout + found.stderr).toBe(0);
  const {nodes, network} = parse(readFileSync(file, 'utf8'));
  expect(nodes.controllers.map(({ip_address, storage_address}) => [ip_address, storage_address])).toEqual(
    [101, 102, 103].map((octet) => [address('management', octet), address('storage', octet)]),
  );
  expect(network).toMatchObject({vip: vips()[0], additional_vips: [{address: vips()[1], interface: 'eth2'}]});
  expect((await statusOf(file)).status.findings.filter(({level}) => level === 'critical')).toEqual([]);
});

it('refuses to move the replication back to the management network', async () => {
  const flat = `${site.lab.paths.dir}/flat.yaml`;
  writeFileSync(flat, readFileSync(site.config, 'utf8').replaceAll(/^ *storage_address.*\n/gm, ''), {mode: 0o600});
  const {exitCode, stderr} = await cli(['setup', '--dry-run', '--config', flat]);
  expect([exitCode, stderr]).toEqual([77, expect.stringContaining('cannot move its replication')]);
});

it('removes and adds a VIP on the running cluster without a failover', async () => {
  const owner = await servingOwner();
  site.edit((file) => file.deleteIn(['network', 'additional_vips']));
  await site.run('start --phase 5');
  expect(await Promise.all(vips().map(holdersOf))).toEqual([[owner], []]);
  site.edit((file) => file.setIn(['network', 'additional_vips'], [{address: vips()[1]}]));
  await site.run('start --phase 5');
  expect(await servingOwner()).toBe(owner);
});

it('replaces a reinstalled controller through the storage network', async () => {
  await site.lab.poweroff('server3');
  rmSync(`${site.lab.paths.machines}/server3/disk.img`);
  await site.lab.poweron('server3');
  await vi.waitFor(() => site.run('node replace server3 --dry-run'), soon);
  await site.run('node replace server3');
  await site.calm();
  expect(await site.on('server3', 'cat /data/gluster/data_volume/brick/seen')).toBe('shared');
});
