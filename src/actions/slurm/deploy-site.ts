// What is a site's own in phase 4: its files beside slurm.conf, its settings tried before they are written, its accounts and QOS.

import {controllersOf, gpusOf, hasGpus} from '../../config/order.ts';
import type {ClusterConfig, ComputeNodeConfig} from '../../config/schema.ts';
import {isSlurmOption} from '../../config/slurm-options.ts';
import {goneSlurmKeys, shownVersion} from '../../core/capabilities.ts';
import {asFinding, type CodeWith, type Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {Step} from '../../core/plan.ts';
import {type Content, maskContent} from '../../core/secret.ts';
import type {HostName} from '../../core/service.ts';
import {expandHosts, foldHosts, type SlurmLine, slurmGlobals, slurmLineText} from '../../core/slurm-conf.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {includedPath} from '../../core/written-files.ts';
import {t} from '../../text/phrases.ts';
import {distributionOn, siteText, surveyOf, unreadableFiles} from '../platform.ts';
import {converge, packageStep, shellProgram, step, writeStep} from '../step.ts';
import type {Tracking} from './conf.ts';
import {accountStep, chosenAccounts} from './deploy-accounts.ts';
import {accountingHosts, slurmPaths} from './paths.ts';

function ownLines(snapshot: Snapshot, {slurm: {lines = [], include = []}}: ClusterConfig): SlurmLine {
  return slurmGlobals([...lines, ...include.map((path) => siteText(snapshot, path))].join('\n'));
}

/** Settings that a Slurm of that version would end on. */
export function goneSettings(snapshot: Snapshot, config: ClusterConfig, version: string): readonly Finding[] {
  const settings = [
    ...ownLines(snapshot, config),
    ...Object.entries({...config.slurm.options, ...config.slurm.cgroup}),
  ];
  const list = goneSlurmKeys(settings.flat().map(String), version).join(', ');
  return list === ''
    ? []
    : [
        {
          code: 'SlurmSettingGone',
          level: 'critical',
          where: 'cluster',
          service: 'slurm',
          params: {list, version: shownVersion(version)},
        },
      ];
}

export function siteRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const {include = [], prolog, epilog, job_submit, topology} = config.slurm;
  const list = slurmLineText(ownLines(snapshot, config).filter(([key, value]) => !isSlurmOption(key, value)));
  const versions = new Set(
    controllersOf(config, 'slurm').flatMap(({hostname}) => distributionOn(snapshot, hostname)?.versions.slurm ?? []),
  );
  return [
    ...unreadableFiles(snapshot, [...include, prolog, epilog, job_submit, topology]),
    ...[...versions].flatMap((version) => goneSettings(snapshot, config, version)),
    ...(list === ''
      ? []
      : [{code: 'SlurmSettingOurs', level: 'critical', where: 'cluster', service: 'slurm', params: {list}} as const]),
  ];
}

/** On one controller, where the site has any setting of its own. */
export function trySteps(stage: string, conf: Content, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const {options, lines, include = [], partitions, prefix} = config.slurm;
  const on = controllersOf(config, 'slurm')[0]?.hostname;
  if (
    on === undefined ||
    !(
      options ||
      lines ||
      include.length > 0 ||
      [...partitions, ...config.nodes.compute_nodes].some((each) => each.options)
    )
  )
    return [];
  const whole = include.reduce(
    (text, path) => text.replace(`Include ${includedPath(config, path)}\n`, () => siteText(snapshot, path)),
    maskContent(conf),
  );
  const {bin, etc} = slurmPaths(config);
  // The file that is tried lies elsewhere.
  const stdin = whole.replaceAll(/^(Include\s+)(?=\w)/gim, `$1${etc}/`);
  return [
    ...chosenAccounts(snapshot, config).map((each) => accountStep(stage, on, each)),
    packageStep(
      stage,
      on,
      distributionOn(snapshot, on)?.packages[prefix === undefined ? 'slurmController' : 'munge'] ?? [],
    ),
    step({
      stage,
      on,
      title: t('validate the new slurm.conf with Slurm'),
      operation: {kind: 'verify', act: {via: 'exec', argv: shellProgram('slurm/try-conf', `${bin}scontrol`), stdin}},
    }),
  ];
}

/** Scripts are read anew for each job; the other files when the daemons start. */
export function siteFileSteps(
  stage: string,
  on: HostName,
  snapshot: Snapshot,
  config: ClusterConfig,
  daemons: readonly string[],
): readonly Step[] {
  const {include = [], prolog, epilog, job_submit, topology} = config.slurm;
  const {etc} = slurmPaths(config);
  const write = (local: string | undefined, path: string, marks: readonly string[], mode?: string) =>
    local === undefined ? [] : [writeStep(stage, on, path, [siteText(snapshot, local)], marks, mode)];
  return [
    ...include.flatMap((local) => write(local, includedPath(config, local), daemons)),
    ...write(topology, `${etc}/topology.conf`, daemons),
    ...write(job_submit, `${etc}/job_submit.lua`, []),
    ...write(prolog, `${etc}/prolog`, [], '0755'),
    ...write(epilog, `${etc}/epilog`, [], '0755'),
  ];
}

/** Before slurmctld starts: it ends on a partition whose QOS does not exist. */
export function associationSteps(stage: string, config: ClusterConfig): readonly Step[] {
  const on = accountingHosts(config)[0]?.hostname;
  if (on === undefined) return [];
  const {slurm, users = []} = config;
  const entity = (
    title: Text,
    which: readonly [kind: string, name: string, account: string],
    settings: object = {},
  ): Step => {
    const words = Object.entries(settings).flatMap(([key, value]) => (value === undefined ? [] : `${key}=${value}`));
    return step({
      stage,
      on,
      title,
      operation: converge('slurm/converge-entity', 'set', `${slurmPaths(config).bin}sacctmgr`, ...which, ...words),
    });
  };
  const qos = new Set([...Object.keys(slurm.qos ?? {}), ...slurm.partitions.flatMap((each) => each.qos ?? [])]);
  const accounts = [...new Set([...Object.keys(slurm.accounts ?? {}), ...users.flatMap(({account}) => account ?? [])])];
  return [
    ...[...qos].map((name) => entity(t('configure the QOS {name}', {name}), ['qos', name, ''], slurm.qos?.[name])),
    ...accounts.flatMap((name) => {
      const {parent, fairshare, qos: allowed, limits, users: members = []} = slurm.accounts?.[name] ?? {};
      const own = users.filter(({account}) => account === name).map((user) => user.name);
      return [
        entity(t('configure the Slurm account {name}', {name}), ['account', name, ''], {
          parent,
          fairshare,
          'qos+': allowed?.join(),
          ...limits,
        }),
        ...[...new Set([...own, ...members])].map((user) =>
          entity(
            t('add {user} to the Slurm account {name}', {user, name}),
            ['user', user, name],
            own.includes(user) ? {DefaultAccount: name} : {},
          ),
        ),
      ];
    }),
  ];
}

// GPUs in phase 4: gres.conf on each node that has some, without which slurmd drops them all.

function ownFile(snapshot: Snapshot, {hostname}: ComputeNodeConfig): boolean {
  return surveyOf(snapshot, hostname)?.edited?.some(({path}) => path.endsWith('/gres.conf')) === true;
}

/** Undefined where the node has too few device files: slurmd would end on one that is missing. */
function gresLines(snapshot: Snapshot, node: ComputeNodeConfig): readonly string[] | undefined {
  const named = node.gpu_devices;
  if (named !== undefined && !named.startsWith('/')) return [`AutoDetect=${named}`];
  const devices = [
    ...(named === undefined ? (surveyOf(snapshot, node.hostname)?.gpuDevices ?? []) : expandHosts(named)),
  ];
  const gpus = gpusOf(node);
  if (devices.length < gpus.reduce((sum, {count}) => sum + count, 0)) return undefined;
  return gpus.flatMap(({type, count}) =>
    devices.splice(0, count).map((file) => `Name=gpu${type === undefined ? '' : ` Type=${type}`} File=${file}`),
  );
}

/** It stays INVAL, and nobody waits for it. */
export function lacksGpus(snapshot: Snapshot, node: ComputeNodeConfig): boolean {
  return hasGpus(node) && !ownFile(snapshot, node) && gresLines(snapshot, node) === undefined;
}

/** A gres.conf that somebody wrote or changed stays as it is. */
export function gpuSteps(
  snapshot: Snapshot,
  config: ClusterConfig,
  nodes: readonly ComputeNodeConfig[],
): readonly Step[] {
  const {etc, bin} = slurmPaths(config);
  const able = nodes.filter((node) => hasGpus(node) && !lacksGpus(snapshot, node));
  const on = controllersOf(config, 'slurm')[0]?.hostname;
  if (able.length === 0 || on === undefined) return [];
  return [
    ...able
      .filter((node) => !ownFile(snapshot, node))
      .map((node) =>
        writeStep(
          'slurm-ground',
          node.hostname,
          `${etc}/gres.conf`,
          [`# Written by hpcha-tui (phase 4).\n${gresLines(snapshot, node)?.join('\n')}\n`],
          ['slurmd'],
        ),
      ),
    step({
      stage: 'slurm-nodes-ready',
      on,
      title: t('resume nodes drained for missing GPUs'),
      operation: converge('slurm/resume-repaired', 'resume', bin, foldHosts(able.map(({hostname}) => hostname))),
    }),
  ];
}

export function gpuNotes(
  snapshot: Snapshot,
  nodes: readonly ComputeNodeConfig[],
  tracking: Tracking,
): readonly Finding[] {
  const about = (
    code: CodeWith<'nodes'>,
    level: Finding['level'],
    is: (node: ComputeNodeConfig) => boolean,
  ): readonly Finding[] => {
    const names = nodes.filter((node) => hasGpus(node) && is(node)).map(({hostname}) => hostname);
    return names.length === 0
      ? []
      : [asFinding({code, level, where: 'cluster', service: 'slurm', params: {nodes: foldHosts(names)}})];
  };
  return [
    ...about('GpuDevicesMissing', 'warning', (node) => lacksGpus(snapshot, node)),
    ...about('GpuFileKept', 'info', (node) => ownFile(snapshot, node)),
    ...about('GpusNotConfined', 'warning', () => tracking !== 'cgroup'),
  ];
}
