// Plans `maintenance on` and `maintenance off`. The first takes a controller out of every service in a safe order, and
// refuses if a quorum would be lost. The second returns it to service.

import type {Finding} from '../base/core/finding.ts';
import type {Plan, PlanResult, Stage, Step} from '../base/core/plan.ts';
import {readingValue} from '../base/core/reading.ts';
import type {HostName} from '../base/core/service.ts';
import {isRunning, managedServices} from '../base/core/service.ts';
import {type ProbeId, planningProbes, readingOf} from '../base/core/snapshot.ts';
import {t} from '../base/text/phrases.ts';
import {servingNodes} from '../engine/cluster/redis-cluster.ts';
import type {ControllerConfig} from '../engine/config/schema.ts';
import type {ActionContext} from './action.ts';
import type {Drain} from './drain.ts';
import {drainEffects} from './drain-effects.ts';
import {predictedWinner, vipView} from './keepalived/candidates.ts';
import {clearMaintenanceFlagStep, setMaintenanceFlagStep} from './keepalived/maintenance-flag.ts';
import {vipMoveStages, vipMoveSteps} from './keepalived/move-steps.ts';
import {
  deleteMaintenanceRecordStep,
  deleteRecordStage,
  recordMaintenanceStep,
  recordStage,
} from './maintenance-record.ts';
import {onControllers, swapsAwayFrom, swapsToSpread} from './redis/cluster-swaps.ts';
import {spreadStage} from './redis/leave.ts';
import {agreedMaster, promotableReplicas, redisNodes} from './redis/masters.ts';
import {swapStage, swapStep} from './redis/switch-cluster.ts';
import {sentinelSwitchStages, sentinelSwitchSteps} from './redis/switch-sentinel-steps.ts';
import {operatedServices} from './services.ts';
import {slurmControl} from './slurm/control.ts';
import {leaveNode, leaveNodeStage, returnNode} from './slurm/leave-node.ts';
import {nextStandby} from './slurm/takeover-slurm.ts';
import {takeoverStages, takeoverSteps} from './slurm/takeover-steps.ts';

/**
 * Each service has its own group, so one that cannot rejoin (because another controller is dead) does not keep the
 * others down. The heal comes last and nothing waits for it: it can take long, and reads are served from a healthy
 * brick meanwhile.
 */
export const returnStages: readonly Stage[] = [
  deleteRecordStage,
  ...managedServices.flatMap((id) => operatedServices[id].drain?.rejoin?.stages ?? []),
  {id: 'return-vip', title: t('allow the controller to take the VIP again'), mode: 'rolling', group: 'vip'},
  {id: 'return-heal', title: t('wait for the volume to heal'), mode: 'rolling', group: 'gluster'},
];

export type MaintenanceInput = {
  readonly host: HostName;
  readonly mode: 'on' | 'off';
  readonly hours: number;
  /** The controller leaves the cluster, so no `maintenance off` could ever delete a record. */
  readonly isRemoved?: true;
};

export const maintenanceNeeds: readonly ProbeId[] = [...planningProbes, 'glusterVolume'];

const flagStage: Stage = {id: 'leave-vip', title: t('prevent the controller from taking the VIP'), mode: 'parallel'};

export function planMaintenance(context: ActionContext<MaintenanceInput>): PlanResult {
  const controller = context.config.nodes.controllers.find(({hostname}) => hostname === context.input.host);
  if (controller === undefined) {
    return {kind: 'refusal', findings: drainEffects(context.snapshot, context.config, context.input.host)};
  }
  return context.input.mode === 'on'
    ? planEnterMaintenance(context, controller)
    : planLeaveMaintenance(context, controller);
}

function planEnterMaintenance(context: ActionContext<MaintenanceInput>, controller: ControllerConfig): PlanResult {
  const {snapshot, config, input} = context;
  const effects = drainEffects(snapshot, config, input.host, 'orderly');
  const blockers = effects.filter(({level}) => level === 'critical');
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const moves = [
    ...vipSwitchoverSteps(context, controller),
    ...slurmSwitchoverSteps(context),
    ...redisSwitchoverSteps(context),
  ];
  const procedures = drainsOf(controller)
    .flatMap(({leave: out}) => out ?? [])
    .toReversed();
  const nodeSteps = leaveNode(controller.hostname, config);
  const serviceSteps = procedures.flatMap((procedure) => procedure.steps(input.host, config, snapshot));
  // The record follows the flag, so that it exists whenever `status` reports the maintenance.
  const record = input.isRemoved ? [] : [recordMaintenanceStep(input.host, [...nodeSteps, ...serviceSteps], config)];
  const steps = [...nodeSteps, ...moves, ...record, ...serviceSteps];
  return {
    kind: 'plan',
    plan: buildPlan(context, {
      title: t('put {host} into maintenance for {hours} h', {host: input.host, hours: input.hours}),
      stages: [
        leaveNodeStage,
        ...vipMoveStages,
        flagStage,
        recordStage,
        ...takeoverStages,
        ...sentinelSwitchStages,
        swapStage,
        ...procedures.flatMap(({stages}) => stages),
      ],
      steps,
      notes: effects,
      mayLose: t(
        'Nothing. {host} leaves each service cleanly. Fault tolerance is reduced by one controller until it returns.',
        {
          host: input.host,
        },
      ),
    }),
  };
}

function planLeaveMaintenance(context: ActionContext<MaintenanceInput>, controller: ControllerConfig): PlanResult {
  const {snapshot, config, input} = context;
  const reading = readingOf(snapshot, 'reach', input.host);
  if (reading.kind === 'lost') {
    const params = {why: reading.error.what};
    return {
      kind: 'refusal',
      findings: [{code: 'PartNotSeen', level: 'critical', where: input.host, service: 'host', params}],
    };
  }
  const procedures = drainsOf(controller).flatMap(({rejoin: back}) => back ?? []);
  const notes = procedures.toReversed().flatMap((procedure) => procedure.notes?.(input.host, config, snapshot) ?? []);
  const blockers = notes.filter(({level}) => level === 'critical');
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const flag = controller.services.keepalived ? [clearMaintenanceFlagStep('return-vip', input.host)] : [];
  return {
    kind: 'plan',
    plan: buildPlan(context, {
      title: t('return {host} to service', {host: input.host}),
      stages: returnStages,
      steps: [
        deleteMaintenanceRecordStep(input.host),
        ...procedures.flatMap((procedure) => procedure.steps(input.host, config, snapshot)),
        ...returnNode(controller.hostname, config),
        ...redisRebalanceSteps(context, controller),
        ...flag,
      ],
      notes: [...notes, ...slurmFailbackNotes(context)],
      mayLose: t('Nothing. Each service catches up with the other controllers before it serves clients again.'),
    }),
  };
}

type PlanContent = Pick<Plan, 'title' | 'stages' | 'steps' | 'notes' | 'mayLose'>;

function buildPlan({input}: ActionContext<MaintenanceInput>, content: PlanContent): Plan {
  const used = new Set(content.steps.map(({stage}) => stage));
  return {
    ...content,
    action: 'maintenance',
    danger: 'disruptive',
    target: input.host,
    stages: content.stages.filter(({id}) => used.has(id)),
    decidedBy: {host: input.host, mode: input.mode, moves: content.notes.map(({code}) => code).join(' ')},
  };
}

/**
 * Sets the maintenance flag, so that the VIP cannot move to this controller. If it holds the VIP, the switchover is
 * measured and verified.
 */
function vipSwitchoverSteps(
  {snapshot, config, input}: ActionContext<MaintenanceInput>,
  {services}: ControllerConfig,
): readonly Step[] {
  if (!services.keepalived) return [];
  const view = vipView(snapshot, config);
  const from = view.owners.find(({host}) => host === input.host);
  const to = predictedWinner(
    view.candidates.filter(({host, blockers}) => host !== input.host && blockers.length === 0),
  );
  if (from !== undefined && to !== undefined) {
    return vipMoveSteps({
      view,
      from,
      to,
      config,
      keepFlagOnOwner: true,
      seconds: input.hours * 3600,
      reason: 'maintenance',
    });
  }
  return [
    setMaintenanceFlagStep({stage: flagStage.id, on: input.host, reason: 'maintenance', seconds: input.hours * 3600}),
  ];
}

function slurmSwitchoverSteps({snapshot, config, input}: ActionContext<MaintenanceInput>): readonly Step[] {
  const control = slurmControl(snapshot, config);
  if (control.inControl !== input.host) return [];
  const to = nextStandby(control, snapshot, [input.host]);
  return to === undefined ? [] : takeoverSteps(to, control, config);
}

function redisSwitchoverSteps({snapshot, config, input}: ActionContext<MaintenanceInput>): readonly Step[] {
  if (config.redis.mode === 'cluster')
    return swapsAwayFrom(onControllers(servingNodes({snapshot, config})), input.host).map((swap) =>
      swapStep(swap, swapStage.id),
    );
  const nodes = redisNodes(snapshot, config);
  const {master} = agreedMaster(nodes);
  if (master?.host !== input.host) return [];
  const [to] = promotableReplicas(nodes, master, config);
  if (to === undefined) return [];
  return sentinelSwitchSteps(
    master,
    to,
    nodes.filter(({host}) => host !== master.host && host !== to.host),
    config,
  );
}

/**
 * In cluster mode the masters stay where they were moved, so one controller has two, and its failure would stop Redis.
 * One master therefore moves back. The preceding steps wait until its replica on this controller has caught up.
 */
function redisRebalanceSteps(
  {snapshot, config, input}: ActionContext<MaintenanceInput>,
  {services}: ControllerConfig,
): readonly Step[] {
  if (!services.redis || config.redis.mode !== 'cluster') return [];
  const located = onControllers(servingNodes({snapshot, config}));
  return swapsToSpread(located, ({host}) => host === input.host).map((swap) => swapStep(swap, spreadStage.id));
}

/**
 * With Slurm's own backup controllers, the first SlurmctldHost becomes active again when it starts
 * (docs/development/services.md#slurm-takeover). The plan announces this second short interruption.
 */
function slurmFailbackNotes({snapshot, config, input}: ActionContext<MaintenanceInput>): readonly Finding[] {
  const control = slurmControl(snapshot, config);
  const stopped = !isRunning(readingValue(readingOf(snapshot, 'slurm', input.host))?.slurmctld);
  if (control.isLeased || control.isManual || control.order[0] !== input.host || !stopped) return [];
  return [{code: 'PartMovesSlurm', level: 'info', where: input.host, service: 'slurm', params: {to: input.host}}];
}

function drainsOf({services}: ControllerConfig): readonly Drain[] {
  return managedServices.filter((id) => services[id]).flatMap((id) => operatedServices[id].drain ?? []);
}
