// Writes gres.conf on every node that has GPUs. Without that file, slurmd drops all of the node's GPUs.

import {asFinding, type CodeWith, type Finding} from '../../base/core/finding.ts';
import type {Step} from '../../base/core/plan.ts';
import {compressHostlist, expandHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, gpusOf, hasGpus} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ComputeNodeConfig} from '../../engine/config/schema.ts';
import {idempotentProgram, shellProgram} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {surveyOf} from '../platform.ts';
import {step} from '../step.ts';
import {timeouts} from '../timeouts.ts';
import {slurmPaths} from './paths.ts';
import type {Tracking} from './process-tracking.ts';

function hasSiteGresConf(snapshot: Snapshot, {hostname}: ComputeNodeConfig): boolean {
  return surveyOf(snapshot, hostname)?.edited?.some(({path}) => path.endsWith('/gres.conf')) === true;
}

/** Returns undefined if the node has too few device files. slurmd would exit if a listed file were missing. */
function gresLines(snapshot: Snapshot, node: ComputeNodeConfig): readonly string[] | undefined {
  const named = node.gpu_devices;
  if (named !== undefined && !named.startsWith('/')) return [`AutoDetect=${named}`];
  const devices = [
    ...(named === undefined ? (surveyOf(snapshot, node.hostname)?.gpuDevices ?? []) : expandHostlist(named)),
  ];
  const gpus = gpusOf(node);
  if (devices.length < gpus.reduce((sum, {count}) => sum + count, 0)) return undefined;
  return gpus.flatMap(({type, count}) =>
    devices.splice(0, count).map((file) => `Name=gpu${type === undefined ? '' : ` Type=${type}`} File=${file}`),
  );
}

/** Such a node stays in the INVAL state, so the plan does not wait for it. */
export function lacksGpus(snapshot: Snapshot, node: ComputeNodeConfig): boolean {
  return hasGpus(node) && !hasSiteGresConf(snapshot, node) && gresLines(snapshot, node) === undefined;
}

/** A gres.conf that an administrator wrote or changed is left unchanged. */
export function gpuSteps(
  snapshot: Snapshot,
  config: ClusterConfig,
  nodes: readonly ComputeNodeConfig[],
): readonly Step[] {
  const {bin} = slurmPaths(config);
  const gpuNodes = nodes.filter((node) => hasGpus(node) && !lacksGpus(snapshot, node));
  const on = controllersWith(config, 'slurm')[0]?.hostname;
  if (gpuNodes.length === 0 || on === undefined) return [];
  return [
    ...gpuNodes
      .filter((node) => !hasSiteGresConf(snapshot, node))
      .flatMap((node) => gresConfSteps(snapshot, config, node)),
    step({
      stage: 'slurm-nodes-ready',
      on,
      title: t('resume nodes drained for missing GPUs'),
      operation: idempotentProgram(
        'slurm/resume-repaired',
        'resume',
        bin,
        compressHostlist(gpuNodes.map(({hostname}) => hostname)),
      ),
    }),
  ];
}

/** Device files that the survey found need no validation, but the value of `gpu_devices` does. */
function gresConfSteps(snapshot: Snapshot, config: ClusterConfig, node: ComputeNodeConfig): readonly Step[] {
  const {etc, sbin} = slurmPaths(config);
  const [stage, on] = ['slurm-ground', node.hostname];
  const text = `# Written by hpcha-tui (phase 4).\n${gresLines(snapshot, node)?.join('\n')}\n`;
  const write = writeStep(stage, on, `${etc}/gres.conf`, [text], ['slurmd']);
  if (node.gpu_devices === undefined) return [write];
  const gpus = gpusOf(node).map(({type, count}) => ['gpu', ...(type === undefined ? [] : [type]), count].join(':'));
  const argv = shellProgram('slurm/try-gres', `${sbin}slurmd`, gpus.join());
  const operation = {kind: 'verify', act: {via: 'exec', argv, stdin: text}} as const;
  return [step({stage, on, title: t('validate gres.conf with slurmd'), operation, timeoutMs: timeouts.unit}), write];
}

export function gpuNotes(
  snapshot: Snapshot,
  nodes: readonly ComputeNodeConfig[],
  tracking: Tracking,
): readonly Finding[] {
  const noteFor = (
    code: CodeWith<'nodes'>,
    level: Finding['level'],
    applies: (node: ComputeNodeConfig) => boolean,
  ): readonly Finding[] => {
    const names = nodes.filter((node) => hasGpus(node) && applies(node)).map(({hostname}) => hostname);
    return names.length === 0
      ? []
      : [asFinding({code, level, where: 'cluster', service: 'slurm', params: {nodes: compressHostlist(names)}})];
  };
  return [
    ...noteFor('GpuDevicesMissing', 'warning', (node) => lacksGpus(snapshot, node)),
    ...noteFor('GpuFileKept', 'info', (node) => hasSiteGresConf(snapshot, node)),
    ...noteFor('GpusNotConfined', 'warning', () => tracking !== 'cgroup'),
  ];
}
