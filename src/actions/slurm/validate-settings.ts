// Validates the site's Slurm settings with Slurm's own programs on one controller, before any file is written. A
// running daemon keeps its old settings, so a mistake would otherwise stop Slurm only at the next restart or failover.

import type {Argv} from '../../base/core/argv.ts';
import type {Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import {type Content, maskContent} from '../../base/core/secret.ts';
import {type SlurmLine, slurmGlobals, slurmLines, slurmLineText} from '../../base/core/slurm-conf.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {includedPath} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {shellProgram} from '../command-operations.ts';
import {packageStep} from '../package-step.ts';
import {distributionOn} from '../platform.ts';
import {siteFileText} from '../site-files.ts';
import {step} from '../step.ts';
import {timeouts} from '../timeouts.ts';
import {slurmControl} from './control.ts';
import {accountStep, accountsBeforePackages, defaultSlurmAccount} from './deploy-accounts.ts';
import {slurmPaths} from './paths.ts';

type SlurmTexts = {readonly slurm: Content; readonly cgroup: Content | undefined};

export function validationSteps(
  stage: string,
  texts: SlurmTexts,
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const on = controllersWith(config, 'slurm')[0]?.hostname;
  if (on === undefined || !hasSiteSettings(config)) return [];
  const {bin, sbin, etc, prefix} = slurmPaths(config);
  const conf = withIncludedFiles(maskContent(texts.slurm), snapshot, config);
  const chosenAccounts = accountsBeforePackages(snapshot, config);
  const verify = (title: Text, argv: Argv, stdin: string): Step =>
    step({stage, on, title, operation: {kind: 'verify', act: {via: 'exec', argv, stdin}}, timeoutMs: timeouts.unit});
  return [
    ...chosenAccounts.map((each) => accountStep(stage, on, each)),
    packageStep(stage, on, distributionOn(snapshot, on)?.packages[prefix === null ? 'slurmController' : 'munge'] ?? []),
    // With slurm.prefix, no package creates this account.
    ...(chosenAccounts.some(({name}) => name === 'slurm') ? [] : [accountStep(stage, on, defaultSlurmAccount)]),
    verify(
      t('validate the new slurm.conf with Slurm'),
      shellProgram('slurm/try-conf', `${bin}scontrol`),
      // The validated file is a temporary one, so relative Include paths must be made absolute.
      conf.replaceAll(/^(Include\s+)(?=\w)/gim, `$1${etc}/`),
    ),
    verify(
      t('start a scratch slurmctld with the new settings'),
      shellProgram('slurm/try-start', `${sbin}slurmctld`, `${bin}scontrol`, etc),
      scratchFiles(conf, texts, snapshot, config),
    ),
  ];
}

/** A host without Slurm's settings has no queue, so a first deployment needs no check. */
export function jobProtectionSteps(
  stage: string,
  texts: SlurmTexts,
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const {inControl, nodes} = slurmControl(snapshot, config);
  const on = inControl ?? nodes.find(({facts}) => facts?.conf != null)?.host;
  if (on === undefined) return [];
  const {bin, etc} = slurmPaths(config);
  const argv = shellProgram('slurm/keeps-jobs', bin, `${etc}/slurm.conf`);
  const stdin = withIncludedFiles(maskContent(texts.slurm), snapshot, config);
  const title = t('check that the new slurm.conf kills no job');
  return [
    step({stage, on, title, operation: {kind: 'verify', act: {via: 'exec', argv, stdin}}, timeoutMs: timeouts.unit}),
  ];
}

function hasSiteSettings({slurm, nodes}: ClusterConfig): boolean {
  const {options, lines, include, cgroup, job_submit, topology, partitions} = slurm;
  return (
    [options, lines, include, cgroup, job_submit, topology].some((each) => each !== undefined) ||
    [...partitions, ...nodes.compute_nodes].some((each) => each.options !== undefined)
  );
}

function withIncludedFiles(conf: string, snapshot: Snapshot, config: ClusterConfig): string {
  return (config.slurm.include ?? []).reduce(
    (text, path) => text.replace(`Include ${includedPath(config, path)}\n`, () => `${siteFileText(snapshot, path)}\n`),
    conf,
  );
}

/** The input of programs/slurm/try-start.sh. */
function scratchFiles(conf: string, {cgroup}: SlurmTexts, snapshot: Snapshot, config: ClusterConfig): string {
  const {job_submit, topology} = config.slurm;
  // A file that exists only on the hosts may define nodes, so nothing that refers to nodes can be checked.
  const knowsAllNodes = !/^\s*Include\s/im.test(conf);
  const checksTopology = topology !== undefined && knowsAllNodes;
  const slurmConf = [
    ...[
      'ClusterName=scratch',
      'SlurmctldHost=localhost',
      'SlurmUser=slurm',
      'AuthType=auth/none',
      'CredType=cred/none',
    ],
    ...slurmGlobals(conf)
      .filter(([key]) => selfContainedSettings.test(key))
      .map((setting) => slurmLineText([setting])),
    ...(job_submit === undefined ? [] : ['JobSubmitPlugins=lua']),
    ...(checksTopology ? ['TopologyPlugin=topology/tree'] : []),
    ...(knowsAllNodes ? slurmLines(conf).flatMap(scratchEntity) : ['NodeName=scratch']),
    // Older versions exit if there is no partition.
    'PartitionName=hpcha-scratch',
  ];
  return Object.entries({
    'slurm.conf': slurmConf.join('\n'),
    'cgroup.conf': cgroup && maskContent(cgroup),
    'job_submit.lua': job_submit && siteFileText(snapshot, job_submit),
    'topology.conf': checksTopology ? siteFileText(snapshot, topology) : undefined,
  })
    .flatMap(([name, text]) => (text === undefined ? [] : `#hpcha-file ${name}\n${text}\n`))
    .join('');
}

/** The scratch daemon gets only settings that need no accounting, no network and no program of the site. */
const selfContainedSettings = /^(GresTypes|SelectType|SelectTypeParameters|SchedulerType|ProctrackType)$/i;

function scratchEntity(line: SlurmLine): readonly string[] {
  const kind = line[0]?.[0] ?? '';
  if (/^PartitionName$/i.test(kind))
    return [slurmLineText(line.filter(([key]) => /^(PartitionName|Nodes)$/i.test(key)))];
  // A state such as CLOUD needs the site's power-saving programs.
  return /^Node(Name|Set)$/i.test(kind) ? [slurmLineText(line.filter(([key]) => !/^State$/i.test(key)))] : [];
}
