// The stages that `node` adds to the plan of `setup`, except those for GlusterFS (volume.ts). plan.ts gives their
// order.

import type {Text} from '../../base/core/message.ts';
import type {Operation} from '../../base/core/operation.ts';
import type {PlanResult, Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {serverSettingsFile} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {galeraEvidence, isPrimary} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf, galeraSize} from '../../engine/cluster/mariadb.ts';
import {accountingHosts, controllerNamed, controllersWith, slurmNodes} from '../../engine/config/hosts.ts';
import {idempotentProgram} from '../command-operations.ts';
import {unmountStep} from '../glusterfs/stop.ts';
import {hostnames} from '../hostnames.ts';
import {planMaintenance} from '../maintenance.ts';
import {viewChangeOptions} from '../mariadb/evs-options.ts';
import type {PlanFragment} from '../plan-fragment.ts';
import {inSequence, noStages, stageFragment} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import {ignoringJobsOn} from '../preflight.ts';
import {runsAnyService} from '../runs-any-service.ts';
import {drainSteps} from '../slurm/leave-node.ts';
import {stopSlurm} from '../slurm/stop.ts';
import type {StepSpec} from '../step.ts';
import {check} from '../step.ts';
import {timeouts} from '../timeouts.ts';
import type {MembershipChange} from './change.ts';

/** The longest time that `maintenance on` accepts. The removed controller never returns from it. */
const maintenanceHours = 720;

/** Stops the matching units and keeps them from starting at boot. No data is touched. */
function disableUnits(...patterns: readonly string[]): Operation {
  return idempotentProgram('members/retire', 'retire', ...patterns);
}

/** Runs `preflight`, and only then drains the removed compute nodes, so that a refusal leaves them in service. */
export function checkThenDrain(
  {snapshot, config, target, removedComputeNodes}: MembershipChange,
  preflight: PlanFragment,
): PlanFragment {
  const on = hostnames(controllersWith(target, 'slurm')).find((host) => surveyOf(snapshot, host) !== undefined);
  // After a run that failed late, Slurm no longer knows the removed nodes.
  const isStillInSlurm = readingValue(snapshot.shared.slurmCluster)?.nodesTotal !== slurmNodes(target).length;
  const removed = new Set(removedComputeNodes);
  const toDrain = hostnames(slurmNodes(config)).filter((host) => removed.has(host));
  if (on === undefined || toDrain.length === 0 || !isStillInSlurm) return preflight;
  const nodes = compressHostlist(toDrain);
  const drain = drainSteps(on, nodes, 'being removed from the cluster', config);
  return inSequence(
    ignoringJobsOn(nodes, preflight),
    stageFragment('members-drain', t('drain the nodes and wait for their jobs'), drain),
  );
}

/**
 * Earlier builds deployed EVS timeouts that are far too short for more than three members. This sets the current ones
 * without a restart, before the membership changes.
 */
export function raiseGaleraTimeouts({snapshot, target, changesControllers}: MembershipChange): PlanFragment {
  if (!changesControllers || galeraSize(target) <= 3) return noStages;
  const title = t('set the Galera membership timeouts');
  return stageFragment(
    'members-galera',
    title,
    galeraEvidence(snapshot, target)
      .filter((node) => node.kind === 'seen' && isPrimary(node.facts))
      .map(({host}) => ({
        on: host,
        title,
        operation: idempotentProgram('mariadb/provider-options', 'set', ...viewChangeOptions),
      })),
  );
}

/** Returns undefined if no controller is removed, or if it is dead or already stopped. */
export function planMaintenanceOfRemovedController(change: MembershipChange): PlanResult | undefined {
  const {snapshot, removedController: host} = change;
  if (host === undefined || !runsAnyService(snapshot, host)) return undefined;
  return planMaintenance({...change, input: {host, mode: 'on', hours: maintenanceHours, isRemoved: true}});
}

/** Keeps a removed host from rejoining after a reboot. */
export function disableRemovedHosts({snapshot, config, input}: MembershipChange): PlanFragment {
  const controllerUnits = ['keepalived*', 'nginx*', 'redis*', 'mariadb*', 'garb*', 'glusterd*'];
  return stageFragment(
    'members-retire',
    t('prevent the removed hosts from rejoining'),
    input.removed
      .filter((host) => surveyOf(snapshot, host) !== undefined)
      .flatMap((on) => [
        {
          on,
          title: t('stop and disable the cluster services'),
          operation: disableUnits(
            ...(controllerNamed(config, on) === undefined ? [] : controllerUnits),
            'slurm*.service',
            'hpcha-*',
          ),
        },
        // Without GlusterFS, a mount of the site may have that path, and stays.
        {...unmountStep(on, config), after: []},
        {
          on,
          title: t('disable the entry of the volume in /etc/fstab'),
          operation: idempotentProgram('members/forget-mount', 'forget', config.storage.gluster.mount_point),
        },
      ]),
  );
}

/**
 * Writes the new member list without restarting MariaDB. Galera reads the list only at startup, to find its peers, and
 * each restart would be one more change of the quorum.
 */
export function withoutGaleraRestart({changesControllers}: MembershipChange, setup: PlanFragment): PlanFragment {
  if (!changesControllers) return setup;
  const steps = setup.steps.map((step): Step => {
    const {operation} = step;
    const writesServerSettings = operation.kind === 'file' && operation.path === serverSettingsFile;
    return writesServerSettings ? {...step, operation: {...operation, marks: []}} : step;
  });
  return {stages: setup.stages, steps};
}

/** Whether Galera needs an arbitrator, and which controller runs it, depends on the list of controllers. */
export function stopFormerArbitrator({target, changesControllers}: MembershipChange): PlanFragment {
  if (!changesControllers) return noStages;
  const hosts = hostnames(
    target.nodes.controllers.filter(
      (controller) => !controller.services.mariadb && controller !== arbitratorOf(target),
    ),
  );
  const title = t('stop the arbitrator');
  return stageFragment(
    'members-garb',
    title,
    hosts.map((on) => ({on, title, operation: disableUnits('garb.service')})),
  );
}

/**
 * A sentinel never forgets another sentinel on its own, and keeps counting it for the majority. The reset is triggered
 * by an entry that is down, not by the number of entries, which a replacement leaves unchanged.
 */
export function resetSentinels({target, changesControllers}: MembershipChange): PlanFragment {
  if (!changesControllers || target.redis.mode !== 'sentinel') return noStages;
  const hosts = hostnames(controllersWith(target, 'redis'));
  const name = target.redis.sentinel.master_name;
  const noEntryIsDown = String.raw`(?<![\s\S])(?![\s\S]*s_down)`;
  const resetStep = (on: HostName, list: 'SENTINELS' | 'REPLICAS', title: Text): Omit<StepSpec, 'stage'> => ({
    on,
    title,
    operation: {
      kind: 'redis',
      port: 26379,
      look: {command: ['SENTINEL', list, name], matches: noEntryIsDown},
      commands: [['SENTINEL', 'RESET', name]],
    },
    after: [check('sentinel-agrees', {name, others: hosts.length - 1})],
    timeoutMs: timeouts.unit,
  });
  return stageFragment(
    'members-redis',
    t('Redis: remove departed members from the sentinels'),
    hosts.flatMap((on) => [
      resetStep(on, 'SENTINELS', t('reset the sentinel if it lists a sentinel that is down')),
      resetStep(on, 'REPLICAS', t('reset the sentinel if it lists a replica that is down')),
    ]),
    {mode: 'rolling'},
  );
}

/**
 * Slurm's controllers identify each other by their position in the SlurmctldHost list. If two different lists were in
 * use at the same time, two controllers could become active. The Slurm phase starts the daemons again.
 */
export function stopSlurmControllers(change: MembershipChange): PlanFragment {
  if (!shiftsSlurmControllerList(change)) return noStages;
  const {target} = change;
  const withoutAccounting = controllersWith(target, 'slurm').filter((each) => !accountingHosts(target).includes(each));
  const {steps} = stopSlurm({...change, config: target, input: {}});
  return inSequence(
    stageFragment(
      'members-slurmctld',
      t('stop the Slurm controllers'),
      steps.filter(({stage}) => stage === 'stop-slurmctld'),
      {mode: 'rolling'},
    ),
    stageFragment('members-slurmdbd', t('stop accounting'), [
      ...steps.filter(({stage}) => stage === 'stop-slurmdbd'),
      ...hostnames(withoutAccounting).map((on) => ({
        on,
        title: t('stop and disable slurmdbd'),
        operation: disableUnits('slurmdbd.service'),
      })),
    ]),
  );
}

/** A controller that is appended to the list shifts no other. An added controller is one that runs no slurmctld yet. */
function shiftsSlurmControllerList({snapshot, target, addedController, removedController}: MembershipChange): boolean {
  if (removedController !== undefined) return true;
  if (addedController === undefined) return false;
  const allButLast = hostnames(controllersWith(target, 'slurm')).slice(0, -1);
  return allButLast.some((host) => !isRunning(readingValue(readingOf(snapshot, 'slurm', host))?.slurmctld));
}
