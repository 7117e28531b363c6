// Runs programs/doctor/inspect.sh on the hosts that the survey has reached.

import {shellProgram} from '../../actions/command-operations.ts';
import {surveyOf} from '../../actions/platform.ts';
import {mapConcurrently} from '../../base/core/concurrency.ts';
import {isHpchaError} from '../../base/core/error.ts';
import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {Transport} from '../../engine/transport/host.ts';
import {defineCommand} from '../../probes/read-kit.ts';
import {type Inspection, parseInspection} from './inspection.ts';

type Host = {readonly hostname: HostName; readonly ip_address: string};

const comparedPackages = ['libc6', 'slurmd', 'slurm-smd-slurmd', 'munge', 'glusterfs-client'];

export type InspectedHost = Inspection & {
  readonly host: HostName;
  readonly survey: SurveyFacts;
  /** How far the host's clock is ahead of the local one, and the largest possible error of that measurement. */
  readonly clock: {readonly offsetMs: number; readonly errorMs: number};
};

export type Examination = {
  readonly config: ClusterConfig;
  readonly snapshot: Snapshot;
  readonly hosts: readonly InspectedHost[];
  /** A finding for each host on which the inspection failed. */
  readonly failures: readonly Finding[];
};

export async function inspectHosts(
  wanted: readonly Host[],
  {config, snapshot}: Pick<Examination, 'config' | 'snapshot'>,
  transport: Pick<Transport, 'connection'>,
  signal: AbortSignal,
): Promise<Examination> {
  const failures: Finding[] = [];
  const hosts = await mapConcurrently(wanted, async (each): Promise<readonly InspectedHost[]> => {
    const host = each.hostname;
    const survey = surveyOf(snapshot, host);
    if (survey === undefined) return [];
    const {reader} = transport.connection(host);
    try {
      const {clockOffsetMs, rttMs} = await reader.ping(signal);
      const {stdout} = await reader.read(inspectCommand(each, config), signal);
      return [{...parseInspection(stdout), host, survey, clock: {offsetMs: clockOffsetMs, errorMs: rttMs / 2}}];
    } catch (error) {
      if (!isHpchaError(error) || error.code === 'cancelled' || error.code === 'bug') throw error;
      failures.push({
        code: 'DoctorHostUnread',
        level: 'unknown',
        where: host,
        service: 'host',
        params: {why: error.what},
      });
      return [];
    }
  });
  return {config, snapshot, hosts: hosts.flat(), failures};
}

/** This is not in the sudoers catalogue, because only accounts that may change a host need it. */
function inspectCommand({hostname, ip_address}: Host, config: ClusterConfig): ReadCommand {
  const isController = controllerNamed(config, hostname) !== undefined;
  const argv = shellProgram(
    'doctor/inspect',
    isController ? config.storage.gluster.brick_path : '',
    ip_address,
    isController ? config.network.vip : '',
    [...comparedPackages, ...(config.packages?.nodes ?? [])].join(' '),
    ...config.nodes.controllers.map((each) => `${each.hostname}=${each.ip_address}`),
  );
  return defineCommand('doctor-inspect', argv, {privileged: true, timeoutMs: 45_000});
}
