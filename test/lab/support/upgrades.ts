// What the tests of `upgrade` share: a cluster with accounts and jobs, and the packages of its next release.

import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {execa} from 'execa';
import {expect} from 'vitest';
import {debianArch, packageGroups} from '../../../src/base/core/distribution.ts';
import {debianSources, hostMirrors} from '../../../src/engine/bundle/apt-sources.ts';
import {collectPackages} from '../../../src/engine/bundle/collect.ts';
import type {OwnLab} from './own-lab.ts';

export const hosts = ['server1', 'server2', 'server3', 'node001'];

/** The accounts are then removed from the configuration, so that only the upgrade itself can preserve them. */
export async function deployWithAccounts(site: OwnLab) {
  if (!site.isNew) return;
  site.edit((file) =>
    file.set('slurm', {
      qos: {high: {Priority: 10, MaxWall: '1-0'}},
      accounts: {physics: {fairshare: 20, qos: ['high'], users: ['operator1']}},
    }),
  );
  await site.run('setup');
  site.edit((file) => file.delete('slurm'));
}

export const accountsOf = (site: OwnLab) =>
  site.on(
    'server1',
    'sacctmgr -nP show assoc format=account,user,fairshare,qos; sacctmgr -nP show qos format=name,priority,maxwall',
  );

const jobsOf = (site: OwnLab) =>
  site.on(
    'server1',
    'squeue -h -o %i,%T,%j | sed "/,hpcha-probe$/d; s/,[^,]*$//"; sacct -nXP -S 2020-01-01 --name=kept -o jobid,state',
  );

export const jobsAndAccountsOf = async (site: OwnLab) => [await jobsOf(site), await accountsOf(site)];

/** Leaves one held job and one completed job. */
export async function submitJobs(site: OwnLab) {
  await site.on('server1', 'sbatch -H --wrap true; srun -J kept true');
  await expect.poll(() => jobsOf(site), {timeout: 30_000}).toMatch(/PENDING\n(\d+\|COMPLETED\n?)+$/);
}

/** The cluster's daemons that still run an executable which a package has replaced. */
export async function outdatedDaemons(site: OwnLab) {
  const clusterProgram = /etcd|maria|garb|redis|valkey|slurm|gluster|keepalived|nginx|munge|chrony|prometheus|grafana/;
  const found = [];
  for (const host of hosts) {
    const executables = await site.on(host, 'readlink /proc/[0-9]*/exe | sort -u');
    for (const path of executables.split('\n'))
      if (path.endsWith('(deleted)') && clusterProgram.test(path)) found.push(`${host}: ${path}`);
  }
  return found;
}

/**
 * Lab hosts have no route to the outside, so the next release is copied to their data disks. The APT source names the
 * current release, because `upgrade` switches it.
 */
export async function offerRelease(site: OwnLab, from: string, to: string) {
  const folder = join(site.lab.paths.dir, to);
  const installed = `${folder}.status`;
  writeFileSync(installed, `${await site.on('server1', 'cat /var/lib/dpkg/status')}\n`);
  const sources = debianSources(await hostMirrors(), to);
  await collectPackages({
    folder,
    system: to,
    architecture: debianArch(process.arch),
    sources,
    groups: packageGroups,
    installed,
    upgrade: true,
  });
  for (const host of hosts) {
    const {dir} = site.lab.paths;
    const address = await site.on(host, 'echo $SSH_CONNECTION | cut -d" " -f3');
    await execa('scp', [
      '-rqF',
      'none',
      '-i',
      join(dir, 'id_ed25519'),
      '-o',
      `UserKnownHostsFile=${join(dir, 'known_hosts')}`,
      folder,
      `root@${address}:/data`,
    ]);
    await site.on(
      host,
      `rm -rf /data/${from}; apt-get clean; chmod -R a+rX /data/${to}; echo 'deb [trusted=yes] file:/data/${from} ./' >/etc/apt/sources.list`,
    );
  }
}
