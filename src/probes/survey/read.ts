// Surveys a host before and between phases: what it is, what is installed, what data lies there that nobody may overwrite.

import {basename} from 'node:path';
import {userNames} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv, ReadCommand} from '../../core/argv.ts';
import type {GrafanaStatus, SurveyFacts} from '../../core/facts/host.ts';
import {editableFiles, underWayFolder, writtenFolder} from '../../core/written-files.ts';
import type {HostReader} from '../../transport/host.ts';
import {countCpus, parseMemory, parseOsRelease, parseTables} from '../host/read.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {type Answers, answersOf, defineCommand, linesByFile, mayLack, mustHave} from '../read-kit.ts';
import * as catalogue from './commands.ts';
import * as parse from './parse.ts';

export const surveyProbe: PerHostProbeDefinition<'survey'> = {
  per: 'host',
  id: 'survey',
  service: 'host',
  intervalMs: 0,
  timeoutMs: 10_000,
  read: async (reader, {config}, signal) => {
    const [site, results, slurmState] = await Promise.all([
      readSite(reader, config, signal),
      reader.readAll(catalogue.surveyLocalCommands(config), signal),
      reader.read(catalogue.surveySlurmStateCommand(config), signal),
    ]);
    const answers = answersOf(results);
    return {
      ...site,
      ...machineFacts(answers, reader),
      ...dataFacts(answers, reader, config),
      grafana: grafanaStatus(answers, reader, config),
      // From 24.11 on the file holds `name|id`.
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

function machineFacts(answers: Answers, reader: HostReader): MachineFacts {
  const text = (inspection: {readonly name: string}): string => mustHave(answers, inspection, reader.host).stdout;
  /** Of additions: what cannot be asked, or was not by an older version, makes no survey fail. */
  const may = (inspection: {readonly name: string}): string => {
    const answer = answers.get(inspection.name);
    return answer?.kind === 'output' ? answer.output.stdout : '';
  };
  const files = linesByFile(text(catalogue.surveyFilesCommand()));
  const {id, version, codename} = parseOsRelease(files.get('/etc/os-release') ?? []);
  const controllers = (files.get('/sys/fs/cgroup/cgroup.controllers')?.[0] ?? '').split(' ');
  // RHEL-like systems have no dpkg.
  const packages = parse.parsePackages(mayLack(answers, catalogue.surveyPackagesCommand(), reader.host)?.stdout ?? '');
  const ufw = packages['ufw'] !== undefined && may(catalogue.surveyUfwCommand).trim() !== '';
  const firewalld = may(catalogue.surveyFirewalldCommand).trim() === 'active';
  const tables = mayLack(answers, catalogue.surveyTablesCommand(), reader.host);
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
    offered: parse.parseOffered(may(catalogue.surveyOfferedCommand())),
    groupWritable: may(catalogue.surveyWritableCommand())
      .split('\n')
      .filter((line) => line !== ''),
    accounts: parse.parseAccounts(may(catalogue.surveyAccountsCommand()), may(catalogue.surveyGroupsCommand())),
    interfaces: parse.parseAddresses(
      text(catalogue.surveyAddressesCommand()),
      reader.host,
      parse.parseNetworkFiles(may(catalogue.surveyLinksCommand())),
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

function dataFacts(answers: Answers, reader: HostReader, config: ClusterConfig): DataFacts {
  const output = (inspection: {readonly name: string}) => mustHave(answers, inspection, reader.host);
  const gluster = output(catalogue.surveyVolumesCommand()).stdout;
  const brick = output(catalogue.surveyBrickCommand(config));
  const mark = mayLack(answers, catalogue.surveyBrickMarkCommand(config), reader.host);
  const redisFiles = output(catalogue.surveyRedisFilesCommand());
  parse.refuseDenied(redisFiles, reader.host);
  return {
    glusterVolumes: parse.parseVolumeFiles(gluster),
    glusterPeers: parse.parsePeerFiles(gluster),
    brick: parse.brickOf(brick, mark, config.storage.gluster.brick_path, reader.host),
    mungeKeyDigest: parse.digestOf(output(catalogue.surveyMungeKeyCommand()).stdout),
    slurmPrefixVersion: prefixVersion(answers, reader, config),
    redisData: redisFiles.stdout.trim() !== '',
    redisClusterEnabled: /cluster-enabled\s+["']?yes/.test(output(catalogue.surveyRedisConfigCommand()).stdout),
  };
}

/** Sources that cannot be asked make no survey fail: Grafana is an addition, and `unread` is told as what it is. */
function grafanaStatus(answers: Answers, reader: HostReader, config: ClusterConfig): GrafanaStatus | null {
  if (!catalogue.wantsGrafana(config)) return null;
  const policy = answers.get(catalogue.surveyGrafanaCommand().name);
  const dropIn = mustHave(answers, catalogue.surveyGrafanaDropInCommand(), reader.host).stdout;
  const enabled = mustHave(answers, catalogue.surveyGrafanaUnitCommand(), reader.host).stdout;
  return parse.grafanaOf(policy?.kind === 'output' ? policy.output.stdout : '', dropIn, enabled);
}

function prefixVersion(answers: Answers, reader: HostReader, config: ClusterConfig): string | null {
  if (config.slurm.prefix === undefined) return null;
  const output = mayLack(answers, catalogue.surveySlurmPrefixCommand(config.slurm.prefix), reader.host);
  return output === null ? null : (/slurm\S* (\S+)/.exec(output.stdout)?.[1] ?? null);
}

// What a site has on a machine by its own hand: lines in our files, users, GPUs. Part of the survey; needs root.

type SiteFacts = Pick<SurveyFacts, 'edited' | 'users' | 'gpuDevices' | 'underWay' | 'glusterOpVersion'>;

const glusterInfo = '/var/lib/glusterd/glusterd.info';

const passwords = '^[[:space:]]*[a-z_-]*(pass|password|_auth)[[:space:]]*=';

/** In no sudoers file: only who may change a machine needs it. */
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

/** Exit 2: the file is not there, or its copy is not. */
function addedLinesCommand(path: string): ReadCommand {
  return defineCommand('survey-added-lines', ['grep', '-avxFf', `${writtenFolder}/${basename(path)}`, path], {
    privileged: true,
    answers: [0, 1, 2],
  });
}

/** Rejects where a file cannot be read: a plan would overwrite what nobody has seen. */
async function readSite(reader: HostReader, config: ClusterConfig, signal: AbortSignal): Promise<SiteFacts> {
  const ask = async (name: string, ...argv: Argv): Promise<string> =>
    (await reader.read(defineCommand(`survey-${name}`, argv, {privileged: true, answers: [0, 1, 2]}), signal)).stdout;
  const files = editableFiles(config.slurm.prefix);
  const names = userNames(config);
  const there = (await reader.read(siteFilesCommand(config), signal)).stdout.split('\n');
  const edited = await Promise.all(
    files
      .filter((path) => there.includes(path))
      .map(async (path) => {
        const isCompared = there.includes(`${writtenFolder}/${basename(path)}`);
        const text = isCompared
          ? (await reader.read(addedLinesCommand(path), signal)).stdout
          : await ask('whole-file', 'grep', '-aviE', passwords, path);
        const lines = text.split('\n').filter((line) => !/^\s*(#|$|[\w-]*(pass|password|_auth)\s*=)/i.test(line));
        return lines.length === 0 ? [] : [{path, isCompared, text: lines.join('\n')}];
      }),
  );
  const devices = (pattern: RegExp) =>
    there.filter((path) => pattern.test(path)).sort((a, b) => a.length - b.length || a.localeCompare(b));
  const nvidia = devices(/^\/dev\/nvidia\d+$/);
  const passwd = names.length === 0 ? '' : await ask('users', 'getent', 'passwd', ...names);
  return {
    edited: edited.flat(),
    underWay: there.filter((path) => path.startsWith(`${underWayFolder}/`)).map((path) => basename(path)),
    ...(there.includes(glusterInfo) && {
      glusterOpVersion: (await ask('op-version', 'grep', '^operating-version=', glusterInfo)).replaceAll(/\D/g, ''),
    }),
    gpuDevices: nvidia.length > 0 || !there.includes('/dev/kfd') ? nvidia : devices(/^\/dev\/dri\/renderD\d+$/),
    users: Object.fromEntries(
      [...passwd.matchAll(/^([^:\n]+):[^:]*:(\d+:\d+):/gm)].map(([, name, numbers]) => [name, numbers]),
    ),
  };
}
