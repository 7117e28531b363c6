// maintenance: takes a controller out of every service in the right order, keeps quorum or refuses, and brings it back.

import {servingNodes} from '../cluster/redis-cluster.ts';
import type {ControllerConfig} from '../config/schema.ts';
import type {Finding} from '../core/finding.ts';
import type {Plan, PlanResult, Stage, Step} from '../core/plan.ts';
import {seenValue} from '../core/reading.ts';
import type {HostName} from '../core/service.ts';
import {isRunning, managedServices} from '../core/service.ts';
import {type ProbeId, planningProbes, readingOf} from '../core/snapshot.ts';
import {t} from '../text/phrases.ts';
import type {ActionContext} from './action.ts';
import type {Drain} from './drain.ts';
import {drainEffects} from './drain-effects.ts';
import {predictedWinner, vipView} from './keepalived/candidates.ts';
import {moveStages, moveSteps} from './keepalived/failover-vip.ts';
import {clearFlag, setFlag} from './keepalived/leave.ts';
import {spreadStage} from './redis/leave.ts';
import {masterOf, promotable, redisNodes} from './redis/masters.ts';
import {apart, awayFrom, onControllers, swapStage, swapStep} from './redis/switch-cluster.ts';
import {sentinelSwitchStages, sentinelSwitchSteps} from './redis/switch-redis.ts';
import {operatedServices} from './services.ts';
import {slurmControl} from './slurm/control.ts';
import {leaveNode, leaveNodeStage, returnNode} from './slurm/leave.ts';
import {nextStandby, takeoverStages, takeoverSteps} from './slurm/takeover-slurm.ts';

export {drainEffects} from './drain-effects.ts'; // FORWARD

/**
 * A service that does not come back, because another controller is dead, keeps no other one down. The heal takes as long as it
 * takes, and whoever reads is served from a whole copy meanwhile: nothing waits for it.
 */
export const returnStages: readonly Stage[] = [
  ...managedServices.flatMap((id) => operatedServices[id].drain?.back?.stages ?? []),
  {id: 'return-vip', title: t('allow the controller to take the VIP again'), mode: 'rolling', group: 'vip'},
  {id: 'return-heal', title: t('wait for the volume to heal'), mode: 'rolling', group: 'gluster'},
];

export type MaintenanceInput = {readonly host: HostName; readonly mode: 'on' | 'off'; readonly hours: number};

export const maintenanceNeeds: readonly ProbeId[] = [...planningProbes, 'glusterVolume'];

const flagStage: Stage = {id: 'leave-vip', title: t('prevent the controller from taking the VIP'), mode: 'parallel'};

export function planMaintenance(context: ActionContext<MaintenanceInput>): PlanResult {
  const controller = context.config.nodes.controllers.find(({hostname}) => hostname === context.input.host);
  if (controller === undefined) {
    return {kind: 'refusal', findings: drainEffects(context.snapshot, context.config, context.input.host)};
  }
  return context.input.mode === 'on' ? planOn(context, controller) : planOff(context, controller);
}

function planOn(context: ActionContext<MaintenanceInput>, controller: ControllerConfig): PlanResult {
  const {snapshot, config, input} = context;
  const effects = drainEffects(snapshot, config, input.host, 'orderly');
  const blockers = effects.filter(({level}) => level === 'critical');
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const moves = [...addressMoves(context, controller), ...slurmMoves(context), ...redisMoves(context)];
  const ways = drainsOf(controller)
    .flatMap(({out}) => out ?? [])
    .toReversed();
  const steps = [
    ...leaveNode(controller.hostname, config),
    ...moves,
    ...ways.flatMap((way) => way.steps(input.host, config, snapshot)),
  ];
  return {
    kind: 'plan',
    plan: compose(context, {
      title: t('put {host} into maintenance for {hours} h', {host: input.host, hours: input.hours}),
      stages: [
        leaveNodeStage,
        ...moveStages,
        flagStage,
        ...takeoverStages,
        ...sentinelSwitchStages,
        swapStage,
        ...ways.flatMap(({stages}) => stages),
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

function planOff(context: ActionContext<MaintenanceInput>, controller: ControllerConfig): PlanResult {
  const {snapshot, config, input} = context;
  const reading = readingOf(snapshot, 'reach', input.host);
  if (reading.kind === 'lost') {
    const params = {why: reading.error.what};
    return {
      kind: 'refusal',
      findings: [{code: 'PartNotSeen', level: 'critical', where: input.host, service: 'host', params}],
    };
  }
  const ways = drainsOf(controller).flatMap(({back}) => back ?? []);
  const flag = controller.services.keepalived ? [clearFlag('return-vip', input.host)] : [];
  return {
    kind: 'plan',
    plan: compose(context, {
      title: t('return {host} to service', {host: input.host}),
      stages: returnStages,
      steps: [
        ...ways.flatMap((way) => way.steps(input.host, config, snapshot)),
        ...returnNode(controller.hostname, config),
        ...redisReturns(context, controller),
        ...flag,
      ],
      notes: [
        ...ways.toReversed().flatMap((way) => way.notes?.(input.host, config, snapshot) ?? []),
        ...failback(context),
      ],
      mayLose: t('Nothing. Each service catches up with the other controllers before it serves clients again.'),
    }),
  };
}

type Shape = Pick<Plan, 'title' | 'stages' | 'steps' | 'notes' | 'mayLose'>;

function compose({input}: ActionContext<MaintenanceInput>, shape: Shape): Plan {
  const used = new Set(shape.steps.map(({stage}) => stage));
  return {
    ...shape,
    action: 'maintenance',
    danger: 'disruptive',
    target: input.host,
    stages: shape.stages.filter(({id}) => used.has(id)),
    decidedBy: {host: input.host, mode: input.mode, moves: shape.notes.map(({code}) => code).join(' ')},
  };
}

/** The flag first: from then on nothing sends clients there. If it holds the address, the address moves, watched and proven. */
function addressMoves(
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
    return moveSteps({
      view,
      from,
      to,
      config,
      keepFlagOnOwner: true,
      seconds: input.hours * 3600,
      reason: 'maintenance',
    });
  }
  return [setFlag({stage: flagStage.id, on: input.host, reason: 'maintenance', seconds: input.hours * 3600})];
}

function slurmMoves({snapshot, config, input}: ActionContext<MaintenanceInput>): readonly Step[] {
  const control = slurmControl(snapshot, config);
  if (control.inControl !== input.host) return [];
  const to = nextStandby(control, snapshot, [input.host]);
  return to === undefined ? [] : takeoverSteps(to, control, config);
}

function redisMoves({snapshot, config, input}: ActionContext<MaintenanceInput>): readonly Step[] {
  if (config.redis.mode === 'cluster')
    return awayFrom(onControllers(servingNodes({snapshot, config})), input.host).map((swap) =>
      swapStep(swap, swapStage.id),
    );
  const nodes = redisNodes(snapshot, config);
  const {master} = masterOf(nodes);
  if (master?.host !== input.host) return [];
  const [to] = promotable(nodes, master, config);
  if (to === undefined) return [];
  return sentinelSwitchSteps(
    master,
    to,
    nodes.filter(({host}) => host !== master.host && host !== to.host),
    config,
  );
}

/**
 * In cluster mode its masters stay where they moved, two on one machine: whose loss would stop Redis. So one of them comes back
 * with it, once its replica there is in step again (the steps before wait for that).
 */
function redisReturns(
  {snapshot, config, input}: ActionContext<MaintenanceInput>,
  {services}: ControllerConfig,
): readonly Step[] {
  if (!services.redis || config.redis.mode !== 'cluster') return [];
  const located = onControllers(servingNodes({snapshot, config}));
  return apart(located, ({host}) => host === input.host).map((swap) => swapStep(swap, spreadStage.id));
}

/**
 * The first of SlurmctldHost takes control back when it starts (docs/services.md#slurm-takeover): a second short interruption, said
 * beforehand.
 */
function failback({snapshot, config, input}: ActionContext<MaintenanceInput>): readonly Finding[] {
  const control = slurmControl(snapshot, config);
  const stopped = !isRunning(seenValue(readingOf(snapshot, 'slurm', input.host))?.slurmctld);
  if (control.isLeased || control.order[0] !== input.host || !stopped) return [];
  return [{code: 'PartMovesSlurm', level: 'info', where: input.host, service: 'slurm', params: {to: input.host}}];
}

function drainsOf({services}: ControllerConfig): readonly Drain[] {
  return managedServices.filter((id) => services[id]).flatMap((id) => operatedServices[id].drain ?? []);
}
