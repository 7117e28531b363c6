// Builds slurm.conf from the configuration and from what the hosts support. Every host gets the same text.

import {pamAdoptComment} from '../../base/core/deployed-choices.ts';
import type {Content} from '../../base/core/secret.ts';
import {sameKey, slurmSetting} from '../../base/core/slurm-conf.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {topologyOf} from '../../base/core/slurm-topology.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {includedPath} from '../../base/core/written-files.ts';
import {
  accountingHosts,
  controllersWith,
  gresOf,
  hasGpus,
  hasSlurmLease,
  slurmClusterName,
  slurmNodes,
} from '../../engine/config/hosts.ts';
import type {ClusterConfig, SlurmNodeConfig} from '../../engine/config/schema.ts';
import {selectsWholeNodes} from '../../engine/config/slurm-options.ts';
import {nodeHealthOptions} from '../health/node-health.ts';
import {hostnames} from '../hostnames.ts';
import {allHostsSupport} from '../platform.ts';
import {renderPlain} from '../render.ts';
import {defaultMemoryPerCpu} from './default-memory.ts';
import {jobOptions, recordedLicenses} from './job-policy.ts';
import {adoptsSessions} from './pam-adopt-choice.ts';
import {slurmPaths, stateSaveLocation} from './paths.ts';
import {jobHosts, type Tracking} from './process-tracking.ts';
import {siteSlurmValue} from './site-text.ts';

const plugins = {
  cgroup: {proctrack: 'proctrack/cgroup', task: 'task/affinity,task/cgroup', gather: 'jobacct_gather/cgroup'},
  linuxproc: {proctrack: 'proctrack/linuxproc', task: 'task/none', gather: 'jobacct_gather/linux'},
} as const;

/** The settings that depend on what was read from the hosts and from the site's files. */
export function derivedOptions(snapshot: Snapshot, config: ClusterConfig): Options {
  // With the scripts in accounting, the portal can show a job's script and run it again long after it has finished.
  const storesScripts =
    controllersWith(config, 'web').length > 0 &&
    accountingHosts(config).length > 0 &&
    allHostsSupport(snapshot, jobHosts(snapshot, config), 'keepsJobScripts');
  return {
    AccountingStoreFlags: storesScripts ? 'job_script' : undefined,
    DefMemPerCPU: defaultMemoryPerCpu(snapshot, config),
    ...jobOptions(snapshot, config),
    // An ssh session is adopted into the step that this flag adds to every job.
    PrologFlags: adoptsSessions(snapshot, config) ? 'Contain' : undefined,
    MessageTimeout: messageTimeout(snapshot, config),
    ...rebootOptions(snapshot, config),
    ...nodeHealthOptions(snapshot, config),
  };
}

/**
 * A held reply can wait for two saves, so it gets twice Slurm's default. With more, a held launch could still arrive
 * after Slurm has requeued its job as missing.
 */
function messageTimeout(snapshot: Snapshot, config: ClusterConfig): number | undefined {
  const holdsReplies = hasSlurmLease(config) && config.slurm.wait_for_replication;
  return holdsReplies && siteSlurmValue(snapshot, config, 'MessageTimeout') === undefined ? 20 : undefined;
}

/** Slurm sets a node DOWN if its reboot outlasts ResumeTimeout, and a server needs more than the default of 60 s. */
function rebootOptions(snapshot: Snapshot, config: ClusterConfig): Options {
  const isUnset = (key: string): boolean => siteSlurmValue(snapshot, config, key) === undefined;
  if (!isUnset('RebootProgram')) return {};
  // The timeout also applies to a site's power saving, which must keep its timing.
  const mayRaiseTimeout = isUnset('ResumeTimeout') && isUnset('ResumeProgram');
  return {RebootProgram: '/sbin/reboot', ResumeTimeout: mayRaiseTimeout ? 900 : undefined};
}

export function slurmConf(config: ClusterConfig, tracking: Tracking, derived: Options = {}): Content {
  const {lines = [], include = [], options} = config.slurm;
  const rendered = renderPlain('slurm/slurm.conf', {
    clusterName: slurmClusterName(config),
    controllers: controllersWith(config, 'slurm').map(({hostname, ip_address}) => ({
      name: hostname,
      address: ip_address,
    })),
    controllerTimeout: config.slurm.controller_timeout,
    slurmdTimeout: config.slurm.slurmd_timeout,
    places: slurmPaths(config),
    leased: hasSlurmLease(config),
    stateSaveLocation: stateSaveLocation(config),
    tracking: plugins[tracking],
    // Only a lab overrides the hardware. Elsewhere, slurmctld must mark a node that has less than configured as
    // invalid.
    configOverrides: config.lab,
    accounting: accountingHosts(config).map(({hostname}) => hostname),
    gresTypes: gresTypes(config),
    nodes: foldedNodes(slurmNodes(config))
      .map((node) =>
        withOptions(
          nodeLine(node),
          ' ',
          {Feature: node.features?.join(), Weight: node.weight, TmpDisk: node.tmp_disk},
          node.options,
        ),
      )
      .concat(lines.filter((line) => /^Node/i.test(line))),
    partitions: config.slurm.partitions.map((each) =>
      withOptions(
        partitionLine(each),
        ' ',
        {
          MaxNodes: each.max_nodes,
          QOS: each.qos,
          PriorityTier: each.priority_tier,
          State: each.state,
          OverSubscribe: each.exclusive ? 'EXCLUSIVE' : undefined,
        },
        each.options,
      ),
    ),
  });
  const trailingLines = [
    // Only pam_slurm_adopt derives this setting.
    ...(derived['PrologFlags'] === undefined ? [] : [pamAdoptComment]),
    ...lines.filter((line) => !/^Node/i.test(line)),
    ...include.map((path) => `Include ${includedPath(config, path)}`),
  ];
  return [
    `${[withOptions(rendered.trimEnd(), '\n', impliedOptions(config), derived, options, recordedLicenses(config)), ...trailingLines].join('\n')}\n`,
  ];
}

function impliedOptions(config: ClusterConfig): Options {
  const {prolog, epilog, job_submit, topology} = config.slurm;
  const {etc} = slurmPaths(config);
  return {
    // slurmctld does not start with the template's CR_Core_Memory and select/linear.
    SelectTypeParameters: selectsWholeNodes(config.slurm) ? '' : undefined,
    Prolog: prolog && `${etc}/prolog`,
    Epilog: epilog && `${etc}/epilog`,
    JobSubmitPlugins: job_submit && 'lua',
    TopologyPlugin: topology && 'topology/tree',
    AccountingStorageTRES:
      accountingHosts(config).length > 0 && slurmNodes(config).some(hasGpus) ? 'gres/gpu' : undefined,
  };
}

/**
 * Returns undefined if no cgroup.conf is needed. A site that sets ProctrackType keeps its own file, unless it also sets
 * `slurm.cgroup`.
 */
export function cgroupConf(config: ClusterConfig, tracking: Tracking): Content | undefined {
  const {slurm} = config;
  const chosenBySite = Object.keys(slurm.options ?? {}).some((key) => sameKey(key, 'ProctrackType'));
  if (chosenBySite ? slurm.cgroup === undefined : tracking !== 'cgroup') return undefined;
  const devices = {ConstrainDevices: slurmNodes(config).some(hasGpus) ? 'yes' : undefined};
  return [`${withOptions(renderPlain('slurm/cgroup.conf', {}).trimEnd(), '\n', devices, slurm.cgroup)}\n`];
}

type Options = Readonly<Record<string, string | number | undefined>>;

/** Applies each layer in order. A setting replaces earlier ones of the same name, and an empty value removes them. */
export function withOptions(defaults: string, separator: string, ...layers: readonly (Options | undefined)[]): string {
  let settings = defaults.split(separator);
  for (const [key, value] of layers.flatMap((layer) => Object.entries(layer ?? {}))) {
    if (value === undefined) continue;
    settings = settings.filter((setting) => !sameKey(key, setting.split('=', 1)[0] ?? ''));
    if (value !== '') settings.push(slurmSetting(key, String(value)));
  }
  return settings.join(separator);
}

/** At a large site, identical nodes in one /24 share a line, because a managed file is limited to 1 MiB. */
function foldedNodes(nodes: readonly SlurmNodeConfig[]): readonly SlurmNodeConfig[] {
  if (nodes.length <= 1000) return nodes;
  const groups = Map.groupBy(nodes, (node) =>
    JSON.stringify({...node, ssh: null, hostname: null, ip_address: node.ip_address.replace(/\d+$/, '')}),
  );
  return [...groups.values()].flatMap((same) =>
    same.slice(0, 1).map((first) => ({
      ...first,
      hostname: compressHostlist(hostnames(same)),
      ip_address: compressHostlist(same.map(({ip_address}) => ip_address)),
    })),
  );
}

function nodeLine(node: SlurmNodeConfig): string {
  const gres = node.gres === undefined ? '' : ` Gres=${node.gres}`;
  const identity = `NodeName=${node.hostname} NodeAddr=${node.ip_address}`;
  const cpus = [`CPUs=${node.cpus}`, ...topologyOf(node).settings].join(' ');
  return `${identity} ${cpus} RealMemory=${node.memory}${gres} State=UNKNOWN`;
}

function partitionLine(partition: ClusterConfig['slurm']['partitions'][number]): string {
  const nodes = partition.nodes === 'ALL' ? 'ALL' : partition.nodes.join(',');
  const defaultFlag = partition.default ? ' Default=YES' : '';
  return `PartitionName=${partition.name} Nodes=${nodes}${defaultFlag} MaxTime=${partition.max_time} State=UP`;
}

/** The names before the first colon of every `gres`: `gpu:a100:4,nic:1` → gpu, nic. */
function gresTypes(config: ClusterConfig): string {
  const names = slurmNodes(config).flatMap((node) =>
    gresOf(node)
      .split(',')
      .flatMap((item) => item.split(':')[0]?.trim() || []),
  );
  return [...new Set(names)].sort().join(',');
}
