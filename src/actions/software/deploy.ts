// Gives users the same packages, modules and Slurm commands on every host where they log in or run jobs.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {moduleTree, userPackages} from '../../engine/config/software.ts';
import {isSharedOnController} from '../../engine/config/storage.ts';
import {exitsZero, idempotentProgram} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {hostnames} from '../hostnames.ts';
import {packageStep} from '../package-step.ts';
import {type HostStep, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {plannedSlurmNodes} from '../platform.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';

/** programs/software/remove.sh names it too. */
export const modulesProfile = '/etc/profile.d/hpcha-modules.sh';

/** What this directory adds to a host outside the usual places of hpcha-tui. */
const additions = ['modules', 'slurm-commands', 'local-source'] as const;

export function softwareSteps(
  stage: string,
  hosts: readonly HostName[],
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const [packages, tree, prefix] = [userPackages(config), moduleTree(config), config.slurm.prefix];
  const settings = {modules: tree, 'slurm-commands': prefix, 'local-source': config.packages?.local};
  const unused = additions.filter((name) => settings[name] === undefined);
  const pmixNodes = config.software?.mpi ? hostnames(plannedSlurmNodes(snapshot, config)) : [];
  return [
    ...hosts.flatMap((on) => [
      ...(packages.length === 0 ? [] : [packageStep(stage, on, packages)]),
      ...(tree === undefined ? [] : moduleSteps(stage, on, tree)),
      ...(prefix === undefined ? [] : [slurmCommandsStep(stage, on, prefix)]),
      ...(unused.length === 0 ? [] : [step({stage, ...removeSoftwareStep(on, unused)})]),
    ]),
    ...pmixNodes.map((on) => pmixStep(stage, on)),
  ];
}

function moduleSteps(stage: string, on: HostName, tree: string): readonly Step[] {
  const operation = idempotentProgram('software/bashrc', 'apply', modulesProfile);
  return [
    writeStep(stage, on, modulesProfile, render('software/modules.sh', {tree})),
    step({stage, on, title: t('define the command module in every bash'), operation}),
  ];
}

function slurmCommandsStep(stage: string, on: HostName, prefix: string): Step {
  const operation = idempotentProgram('software/slurm-commands', 'apply', prefix);
  return step({stage, on, title: t("link Slurm's commands into /usr/local/bin"), operation});
}

/** slurmd looks for PMIx only when it starts. The drop-in's first appearance causes that restart. */
function pmixStep(stage: string, on: HostName): Step {
  const path = '/etc/systemd/system/slurmd.service.d/hpcha-pmix.conf';
  return writeStep(stage, on, path, render('software/pmix-unit.conf', {}), ['slurmd']);
}

export function removeSoftwareStep(on: HostName, names: readonly string[] = additions): HostStep {
  const operation = idempotentProgram('software/remove', 'apply', ...names);
  return {on, title: t("remove unused settings of the users' software"), operation};
}

/** Runs after the shared storage is mounted. A tree that exists keeps its owner and its permissions. */
export function createModuleTree(config: ClusterConfig): PlanFragment {
  const path = moduleTree(config);
  if (path === undefined) return noStages;
  const hosts = hostnames(controllersWith(config, 'slurm')).filter((on) => isSharedOnController(config, path, on));
  const operation = {kind: 'exec', argv: ['install', '-d', path], unless: exitsZero(['test', '-d', path])} as const;
  const steps = hosts.slice(0, 1).map((on) => ({on, title: t('create the directory {path}', {path}), operation}));
  return stageFragment('software-modules', t('create the module tree'), steps);
}
