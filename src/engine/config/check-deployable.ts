// Checks that the cluster can run jobs as the file describes it. Only `config check` fails for these mistakes, and
// `setup` and `start` warn, because a deployed cluster that has one must stay observable and operable.

import {stat} from 'node:fs/promises';
import {addressAfter, networkOf} from '../../base/core/ipv4.ts';
import {sameKey, slurmGlobals} from '../../base/core/slurm-conf.ts';
import {keepsCpuCount, topologyOf} from '../../base/core/slurm-topology.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {t} from '../../base/text/phrases.ts';
import {allHosts, isController, slurmNodes} from './hosts.ts';
import type {KeyPath, Locations, Report} from './message.ts';
import {nearestWord} from './nearest.ts';
import {addressesByRole, addressKeys} from './networks.ts';
import type {ClusterConfig} from './schema.ts';
import {localFiles, readSiteFiles} from './site-files.ts';
import {disablesBackupScheduling, memorySettings, selectsWholeNodes, timeSettings} from './slurm-options.ts';
import {slurmTime} from './spellings.ts';

export function checkDeployable(config: ClusterConfig, locations: Locations, report: Report): void {
  checkCpus(config, locations, report);
  checkSubnetEnds(config, locations, report);
  for (const setting of slurmSettings(config)) checkSlurmSetting(setting, config, report);
  checkPartitionQos(config, report);
}

function checkCpus(config: ClusterConfig, locations: Locations, report: Report): void {
  const reported = new Set<string>();
  for (const node of slurmNodes(config)) {
    const topology = topologyOf(node);
    if (keepsCpuCount(topology)) continue;
    // The nodes of a range share their entry.
    const path = [...locations.compute(node.hostname), 'cpus'];
    if (reported.has(path.join())) continue;
    reported.add(path.join());
    const {cpus, sockets, cores, threads} = topology;
    const what = t(
      'Slurm would use {product} CPUs instead of {cpus}: sockets x cores x threads is {sockets} x {cores} x {threads}',
      {
        product: sockets * cores * threads,
        cpus,
        sockets,
        cores,
        threads,
      },
    );
    report('error', path, what, t('copy the numbers that slurmd -C prints on the node'));
  }
}

/** The file gives the size of a subnet only where it has a VIP. A range that leaves one passes its broadcast address. */
function checkSubnetEnds(config: ClusterConfig, locations: Locations, report: Report): void {
  const {vip, vip_prefix, additional_vips = []} = config.network;
  const subnets = [{address: vip, prefix: vip_prefix}, ...additional_vips].filter(({prefix}) => prefix < 31);
  const subnetByEnd = new Map(
    subnets.flatMap(({address, prefix}) => {
      const first = networkOf(address, prefix);
      return [first, addressAfter(first, 2 ** (32 - prefix) - 1)].map((end) => [end, `${first}/${prefix}`] as const);
    }),
  );
  for (const entry of allHosts(config))
    for (const {network, address} of addressesByRole(entry)) {
      const subnet = subnetByEnd.get(address);
      if (subnet === undefined) continue;
      const host = entry.hostname;
      report(
        'error',
        [...(isController(config, entry) ? locations.controller : locations.compute)(host), addressKeys[network]],
        t('{host} would get {address}, the network or broadcast address of {subnet}', {host, address, subnet}),
        t('change the address or split the range; if the subnet is larger, correct the prefix of its VIP'),
      );
    }
}

type Setting = {readonly path: KeyPath; readonly key: string; readonly value: string};

function slurmSettings({slurm}: ClusterConfig): readonly Setting[] {
  const options = (section: KeyPath, given: object = {}): readonly Setting[] =>
    Object.entries(given).map(([key, value]) => ({path: [...section, 'options', key], key, value: String(value)}));
  return [
    ...options(['slurm'], slurm.options),
    ...slurm.partitions.flatMap((partition, index) => options(['slurm', 'partitions', index], partition.options)),
    ...(slurm.lines ?? []).flatMap((line, index) =>
      slurmGlobals(line).map(([key, value]) => ({path: ['slurm', 'lines', index], key, value})),
    ),
  ].filter(({value}) => value !== '');
}

function checkSlurmSetting({path, key, value}: Setting, config: ClusterConfig, report: Report): void {
  const unreadable = (example: string): void =>
    report('error', path, t('Slurm cannot read {value}; write it like {example}', {value: `"${value}"`, example}));
  if (timeSettings.test(key) && slurmTime(value) !== value) unreadable('7-00:00:00, 24h');
  if (memorySettings.test(key) && !/^(\d+k?|unlimited|infinite)$/i.test(value)) unreadable('4096, 4G');
  if (disablesBackupScheduling(value))
    report('error', path, t('no_backup_scheduling would keep a standby slurmctld from starting jobs after a failover'));
  if (sameKey(key, 'SelectTypeParameters') && selectsWholeNodes(config.slurm) && /\bCR_(Core|CPU|Socket)/i.test(value))
    report(
      'error',
      path,
      t('select/linear allocates whole nodes, so slurmctld rejects {value}', {value}),
      t('use CR_Memory, or remove this setting'),
    );
}

/** It is a warning, because the QOS may have been created with sacctmgr. */
function checkPartitionQos({slurm}: ClusterConfig, report: Report): void {
  const known = ['normal', ...Object.keys(slurm.qos ?? {})];
  for (const [index, {qos, options = {}}] of slurm.partitions.entries()) {
    const lists = Object.entries(options).filter(([key]) => /^(Allow|Deny)?Qos$/i.test(key));
    const names = [qos ?? '', ...lists.flatMap(([, list]) => String(list).split(','))];
    for (const name of names.filter((each) => !['', 'ALL', ...known].some((other) => sameKey(other, each)))) {
      const near = nearestWord(name, known);
      const hint =
        near === undefined
          ? t('add it to slurm.qos, unless it already exists in the accounting')
          : t('did you mean {word}?', {word: near});
      report('warning', ['slurm', 'partitions', index], t('the QOS {name} is not defined in slurm.qos', {name}), hint);
    }
  }
}

/** `config` has absolute local paths. */
export async function checkLocalFiles(config: ClusterConfig, report: Report): Promise<void> {
  const reportFile = (key: KeyPath, path: string, why: string): void =>
    report(
      'error',
      key,
      t('cannot read {path}: {why}', {path, why}),
      t('a relative path starts in the directory of the configuration file'),
    );
  const contents = await readSiteFiles(config);
  for (const {key, path} of localFiles(config)) {
    const content = contents[path];
    if (content !== undefined && 'unreadable' in content) reportFile(key, path, content.unreadable);
  }
  for (const [index, {source, optional}] of (config.files ?? []).entries())
    if (optional !== true)
      await stat(source).catch((error: unknown) =>
        reportFile(['files', index, 'source'], source, systemCode(error) ?? String(error)),
      );
}
