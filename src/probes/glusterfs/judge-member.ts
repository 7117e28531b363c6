// Judges one controller's Gluster daemons and mount. A hung or missing mount stops Slurm
// (docs/development/services.md#gluster-mount).

import type {GlusterFacts} from '../../base/core/facts/gluster.ts';
import type {Finding, FindingCode, FindingParams} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {mountFault} from '../../engine/cluster/gluster-mount.ts';
import type {JudgeInput} from '../judge-types.ts';

/** The write check runs every 10 s and may take 5 s. This threshold means that three checks were missed. */
const writeCheckWarningSeconds = 35;

type MountFinding = <Code extends FindingCode>(
  code: Code,
  level: Finding['level'],
  params: FindingParams<Code, 'path'>,
  raw: string,
) => Finding;

export function memberFindings(input: JudgeInput, host: HostName, facts: GlusterFacts): readonly Finding[] {
  return [
    ...daemonFindings(host, facts),
    ...selfHealFindings(input, host, facts),
    ...mountFindings(input, host, facts),
  ];
}

function daemonFindings(host: HostName, facts: GlusterFacts): readonly Finding[] {
  if (isRunning(facts.unit)) return [];
  const evidence = {command: 'systemctl show glusterd', raw: `${facts.unit.active} (${facts.unit.sub})`};
  const params = {state: facts.unit.active};
  return [
    {code: 'GlusterdDown', level: 'warning', where: host, service: 'glusterfs', params, evidence, remedy: 'start'},
  ];
}

/** Every host with a brick needs a self-heal daemon, or its replicas are not repaired. The process list shows it. */
function selfHealFindings(input: JudgeInput, host: HostName, facts: GlusterFacts): readonly Finding[] {
  const {volume_name, replica_count} = input.config.storage.gluster;
  if (facts.selfHealProcess || facts.brickProcesses.length === 0 || replica_count < 2) return [];
  const params = {volume: volume_name};
  return [{code: 'GlusterSelfHealDown', level: 'warning', where: host, service: 'glusterfs', params, remedy: 'start'}];
}

function mountFindings(input: JudgeInput, host: HostName, facts: GlusterFacts): readonly Finding[] {
  const path = input.config.storage.gluster.mount_point;
  const finding: MountFinding = (code, level, params, raw) => {
    const evidence = {command: 'grep /proc/mounts; stat -f', raw};
    return asFinding({
      code,
      level,
      where: host,
      service: 'glusterfs',
      params: {path, ...params},
      evidence,
      remedy: 'start',
    });
  };
  if (facts.mount === null)
    return [finding('GlusterMountMissing', slurmRunsOn(input, host) ? 'critical' : 'warning', {}, 'not mounted')];
  if (facts.mount.fstype !== 'fuse.glusterfs') {
    return [
      finding(
        'GlusterMountForeign',
        'critical',
        {fstype: facts.mount.fstype},
        `${facts.mount.source} ${facts.mount.fstype}`,
      ),
    ];
  }
  if (facts.mountAnswers === false)
    return [finding('GlusterMountHung', 'critical', {error: facts.mountError ?? ''}, String(facts.mountError ?? ''))];
  return [
    ...writeCheckFindings(facts, finding),
    ...(facts.mountInFstab
      ? singleVolfileServerFindings(input, facts, finding)
      : [finding('GlusterMountNotInFstab', 'info', {}, '')]),
  ];
}

/**
 * L17: mount.glusterfs fetches the volume file from one server, unless backup servers are listed (mount.glusterfs(8)).
 */
function singleVolfileServerFindings(
  {config}: JudgeInput,
  {fstabOptions = ''}: GlusterFacts,
  finding: MountFinding,
): readonly Finding[] {
  const alone = config.nodes.controllers.filter(({services}) => services.glusterfs).length < 2;
  if (alone || fstabOptions === '' || /(^|,)backup-?volfile-servers?=/.test(fstabOptions)) return [];
  return [finding('GlusterMountOneServer', 'info', {}, fstabOptions)];
}

function writeCheckFindings(facts: GlusterFacts, finding: MountFinding): readonly Finding[] {
  const age = facts.writeCheckAgeSeconds;
  if (age === null || age < writeCheckWarningSeconds) return [];
  const level = mountFault(facts)?.kind === 'refuses-writes' ? 'critical' : 'warning';
  return [finding('GlusterWriteCheckStale', level, {seconds: Math.round(age)}, `last success ${age} s ago`)];
}

/** Whether slurmctld is active or standby on the host. Without the mount it would run without its state. */
function slurmRunsOn({snapshot}: JudgeInput, host: HostName): boolean {
  const reading = readingOf(snapshot, 'slurm', host);
  return reading.kind === 'seen' && isRunning(reading.value.slurmctld);
}
