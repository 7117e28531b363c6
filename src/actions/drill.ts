// Drill: plans one rehearsal of a failure from the catalogue, or says why it may not be run here and now.

import {controllersOf} from '../config/order.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {CanaryService, CanaryWay, DrillSpec, Predictions, StreamSpec} from '../core/drill/drill.ts';
import {asFinding, type Finding, type Statement} from '../core/finding.ts';
import {concat, type Text} from '../core/message.ts';
import type {PlanResult, Step} from '../core/plan.ts';
import type {HostName, ManagedService} from '../core/service.ts';
import {type ProbeId, polledProbes, readingOf, type Snapshot} from '../core/snapshot.ts';
import {t} from '../text/phrases.ts';
import type {ActionContext} from './action.ts';
import {aimsOf, drillById, roleNames, rolesOf} from './drills/catalogue.ts';
import type {DrillContext, DrillDefinition} from './drills/faults.ts';
import {step} from './step.ts';

// The canaries of a drill: which service is watched through which way, from this machine and from one controller.

/**
 * At most 50 operations a second and service (docs/services.md#drill-engine). A job is a process and a file: one a second. A knock costs two
 * packets, and its aim is a second: at a tenth of one the pause between knocks would be a part of what is measured.
 */
const pace: Readonly<Record<CanaryWay['kind'], {readonly periodMs: number; readonly timeoutMs: number}>> = {
  knock: {periodMs: 40, timeoutMs: 400},
  sql: {periodMs: 100, timeoutMs: 8_000},
  'sql-vip': {periodMs: 100, timeoutMs: 1_500},
  redis: {periodMs: 100, timeoutMs: 400},
  file: {periodMs: 200, timeoutMs: 60_000},
  job: {periodMs: 1_000, timeoutMs: 30_000},
  // Less than half of what nginx lets one address ask of an API (20 a second).
  web: {periodMs: 200, timeoutMs: 1_500},
};

/** Streams through every controller but the target; `vantage` is one of those, or null; `web`: the web services are watched too. */
export function streamsOf(
  config: ClusterConfig,
  target: HostName,
  observer: HostName | null,
  web: boolean,
): readonly StreamSpec[] {
  const others = (service: ManagedService): readonly HostName[] =>
    controllersOf(config, service)
      .map(({hostname}) => hostname)
      .filter((host) => host !== target);
  const sql = others('mariadb');
  const [mount] = others('glusterfs');
  const [client] = config.nodes.compute_nodes.length === 0 ? [] : others('slurm');
  const watched: StreamSpec[] = [];
  const add = (observer: StreamSpec['vantage'], service: CanaryService, through: string, way: CanaryWay): void => {
    const {periodMs, timeoutMs} = pace[way.kind];
    // From this machine a file is a process on the controller; beside the mount it is a system call.
    const slower = observer === 'console' && way.kind === 'file' ? 2 * periodMs : periodMs;
    watched.push({
      id: `${observer} ${service}@${through}`,
      service,
      vantage: observer,
      way,
      periodMs: slower,
      timeoutMs,
    });
  };
  if (others('keepalived').length > 0) add('console', 'keepalived', 'vip', {kind: 'knock'});
  for (const host of sql) add('console', 'mariadb', host, {kind: 'sql', host});
  if (others('redis').length > 0) add('console', 'redis', 'master', {kind: 'redis'});
  if (mount !== undefined) add('console', 'glusterfs', mount, {kind: 'file', host: mount});
  if (client !== undefined) add('console', 'slurm', client, {kind: 'job', host: client});
  if (web) add('console', 'web', 'vip', {kind: 'web'});
  if (observer === null) return watched;
  if (others('keepalived').length > 0) add('controller', 'keepalived', 'vip', {kind: 'knock'});
  if (sql.includes(observer)) add('controller', 'mariadb', observer, {kind: 'sql', host: observer});
  if (sql.length > 0 && others('keepalived').length > 0) add('controller', 'mariadb', 'vip', {kind: 'sql-vip'});
  if (others('redis').length > 0) add('controller', 'redis', 'master', {kind: 'redis'});
  if (others('glusterfs').includes(observer)) add('controller', 'glusterfs', observer, {kind: 'file', host: observer});
  if (client !== undefined && others('slurm').includes(observer))
    add('controller', 'slurm', observer, {kind: 'job', host: observer});
  if (web) add('controller', 'web', 'vip', {kind: 'web'});
  return watched;
}

/** null: they can be watched through the address while `target` is broken. Else why not, for plan and report. */
export function whyWebUnwatched(config: ClusterConfig, snapshot: Snapshot, target: HostName): Text | null {
  const others = (service: 'web' | 'keepalived'): readonly HostName[] =>
    controllersOf(config, service)
      .map(({hostname}) => hostname)
      .filter((host) => host !== target);
  if (others('web').length === 0) return t('the web services are not enabled on any other controller');
  if (others('keepalived').length === 0) return t('no other controller can take over the VIP');
  const deployed = others('web').some((host) => readingOf(snapshot, 'web', host).kind === 'seen');
  return deployed ? null : t('the web services were not found on any other controller; phase 6 deploys them');
}

/** The last in the columns' order: the address goes to the first, and a watcher should not watch itself. */
export function observerFor(config: ClusterConfig, target: HostName): HostName | null {
  const others = config.nodes.controllers.map(({hostname}) => hostname).filter((host) => host !== target);
  return others.at(-1) ?? null;
}

export type DrillInput = {
  readonly drill: string;
  /** Another controller than the drill would choose; where the drill is about a role it must have that role. */
  readonly target?: HostName;
};

export const drillNeeds: readonly ProbeId[] = [...polledProbes, ...(['glusterVolume', 'slurmCluster'] as const)];

/** Real seconds, and those of a lab, where nobody works meanwhile. */
const waits = {
  real: {preflightMs: 300_000, baselineMs: 30_000, healMs: 900_000},
  lab: {preflightMs: 1_000, baselineMs: 6_000, healMs: 240_000},
} as const;

/** Cluster-wide state (green, no lock, cooldown) is the preflight's: it is looked at when the drill begins, not before. */
export function planDrill(context: ActionContext<DrillInput>): PlanResult {
  const {input, config, snapshot} = context;
  const definition = drillById(input.drill);
  if (definition === undefined) return refusal({code: 'DrillUnknown', where: 'cluster', params: {drill: input.drill}});
  const chosen = targetOf(definition, context);
  const blockers = [...forbidden(definition, context), ...(typeof chosen === 'string' ? [] : [chosen])];
  if (typeof chosen !== 'string' || blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const roles = rolesOf(snapshot, config);
  const spec = specOf(definition, {config, snapshot, roles, target: chosen});
  return {
    kind: 'plan',
    plan: {
      action: 'drill',
      title: t('drill {drill} on {host}: {title}', {drill: definition.id, title: definition.title, host: chosen}),
      danger: definition.class === 'L' ? 'destructive' : 'disruptive',
      target: definition.class === 'L' ? config.cluster.name : chosen,
      stages: [{id: 'drill', title: concat`${definition.id}: ${definition.title}`, mode: 'parallel'}],
      steps: [drillStep(spec)],
      mayLose: lossOf(definition),
      notes: notesOf(spec),
      decidedBy: {drill: definition.id, target: chosen},
    },
  };
}

function drillStep(spec: DrillSpec): Step {
  const {waits: w, target} = spec;
  const whole = w.preflightMs + w.baselineMs + w.mostMs + w.healMs + 300_000;
  return step({
    stage: 'drill',
    on: target,
    title: concat`${spec.drill} ${spec.title}`,
    operation: {kind: 'drill', spec},
    timeoutMs: whole,
  });
}

function specOf(definition: DrillDefinition, context: DrillContext): DrillSpec {
  const {config, target} = context;
  const observer = observerFor(config, target);
  const webUnwatched = whyWebUnwatched(config, context.snapshot, target);
  const prediction = definition.predict(context);
  const predicted = webUnwatched === null ? withWeb(prediction) : prediction;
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
    streams: streamsOf(config, target, observer, webUnwatched === null).filter(
      ({way}) => definition.without?.includes(way.kind) !== true,
    ),
    ...(webUnwatched === null ? {} : {unwatched: {web: webUnwatched}}),
    waits: {...(config.lab ? waits.lab : waits.real), observeMs, mostMs},
    // The restore itself may need a few tries on a busy machine before the dead-man does the same.
    ttlSeconds: Math.ceil(mostMs / 1000) + (config.lab ? 20 : 60),
    predicted,
    aims: aimsOf(definition, context),
    lossless: ['mariadb', 'glusterfs'],
    recover: definition.extra?.recover ?? [],
    mustSee: definition.extra?.mustSee ?? [],
    mustRefuse: definition.extra?.mustRefuse ?? [],
  };
}

/** They are behind the address and share its gap; whatever else is lost, nginx and the services reach on another controller. */
function withWeb(predicted: Predictions): Predictions {
  return predicted.keepalived === undefined ? predicted : {...predicted, web: predicted.keepalived};
}

function notesOf({drill, unwatched = {}}: DrillSpec): readonly Finding[] {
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

function targetOf(
  definition: DrillDefinition,
  {snapshot, config, input}: ActionContext<DrillInput>,
): HostName | Finding {
  const roles = rolesOf(snapshot, config);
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
    const free = controllersOf(config, 'mariadb').filter(({hostname}) => hostname !== roles.vipOwner);
    return free.at(-1)?.hostname ?? wrong(t('there is no other controller'));
  }
  const bearer = roles[definition.target];
  // Power may be taken from any controller; a role is what the others are about.
  if (definition.fault === undefined && given !== undefined) return given;
  if (bearer === null) {
    const role = roleNames[definition.target];
    return {...base, code: 'DrillNoTarget', where: 'cluster', params: {...base.params, role}};
  }
  return given === undefined || given === bearer
    ? bearer
    : wrong(t('this drill must run on {host}, which has the role under test', {host: bearer}));
}

function forbidden(definition: DrillDefinition, {config, snapshot}: ActionContext<DrillInput>): readonly Finding[] {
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

function refusal(finding: Statement & Omit<Finding, 'level' | keyof Statement>): PlanResult {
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
