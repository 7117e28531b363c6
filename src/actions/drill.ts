// Plans one drill from the catalogue, or explains why it cannot run on this cluster now.

import type {DrillSpec, Predictions} from '../base/core/drill/drill.ts';
import {asFinding, type Finding, type FindingStatement} from '../base/core/finding.ts';
import {concat, type Text} from '../base/core/message.ts';
import type {PlanResult, Step} from '../base/core/plan.ts';
import type {HostName} from '../base/core/service.ts';
import {type ProbeId, polledProbes, readingOf} from '../base/core/snapshot.ts';
import {t} from '../base/text/phrases.ts';
import {controllersWith} from '../engine/config/hosts.ts';
import type {ActionContext} from './action.ts';
import {canaryStreams, chooseObserver, whyWebUnwatched} from './drills/canaries.ts';
import {downtimeTargets, drillById} from './drills/catalogue.ts';
import type {DrillContext, DrillDefinition} from './drills/definition.ts';
import {currentRoles, roleNames} from './drills/roles.ts';
import {step} from './step.ts';

export type DrillInput = {
  readonly drill: string;
  /**
   * Overrides the controller that the drill would choose. If the drill targets a role, the controller must have that
   * role.
   */
  readonly target?: HostName;
};

export const drillNeeds: readonly ProbeId[] = [...polledProbes, ...(['glusterVolume', 'slurmCluster'] as const)];

/** A lab has no users, so its waits are much shorter. */
const waits = {
  real: {preflightMs: 300_000, baselineMs: 30_000, healMs: 900_000},
  lab: {preflightMs: 1_000, baselineMs: 6_000, healMs: 240_000},
} as const;

/**
 * The drill's preflight checks the state of the cluster (health, lock, cooldown) when the drill starts, so this
 * function does not.
 */
export function planDrill(context: ActionContext<DrillInput>): PlanResult {
  const {input, config, snapshot} = context;
  const definition = drillById(input.drill);
  if (definition === undefined) return refusal({code: 'DrillUnknown', where: 'cluster', params: {drill: input.drill}});
  const targetOrRefusal = chooseTarget(definition, context);
  const blockers = [
    ...drillBlockers(definition, context),
    ...(typeof targetOrRefusal === 'string' ? [] : [targetOrRefusal]),
  ];
  if (typeof targetOrRefusal !== 'string' || blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const roles = currentRoles(snapshot, config);
  const spec = buildSpec(definition, {config, snapshot, roles, target: targetOrRefusal});
  return {
    kind: 'plan',
    plan: {
      action: 'drill',
      title: t('drill {drill} on {host}: {title}', {
        drill: definition.id,
        title: definition.title,
        host: targetOrRefusal,
      }),
      danger: definition.class === 'L' ? 'destructive' : 'disruptive',
      target: definition.class === 'L' ? config.cluster.name : targetOrRefusal,
      stages: [{id: 'drill', title: concat`${definition.id}: ${definition.title}`, mode: 'parallel'}],
      steps: [drillStep(spec)],
      mayLose: lossOf(definition),
      notes: unwatchedNotes(spec),
      decidedBy: {drill: definition.id, target: targetOrRefusal},
    },
  };
}

function drillStep(spec: DrillSpec): Step {
  const {waits: limits, target} = spec;
  const totalMs = limits.preflightMs + limits.baselineMs + limits.mostMs + limits.healMs + 300_000;
  return step({
    stage: 'drill',
    on: target,
    title: concat`${spec.drill} ${spec.title}`,
    operation: {kind: 'drill', spec},
    timeoutMs: totalMs,
  });
}

function buildSpec(definition: DrillDefinition, context: DrillContext): DrillSpec {
  const {config, target} = context;
  const observer = chooseObserver(config, target);
  const webUnwatched = whyWebUnwatched(config, context.snapshot, target);
  const predicted = withServicesBehindVip(definition.predict(context), {
    web: webUnwatched === null,
    ssh: typeof config.network.vip_ssh_port === 'number',
  });
  const slowest = Math.max(0, ...Object.values(predicted).map((value) => value ?? 0));
  const observeMs = Math.max(slowest + 6_000, (definition.lasts ?? 8) * 1000);
  const mostMs = Math.max(2 * slowest + 15_000, observeMs + 15_000);
  const injected = injectionsOf(definition, context);
  return {
    drill: definition.id,
    class: definition.class,
    title: definition.title,
    target,
    vantage: observer,
    ...injected,
    streams: canaryStreams(config, target, observer, webUnwatched === null).filter(
      ({way}) => definition.without?.includes(way.kind) !== true,
    ),
    ...(webUnwatched === null ? {} : {unwatched: {web: webUnwatched}}),
    waits: {...(config.lab ? waits.lab : waits.real), observeMs, mostMs},
    // On a busy host the restore may need several attempts before the dead-man timer should take over.
    ttlSeconds: Math.ceil(mostMs / 1000) + (config.lab ? 20 : 60),
    predicted,
    aims: downtimeTargets(definition, context),
    lossless: ['mariadb', 'glusterfs'],
    recover: definition.extra?.recover ?? [],
    mustSee: definition.extra?.mustSee ?? [],
    mustRefuse: definition.extra?.mustRefuse ?? [],
  };
}

/**
 * The web services and ssh are behind the VIP and share its downtime. Their other dependencies remain available on
 * another controller.
 */
function withServicesBehindVip(predicted: Predictions, watched: Readonly<Record<'web' | 'ssh', boolean>>): Predictions {
  const {keepalived} = predicted;
  if (keepalived === undefined) return predicted;
  return {...predicted, ...(watched.web && {web: keepalived}), ...(watched.ssh && {ssh: keepalived})};
}

function unwatchedNotes({drill, unwatched = {}}: DrillSpec): readonly Finding[] {
  return Object.entries(unwatched).map(([service, why]) => ({
    ...({code: 'DrillServiceUnwatched', level: 'info', where: 'cluster'} as const),
    params: {drill, service, why},
  }));
}

function injectionsOf(definition: DrillDefinition, context: DrillContext): Pick<DrillSpec, 'injections' | 'restore'> {
  if (definition.injections !== undefined) return definition.injections(context);
  const on = context.target;
  if (definition.fault === undefined) return {injections: [{via: 'power', on}], restore: ''};
  const {inject, restore} = definition.fault(context);
  return {injections: [{via: 'script', on, script: inject}], restore};
}

function chooseTarget(
  definition: DrillDefinition,
  {snapshot, config, input}: ActionContext<DrillInput>,
): HostName | Finding {
  const roles = currentRoles(snapshot, config);
  const given = input.target;
  const hosts = config.nodes.controllers.map(({hostname}) => hostname);
  const base = {level: 'critical', params: {drill: definition.id}} as const;
  const wrong = (why: Text): Finding => ({
    ...base,
    code: 'DrillWrongTarget',
    where: 'cluster',
    params: {...base.params, given: given ?? '', why},
  });
  if (given !== undefined && !hosts.includes(given)) return wrong(t('it is not a controller of this cluster'));
  if (definition.target === 'bystander') {
    if (given !== undefined) return given === roles.vipOwner ? wrong(t('it holds the VIP')) : given;
    const candidates = controllersWith(config, 'mariadb').filter(({hostname}) => hostname !== roles.vipOwner);
    return candidates.at(-1)?.hostname ?? wrong(t('there is no other controller'));
  }
  const roleHolder = roles[definition.target];
  // Any controller can be powered off. Every other fault must hit the controller that has the role.
  if (definition.fault === undefined && given !== undefined) return given;
  if (roleHolder === null) {
    const role = roleNames[definition.target];
    return {...base, code: 'DrillNoTarget', where: 'cluster', params: {...base.params, role}};
  }
  return given === undefined || given === roleHolder
    ? roleHolder
    : wrong(t('this drill must run on {host}, which has the role under test', {host: roleHolder}));
}

function drillBlockers(definition: DrillDefinition, {config, snapshot}: ActionContext<DrillInput>): readonly Finding[] {
  const found: Finding[] = [];
  const params = {drill: definition.id, title: definition.title};
  if (definition.class === 'L' && !config.lab)
    found.push({code: 'DrillLabOnly', level: 'critical', where: 'cluster', params});
  const count = config.nodes.controllers.length;
  if (count < 3) found.push({code: 'DrillTooFew', level: 'critical', where: 'cluster', params: {count}});
  for (const {hostname} of config.nodes.controllers) {
    const reading = readingOf(snapshot, 'reach', hostname);
    if (reading.kind === 'seen') continue;
    const why = reading.kind === 'lost' ? reading.error.what : t('the host was not probed');
    found.push({code: 'ControllerUnseen', level: 'critical', where: hostname, service: 'host', params: {why}});
  }
  return found;
}

function refusal(finding: FindingStatement & Omit<Finding, 'level' | keyof FindingStatement>): PlanResult {
  return {kind: 'refusal', findings: [asFinding({...finding, level: 'critical'})]};
}

function lossOf(definition: DrillDefinition): Text {
  switch (definition.class) {
    case 'P':
      return t('No stored data. A service may respond slowly for a few seconds.');
    case 'W':
      return t(
        'No write that Galera or GlusterFS has acknowledged. Redis and Slurm may lose the last second or two of writes. Expect a brief outage.',
      );
    case 'L':
      return t(
        'Possibly all data in this lab. Faults of this class can destroy data if a service is less safe than expected.',
      );
  }
}
