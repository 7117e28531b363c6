// Surveys what decides the defaults that differ between hosts, or between new and existing clusters.

import {pamAdoptComment, vipHostKeyPath, vipSshRulesPath} from '../../base/core/deployed-choices.ts';
import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import {slurmConfigDirectory} from '../../base/core/written-files.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {SiteReader} from './site-reader.ts';

type Facts = Pick<SurveyFacts, 'deployedSlurm' | 'vipSsh' | 'cgroupV1Writable'>;

const keepalivedConf = '/etc/keepalived/keepalived.conf';

/** Slurm's cgroup v1 plugins need these controllers. A container often has them read-only. */
const cgroupV1Files = ['cpuacct', 'cpuset', 'devices', 'freezer', 'memory'].map(
  (controller) => `/sys/fs/cgroup/${controller}/tasks`,
);

export const deployedPaths: readonly string[] = [keepalivedConf, vipHostKeyPath, vipSshRulesPath, ...cgroupV1Files];

export async function readDeployed(site: SiteReader, config: ClusterConfig): Promise<Facts> {
  const sshPort = controllerNamed(config, site.host)?.ssh.port;
  const [deployedSlurm, vipSsh, cgroupV1Writable] = await Promise.all([
    readSlurmConf(site, `${slurmConfigDirectory(config.slurm.prefix)}/slurm.conf`),
    sshPort === undefined ? undefined : readVipSsh(site, sshPort),
    hasWritableCgroupV1(site),
  ]);
  return {deployedSlurm, ...(vipSsh && {vipSsh}), cgroupV1Writable};
}

async function readSlurmConf(site: SiteReader, path: string): Promise<NonNullable<Facts['deployedSlurm']> | null> {
  if (!site.has(path)) return null;
  const lines = await site.run('slurm-choices', 'grep', '-iF', '-e', '/cgroup', '-e', pamAdoptComment, path);
  const usesCgroups = /^[^#\n]*\/cgroup\b/im.test(lines);
  // Each slurmstepd listens on a socket that is named NODE_JOB.STEP.
  const sockets = usesCgroups ? '' : await site.run('step-sockets', 'ss', '-Hlx');
  const runsUnconfinedJobs = /\/[^\s/]+_\d+\.\d+(\.\d+)?\s/.test(sockets);
  return {usesCgroups, adoptsSessions: lines.includes(pamAdoptComment), runsUnconfinedJobs};
}

async function readVipSsh(site: SiteReader, sshPort: number): Promise<NonNullable<Facts['vipSsh']>> {
  if (site.has(vipHostKeyPath)) {
    const rules = site.has(vipSshRulesPath) ? await site.run('vip-ssh-rules', 'cat', vipSshRulesPath) : '';
    return {kind: 'shared-key', port: Number(/ dport (\d+) /.exec(rules)?.[1] ?? sshPort)};
  }
  if (site.has(keepalivedConf)) return {kind: 'own-key'};
  const listeners = await site.run('ssh-listeners', 'ss', '-Hltn', `sport = :${sshPort}`);
  return {kind: 'undeployed', port: / (0\.0\.0\.0|\*):\d+ /.test(listeners) ? sshPort : null};
}

async function hasWritableCgroupV1(site: SiteReader): Promise<boolean> {
  if (!cgroupV1Files.every((path) => site.has(path))) return false;
  const writable = (await site.run('cgroup-v1', 'find', ...cgroupV1Files, '-writable')).split('\n');
  return cgroupV1Files.every((path) => writable.includes(path));
}
