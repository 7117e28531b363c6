// Surveys a host before and between phases: its system, its packages, and existing data that must not be overwritten.

import type {GrafanaStatus, SurveyFacts} from '../../base/core/facts/survey.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {parseTables} from '../host/parse.ts';
import {countCpus, parseMemory, parseOsRelease} from '../host/parse-system-files.ts';
import {completeStdout} from '../option-files.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import type {ResultsByName} from '../read-kit.ts';
import {linesByFile, outputIfInstalled, requiredOutput, resultsByName} from '../read-kit.ts';
import * as catalogue from './commands.ts';
import * as parse from './parse.ts';
import {readSite} from './read-site.ts';

export const surveyProbe: PerHostProbeDefinition<'survey'> = {
  per: 'host',
  id: 'survey',
  service: 'host',
  intervalMs: 0,
  timeoutMs: 10_000,
  read: async (reader, {config}, signal) => {
    const [site, rawResults, slurmState] = await Promise.all([
      readSite(reader, config, signal),
      reader.readAll(catalogue.surveyLocalCommands(config), signal),
      reader.read(catalogue.surveySlurmStateCommand(config), signal),
    ]);
    const results = resultsByName(rawResults);
    return {
      ...site,
      ...machineFacts(results, reader),
      ...dataFacts(results, reader, config),
      grafana: grafanaStatus(results, reader, config),
      // Since Slurm 24.11 the file contains `name|id`.
      slurmClusterName: [...linesByFile(slurmState.stdout).values()][0]?.[0]?.split('|')[0]?.trim() ?? null,
    };
  },
};

type MachineFacts = Pick<
  SurveyFacts,
  | 'hostname'
  | 'os'
  | 'architecture'
  | 'cpus'
  | 'memoryBytes'
  | 'rootDiskBytes'
  | 'virtualisation'
  | 'packages'
  | 'offered'
  | 'groupWritable'
  | 'accounts'
  | 'interfaces'
  | 'cgroupControllersDelegated'
  | 'firewallForeignTables'
  | 'firewall'
>;

function machineFacts(results: ResultsByName, reader: HostReader): MachineFacts {
  const text = (command: {readonly name: string}): string => requiredOutput(results, command, reader.host).stdout;
  /** For optional commands. One that failed, or that an older version did not record, does not fail the survey. */
  const optionalText = (command: {readonly name: string}): string => {
    const result = results.get(command.name);
    return result?.kind === 'output' ? result.output.stdout : '';
  };
  const files = linesByFile(text(catalogue.surveyFilesCommand()));
  const {id, version, codename} = parseOsRelease(files.get('/etc/os-release') ?? []);
  const controllers = (files.get('/sys/fs/cgroup/cgroup.controllers')?.[0] ?? '').split(' ');
  // RHEL-like systems have no dpkg.
  const packages = parse.parsePackages(
    outputIfInstalled(results, catalogue.surveyPackagesCommand(), reader.host)?.stdout ?? '',
  );
  const ufw = packages['ufw'] !== undefined && optionalText(catalogue.surveyUfwCommand).trim() !== '';
  const firewalld = optionalText(catalogue.surveyFirewalldCommand).trim() === 'active';
  const tables = outputIfInstalled(results, catalogue.surveyTablesCommand(), reader.host);
  return {
    hostname: files.get('/proc/sys/kernel/hostname')?.[0] ?? null,
    os: {id, version, codename},
    architecture: text(catalogue.surveyMachineCommand()).trim(),
    cpus: countCpus(files.get('/sys/devices/system/cpu/online')?.[0] ?? ''),
    memoryBytes: parseMemory(files.get('/proc/meminfo') ?? [], reader.host).totalBytes,
    rootDiskBytes: Number(text(catalogue.surveyDiskCommand()).trim().split(/\s+/).at(-1)) || 0,
    virtualisation: text(catalogue.surveyVirtualisationCommand()).trim(),
    packages,
    ...(ufw ? {firewall: 'ufw'} : firewalld ? {firewall: 'firewalld'} : {}),
    offered: parse.parseOffered(optionalText(catalogue.surveyOfferedCommand())),
    groupWritable: optionalText(catalogue.surveyWritableCommand())
      .split('\n')
      .filter((line) => line !== ''),
    accounts: parse.parseAccounts(
      optionalText(catalogue.surveyAccountsCommand()),
      optionalText(catalogue.surveyGroupsCommand()),
    ),
    interfaces: parse.parseAddresses(
      text(catalogue.surveyAddressesCommand()),
      reader.host,
      parse.parseNetworkFiles(optionalText(catalogue.surveyLinksCommand())),
    ),
    cgroupControllersDelegated: ['cpu', 'memory', 'pids'].every((name) => controllers.includes(name)),
    firewallForeignTables: tables === null ? [] : parseTables(tables.stdout).filter((table) => !/ hpcha/.test(table)),
  };
}

type DataFacts = Pick<
  SurveyFacts,
  | 'glusterVolumes'
  | 'glusterPeers'
  | 'brick'
  | 'mungeKeyDigest'
  | 'slurmPrefixVersion'
  | 'redisData'
  | 'redisClusterEnabled'
  | 'replicationAddresses'
>;

function dataFacts(results: ResultsByName, reader: HostReader, config: ClusterConfig): DataFacts {
  const output = (command: {readonly name: string}) => requiredOutput(results, command, reader.host);
  const gluster = output(catalogue.surveyVolumesCommand()).stdout;
  const brick = output(catalogue.surveyBrickCommand(config));
  const mark = outputIfInstalled(results, catalogue.surveyBrickMarkCommand(config), reader.host);
  const redisFiles = output(catalogue.surveyRedisFilesCommand());
  parse.throwIfDenied(redisFiles, reader.host);
  // Older recordings lack this command.
  const replication = completeStdout(results.get(catalogue.surveyReplicationCommand.name)) ?? '';
  const replicationAddresses = [...new Set(replication.match(/\b\d+(\.\d+){3}\b/g))];
  return {
    glusterVolumes: parse.parseVolumeFiles(gluster),
    glusterPeers: parse.parsePeerFiles(gluster),
    brick: parse.classifyBrickPath(brick, mark, config.storage.gluster.brick_path, reader.host),
    mungeKeyDigest: parse.digestOf(output(catalogue.surveyMungeKeyCommand()).stdout),
    slurmPrefixVersion: prefixVersion(results, reader, config),
    ...(replicationAddresses.length > 0 && {replicationAddresses}),
    redisData: redisFiles.stdout.trim() !== '',
    redisClusterEnabled: /cluster-enabled\s+["']?yes/.test(output(catalogue.surveyRedisConfigCommand()).stdout),
  };
}

/** Grafana is optional, so unreadable package sources give the status `unread` instead of failing the survey. */
function grafanaStatus(results: ResultsByName, reader: HostReader, config: ClusterConfig): GrafanaStatus | null {
  if (!catalogue.wantsGrafana(config)) return null;
  const policy = results.get(catalogue.surveyGrafanaCommand().name);
  const dropIn = requiredOutput(results, catalogue.surveyGrafanaDropInCommand(), reader.host).stdout;
  const enabled = requiredOutput(results, catalogue.surveyGrafanaUnitCommand(), reader.host).stdout;
  return parse.parseGrafanaStatus(policy?.kind === 'output' ? policy.output.stdout : '', dropIn, enabled);
}

function prefixVersion(results: ResultsByName, reader: HostReader, config: ClusterConfig): string | null {
  if (config.slurm.prefix === undefined) return null;
  const output = outputIfInstalled(results, catalogue.surveySlurmPrefixCommand(config.slurm.prefix), reader.host);
  return output === null ? null : (/slurm\S* (\S+)/.exec(output.stdout)?.[1] ?? null);
}
