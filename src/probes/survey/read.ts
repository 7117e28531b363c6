// Surveys a host before and between phases: its system, its packages, and existing data that must not be overwritten.

import {basename} from 'node:path';
import {userNames} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv, ReadCommand} from '../../core/argv.ts';
import type {GrafanaStatus, SurveyFacts} from '../../core/facts/host.ts';
import {editableFiles, underWayFolder, writtenFolder} from '../../core/written-files.ts';
import type {HostReader} from '../../transport/host.ts';
import {countCpus, parseMemory, parseOsRelease, parseTables} from '../host/read.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {
  defineCommand,
  linesByFile,
  outputIfInstalled,
  type ResultsByName,
  requiredOutput,
  resultsByName,
} from '../read-kit.ts';
import * as catalogue from './commands.ts';
import * as parse from './parse.ts';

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
>;

function dataFacts(results: ResultsByName, reader: HostReader, config: ClusterConfig): DataFacts {
  const output = (command: {readonly name: string}) => requiredOutput(results, command, reader.host);
  const gluster = output(catalogue.surveyVolumesCommand()).stdout;
  const brick = output(catalogue.surveyBrickCommand(config));
  const mark = outputIfInstalled(results, catalogue.surveyBrickMarkCommand(config), reader.host);
  const redisFiles = output(catalogue.surveyRedisFilesCommand());
  parse.throwIfDenied(redisFiles, reader.host);
  return {
    glusterVolumes: parse.parseVolumeFiles(gluster),
    glusterPeers: parse.parsePeerFiles(gluster),
    brick: parse.classifyBrickPath(brick, mark, config.storage.gluster.brick_path, reader.host),
    mungeKeyDigest: parse.digestOf(output(catalogue.surveyMungeKeyCommand()).stdout),
    slurmPrefixVersion: prefixVersion(results, reader, config),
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

type SiteFacts = Pick<SurveyFacts, 'edited' | 'users' | 'gpuDevices' | 'underWay' | 'glusterOpVersion'>;

const glusterInfo = '/var/lib/glusterd/glusterd.info';

const passwordLinePattern = '^[[:space:]]*[a-z_-]*(pass|password|_auth)[[:space:]]*=';

/** This is not in the sudoers catalogue, because only accounts that may change a host need it. */
export function siteFilesCommand({slurm}: ClusterConfig): ReadCommand {
  return defineCommand(
    'survey-site-files',
    [
      'find',
      ...editableFiles(slurm.prefix),
      writtenFolder,
      underWayFolder,
      glusterInfo,
      '/dev',
      '/dev/dri',
      '-maxdepth',
      '1',
    ],
    {privileged: true, answers: [0, 1, 2]},
  );
}

/** Exit code 2 means that the file, or our saved copy of it, does not exist. */
function addedLinesCommand(path: string): ReadCommand {
  return defineCommand('survey-added-lines', ['grep', '-avxFf', `${writtenFolder}/${basename(path)}`, path], {
    privileged: true,
    answers: [0, 1, 2],
  });
}

/** Rejects if a file cannot be read, because a plan would otherwise overwrite content that was never inspected. */
async function readSite(reader: HostReader, config: ClusterConfig, signal: AbortSignal): Promise<SiteFacts> {
  const runAsRoot = async (name: string, ...argv: Argv): Promise<string> =>
    (await reader.read(defineCommand(`survey-${name}`, argv, {privileged: true, answers: [0, 1, 2]}), signal)).stdout;
  const files = editableFiles(config.slurm.prefix);
  const names = userNames(config);
  const existingPaths = (await reader.read(siteFilesCommand(config), signal)).stdout.split('\n');
  const edited = await Promise.all(
    files
      .filter((path) => existingPaths.includes(path))
      .map(async (path) => {
        const isCompared = existingPaths.includes(`${writtenFolder}/${basename(path)}`);
        const text = isCompared
          ? (await reader.read(addedLinesCommand(path), signal)).stdout
          : await runAsRoot('whole-file', 'grep', '-aviE', passwordLinePattern, path);
        const lines = text.split('\n').filter((line) => !/^\s*(#|$|[\w-]*(pass|password|_auth)\s*=)/i.test(line));
        return lines.length === 0 ? [] : [{path, isCompared, text: lines.join('\n')}];
      }),
  );
  const devices = (pattern: RegExp) =>
    existingPaths.filter((path) => pattern.test(path)).sort((a, b) => a.length - b.length || a.localeCompare(b));
  const nvidia = devices(/^\/dev\/nvidia\d+$/);
  const passwd = names.length === 0 ? '' : await runAsRoot('users', 'getent', 'passwd', ...names);
  return {
    edited: edited.flat(),
    underWay: existingPaths.filter((path) => path.startsWith(`${underWayFolder}/`)).map((path) => basename(path)),
    ...(existingPaths.includes(glusterInfo) && {
      glusterOpVersion: (await runAsRoot('op-version', 'grep', '^operating-version=', glusterInfo)).replaceAll(
        /\D/g,
        '',
      ),
    }),
    gpuDevices: nvidia.length > 0 || !existingPaths.includes('/dev/kfd') ? nvidia : devices(/^\/dev\/dri\/renderD\d+$/),
    users: Object.fromEntries(
      [...passwd.matchAll(/^([^:\n]+):[^:]*:(\d+:\d+):/gm)].map(([, name, numbers]) => [name, numbers]),
    ),
  };
}
