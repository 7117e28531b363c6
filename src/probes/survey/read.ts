// Surveys a host before and between phases: what it is, what is installed, what data lies there that nobody may overwrite.

import type {ClusterConfig} from '../../config/schema.ts';
import type {GrafanaStanding, SurveyFacts} from '../../core/facts.ts';
import type {HostReader} from '../../transport/host.ts';
import {countCpus, parseMemory, parseOsRelease, parseTables} from '../host/read.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {type Answers, answersOf, linesByFile, mayLack, mustHave} from '../read-kit.ts';
import * as catalogue from './commands.ts';
import * as parse from './parse.ts';
import {readSite} from './site.ts';

export const surveyProbe: PerHostProbeDefinition<'survey'> = {
  per: 'host',
  id: 'survey',
  service: 'host',
  intervalMs: 0,
  timeoutMs: 10_000,
  read: async (reader, {config}, signal) => {
    const [site, results, slurmState] = await Promise.all([
      readSite(reader, config, signal),
      reader.lookAll(catalogue.surveyLocalLooks(config), signal),
      reader.look(catalogue.surveySlurmStateLook(config), signal),
    ]);
    const answers = answersOf(results);
    return {
      ...site,
      ...machineFacts(answers, reader),
      ...dataFacts(answers, reader, config),
      grafana: grafanaStanding(answers, reader, config),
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
  const text = (look: {readonly name: string}): string => mustHave(answers, look, reader.host).stdout;
  /** Of additions: what cannot be asked, or was not by an older version, makes no survey fail. */
  const may = (look: {readonly name: string}): string => {
    const answer = answers.get(look.name);
    return answer?.kind === 'output' ? answer.output.stdout : '';
  };
  const files = linesByFile(text(catalogue.surveyFilesLook()));
  const {id, version, codename} = parseOsRelease(files.get('/etc/os-release') ?? []);
  const controllers = (files.get('/sys/fs/cgroup/cgroup.controllers')?.[0] ?? '').split(' ');
  // RHEL-like systems have no dpkg.
  const packages = parse.parsePackages(mayLack(answers, catalogue.surveyPackagesLook(), reader.host)?.stdout ?? '');
  const ufw = packages['ufw'] !== undefined && may(catalogue.surveyUfwLook).trim() !== '';
  const firewalld = may(catalogue.surveyFirewalldLook).trim() === 'active';
  const tables = mayLack(answers, catalogue.surveyTablesLook(), reader.host);
  return {
    hostname: files.get('/proc/sys/kernel/hostname')?.[0] ?? null,
    os: {id, version, codename},
    architecture: text(catalogue.surveyMachineLook()).trim(),
    cpus: countCpus(files.get('/sys/devices/system/cpu/online')?.[0] ?? ''),
    memoryBytes: parseMemory(files.get('/proc/meminfo') ?? [], reader.host).totalBytes,
    rootDiskBytes: Number(text(catalogue.surveyDiskLook()).trim().split(/\s+/).at(-1)) || 0,
    virtualisation: text(catalogue.surveyVirtualisationLook()).trim(),
    packages,
    ...(ufw ? {firewall: 'ufw'} : firewalld ? {firewall: 'firewalld'} : {}),
    offered: parse.parseOffered(may(catalogue.surveyOfferedLook())),
    groupWritable: may(catalogue.surveyWritableLook())
      .split('\n')
      .filter((line) => line !== ''),
    accounts: parse.parseAccounts(may(catalogue.surveyAccountsLook()), may(catalogue.surveyGroupsLook())),
    interfaces: parse.parseAddresses(
      text(catalogue.surveyAddressesLook()),
      reader.host,
      parse.parseNetworkFiles(may(catalogue.surveyLinksLook())),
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
  const output = (look: {readonly name: string}) => mustHave(answers, look, reader.host);
  const gluster = output(catalogue.surveyVolumesLook()).stdout;
  const brick = output(catalogue.surveyBrickLook(config));
  const mark = mayLack(answers, catalogue.surveyBrickMarkLook(config), reader.host);
  const redisFiles = output(catalogue.surveyRedisFilesLook());
  parse.refuseDenied(redisFiles, reader.host);
  return {
    glusterVolumes: parse.parseVolumeFiles(gluster),
    glusterPeers: parse.parsePeerFiles(gluster),
    brick: parse.brickOf(brick, mark, config.storage.gluster.brick_path, reader.host),
    mungeKeyDigest: parse.digestOf(output(catalogue.surveyMungeKeyLook()).stdout),
    slurmPrefixVersion: prefixVersion(answers, reader, config),
    redisData: redisFiles.stdout.trim() !== '',
    redisClusterEnabled: /cluster-enabled\s+["']?yes/.test(output(catalogue.surveyRedisConfigLook()).stdout),
  };
}

/** Sources that cannot be asked make no survey fail: Grafana is an addition, and `unread` is told as what it is. */
function grafanaStanding(answers: Answers, reader: HostReader, config: ClusterConfig): GrafanaStanding | null {
  if (!catalogue.wantsGrafana(config)) return null;
  const policy = answers.get(catalogue.surveyGrafanaLook().name);
  const dropIn = mustHave(answers, catalogue.surveyGrafanaDropInLook(), reader.host).stdout;
  const enabled = mustHave(answers, catalogue.surveyGrafanaUnitLook(), reader.host).stdout;
  return parse.grafanaOf(policy?.kind === 'output' ? policy.output.stdout : '', dropIn, enabled);
}

function prefixVersion(answers: Answers, reader: HostReader, config: ClusterConfig): string | null {
  if (config.slurm.prefix === undefined) return null;
  const output = mayLack(answers, catalogue.surveySlurmPrefixLook(config.slurm.prefix), reader.host);
  return output === null ? null : (/slurm\S* (\S+)/.exec(output.stdout)?.[1] ?? null);
}
