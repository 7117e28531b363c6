// Rotates the munge key. munged knows only one key, so the new one is staged everywhere, and then all hosts switch at
// the same time. No job starts meanwhile, because Slurm requeues or fails a job whose node rejects the launch.

import {script} from '../../base/core/argv.ts';
import type {Text} from '../../base/core/message.ts';
import type {Stage} from '../../base/core/plan.ts';
import {nextValueSuffix} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, isSlurmNode} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {neverSkip, runAlways, shellProgram, verifyCommand, waitOnly} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {type HostStep, inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {mungeKey} from '../secret-refs.ts';
import {mungeHosts, mungeKeyFile, mungeUnit} from '../slurm/deploy-munge.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check} from '../step.ts';
import {newValue, type Rotation} from './rotation.ts';

const stagedKey = `${mungeKeyFile}${nextValueSuffix}`;
const installKey = 'mv "$1" "$2" && systemctl restart "$3" && sync "${2%/*}"';
const pausedPartitionsFile = '/var/lib/hpcha/paused-partitions';

function onSlurmControllers(
  config: ClusterConfig,
  stage: Pick<Stage, 'id' | 'when'>,
  title: Text,
  work: Omit<HostStep, 'on' | 'title'>,
): PlanFragment {
  const steps = hostnames(controllersWith(config, 'slurm')).map((on) => ({on, title, ...work}));
  return stageFragment(stage.id, title, steps, stage);
}

/** Every controller records the partitions, so that any of them can reopen them. */
function partitions(config: ClusterConfig, verb: 'record' | 'pause' | 'reopen', title: Text): PlanFragment {
  const argv = shellProgram('rotate/partitions', verb, pausedPartitionsFile, slurmPaths(config).bin);
  const stage = {id: `rotate-partitions-${verb}`, ...(verb === 'reopen' && {when: 'always' as const})};
  return onSlurmControllers(config, stage, title, runAlways(argv));
}

/** A node that keeps the old key is set DOWN after SlurmdTimeout, which kills its jobs. */
function requireNoJobsOnSkippedNodes(config: ClusterConfig, reached: ReadonlySet<HostName>): PlanFragment {
  const skipped = hostnames(config.nodes.compute_nodes.filter(isSlurmNode)).filter((host) => !reached.has(host));
  if (skipped.length === 0) return noStages;
  const operation = verifyCommand(shellProgram('slurm/no-running-jobs', slurmPaths(config).bin, ...skipped));
  const title = t('check that no job runs on the unreachable nodes');
  const steps = hostnames(controllersWith(config, 'slurm').slice(0, 1)).map((on) => ({on, title, operation}));
  return stageFragment('rotate-skipped-nodes', title, steps);
}

function stageKey(on: HostName): HostStep {
  const file = {path: stagedKey, content: [newValue(mungeKey)], mode: '0400', owner: 'munge', group: 'munge'};
  return {on, title: t('send the new value'), operation: {kind: 'file', ...file}};
}

function switchKey(on: HostName): HostStep {
  return {
    on,
    title: t('restart munge with the new key'),
    operation: {
      kind: 'exec',
      argv: script('hpcha-munge-key', installKey, stagedKey, mungeKeyFile, mungeUnit),
      unless: neverSkip,
    },
    after: [check('munge-works')],
  };
}

export const mungeRotation: Rotation = {
  secrets: (config) => (controllersWith(config, 'slurm').length === 0 ? [] : [mungeKey]),
  services: ['slurm'],
  includesNodes: true,
  interruption: () =>
    t(
      'No job starts during this run. While the hosts switch, Slurm commands can fail, including srun inside a running job. If a node fails to switch, run the command again before SlurmdTimeout, or its jobs are killed.',
    ),
  preconditions: ({snapshot, config}) => requireNoJobsOnSkippedNodes(config, new Set(mungeHosts(snapshot, config))),
  stages({snapshot, config}) {
    const hosts = mungeHosts(snapshot, config);
    const slurmResponds = {operation: waitOnly, after: [check('slurm-in-control', {bin: slurmPaths(config).bin})]};
    return inSequence(
      stageFragment('rotate-munge-stage', t('send the new munge key'), hosts.map(stageKey)),
      partitions(config, 'record', t('record which partitions are up')),
      partitions(config, 'pause', t('stop starting jobs')),
      stageFragment('rotate-munge-switch', t('restart munge with the new key'), hosts.map(switchKey)),
      onSlurmControllers(config, {id: 'rotate-munge-wait'}, t('wait until Slurm responds'), slurmResponds),
      partitions(config, 'reopen', t('start jobs again')),
    );
  },
};
