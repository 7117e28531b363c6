// node add, replace and remove: the phases for the new list of machines, with what they would never do by themselves in between.

import {galeraEvidence, isPrimary} from '../../cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf} from '../../cluster/mariadb.ts';
import {controllerNamed, controllersOf, isController, withoutHosts} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {ActionInput} from '../../core/action-form.ts';
import type {Finding} from '../../core/finding.ts';
import {applyOverrides} from '../../core/finding.ts';
import type {Operation} from '../../core/operation.ts';
import type {PlanResult, Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {isRunning} from '../../core/service.ts';
import {expandHosts, foldHosts} from '../../core/slurm-conf.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {readingOf} from '../../core/snapshot.ts';
import {serverSettingsFile} from '../../core/written-files.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import type {Part} from '../compose.ts';
import {hostnames, inOrder, insertBefore, objection, part} from '../compose.ts';
import {planMaintenance} from '../maintenance.ts';
import {agreementOptions} from '../mariadb/deploy-server.ts';
import {distributionOn, platformNotes, surveyOf} from '../platform.ts';
import {masterOf, redisNodes} from '../redis/masters.ts';
import {allPhases, planSetup} from '../setup.ts';
import {drainSteps, stopSlurm} from '../slurm/leave.ts';
import {accountingHosts} from '../slurm/paths.ts';
import {check, converge, timeouts} from '../step.ts';
import {reshapeVolume} from './volume.ts';

/** `comes` are in the configuration and bare. `goes` are in it too, but for a dead one whose entry has become that of its successor. */
export type MembersInput = {readonly comes: readonly HostName[]; readonly goes: readonly HostName[]};

type Context = ActionContext<MembersInput>;

export function readMembers({comes = '', goes = ''}: ActionInput): MembersInput {
  return {comes: expandHosts(String(comes)), goes: expandHosts(String(goes))};
}

/** Asked again after a failure it plans what is still missing. */
export function planMembers(context: Context): PlanResult {
  const {
    snapshot,
    config,
    input: {comes, goes},
  } = context;
  const target = withoutHosts(config, goes);
  const nodes = new Set(hostnames(config.nodes.compute_nodes.filter((node) => !isController(config, node))));
  const [newcomer, leaver] = [comes, goes].map((hosts) => hosts.find((host) => !nodes.has(host)));
  const isOfControllers = newcomer !== undefined || leaver !== undefined;
  const volume = isOfControllers
    ? reshapeVolume(
        snapshot,
        target,
        goes.flatMap((host) => [host, controllerNamed(config, host)?.ip_address ?? host]),
      )
    : {part: inOrder(), snapshot, blockers: []};
  const away =
    leaver !== undefined && stillServes(snapshot, leaver)
      ? planMaintenance({...context, input: {host: leaver, mode: 'on', hours: 720}})
      : undefined;
  const phased = planSetup({...context, snapshot: volume.snapshot, config: target, input: allPhases});
  const {blockers, accepted} = applyOverrides(
    [...volume.blockers, ...(isOfControllers ? objections(context, target, newcomer, leaver) : [])],
    context.overrides,
  );
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  if (away?.kind === 'refusal') return away;
  if (phased.kind !== 'plan') return phased;
  if (comes.length > 0 && comes.every((host) => distributionOn(snapshot, host) === undefined))
    return {kind: 'refusal', findings: platformNotes(snapshot, config)};

  let whole = insertBefore(
    {...phased.plan, steps: phased.plan.steps.map(isOfControllers ? withoutRestart : (each) => each)},
    /^(?!prepare)/,
    volume.part,
  );
  if (isOfControllers) {
    whole = insertBefore(whole, /^mariadb-restart/, idleArbitrators(target));
    whole = insertBefore(whole, /^redis-restart/, forgetSentinels(target));
  }
  if (leaver !== undefined || (newcomer !== undefined && shiftsSlurm(snapshot, target)))
    whole = insertBefore(whole, /^slurm-(accounting|primary)/, pauseSlurm(context, target));
  const dead = leaver !== undefined && surveyOf(snapshot, leaver) === undefined ? [leaver] : [];
  const [added, removed] = [foldHosts(comes), foldHosts(goes)];
  return {
    kind: 'plan',
    plan: {
      ...phased.plan,
      ...inOrder(
        drained(
          context,
          target,
          goes.filter((host) => nodes.has(host)),
        ),
        isOfControllers ? timeToAgree(snapshot, target) : inOrder(),
        away?.plan ?? inOrder(),
        retired(context),
        whole,
      ),
      action: 'node',
      title:
        removed === ''
          ? t('add {hosts} to the cluster', {hosts: added})
          : added === ''
            ? t('remove {hosts} from the cluster', {hosts: removed})
            : t('replace {old} with {host}', {host: added, old: removed}),
      danger: leaver === undefined ? 'disruptive' : 'destructive',
      mayLose: isOfControllers
        ? t(
            'No data. The cluster cannot tolerate another controller failure until the run finishes. Slurm accepts no new jobs for several seconds; running jobs continue.',
          )
        : phased.plan.mayLose,
      notes: [
        ...[...accepted, ...dead.map((host) => objection('MembersKeepOff', {}, host))].map(
          (each): Finding => ({...each, level: 'warning'}),
        ),
        ...phased.plan.notes,
      ],
      without: dead,
    },
  };
}

/** Galera reads its list of members only to find them at a start, and each restart is one more change of the quorum. */
function withoutRestart(each: Step): Step {
  const {operation} = each;
  return operation.kind === 'file' && operation.path === serverSettingsFile
    ? {...each, operation: {...operation, marks: []}}
    : each;
}

/** Before the members change, and without a restart. */
function timeToAgree(snapshot: Snapshot, config: ClusterConfig): Part {
  const options = agreementOptions(config);
  const title = t('set the Galera membership timeouts');
  return part(
    'members-galera',
    title,
    galeraEvidence(snapshot, config).flatMap((each) =>
      options && each.kind === 'seen' && isPrimary(each.facts)
        ? {on: each.host, title, operation: converge('mariadb/provider-options', 'set', ...options)}
        : [],
    ),
  );
}

function stillServes(snapshot: Snapshot, host: HostName): boolean {
  return [
    seenValue(readingOf(snapshot, 'glusterfs', host))?.unit,
    seenValue(readingOf(snapshot, 'mariadb', host))?.unit,
    seenValue(readingOf(snapshot, 'slurm', host))?.slurmctld,
    ...(seenValue(readingOf(snapshot, 'redis', host))?.instances ?? []).map(({unit}) => unit),
  ].some(isRunning);
}

function objections(
  {snapshot, config}: Context,
  target: ClusterConfig,
  newcomer: HostName | undefined,
  leaver: HostName | undefined,
): readonly Finding[] {
  const found: Finding[] = [];
  const database = galeraEvidence(snapshot, target);
  const primary = database.flatMap((each) => (each.kind === 'seen' && isPrimary(each.facts) ? [each.facts] : []));
  if (database.length > 0 && primary.length === 0) found.push(objection('MembersNotServing', {service: 'MariaDB'}));
  // Replicas that still follow the address would copy the emptiness of the new machine.
  if (
    config.redis.mode === 'sentinel' &&
    controllersOf(config, 'redis').length > 0 &&
    masterOf(redisNodes(snapshot, config)).master === undefined
  )
    found.push(objection('MembersNotServing', {service: 'Redis'}));
  const peers = Object.values(snapshot.hosts.glusterfs).flatMap((reading) => seenValue(reading)?.peers ?? []);
  const isRebuilt = leaver === undefined && peers.some(({hostname}) => hostname === newcomer);
  if (
    config.redis.mode === 'cluster' &&
    !isRebuilt &&
    controllerNamed(config, newcomer ?? leaver ?? '')?.services.redis
  )
    found.push(objection('MembersRedisCluster', {}));
  if (leaver !== undefined && surveyOf(snapshot, leaver) === undefined) {
    const isReceived = Object.values(snapshot.hosts.reach).some((reading) => seenValue(reading)?.hears?.[leaver]);
    const votes = primary.length + (arbitratorOf(config) === undefined ? 0 : 1);
    if (
      isReceived ||
      peers.some(({hostname, connected}) => hostname === leaver && connected) ||
      Number(primary[0]?.status?.['wsrep_cluster_size']) > votes
    )
      found.push(objection('MembersStillAlive', {}, leaver));
  }
  for (const service of ['glusterfs', 'mariadb', 'redis'] as const) {
    const left = controllersOf(target, service).length;
    if (left < 3 && left < controllersOf(config, service).length)
      found.push({...objection('MembersTooFew', {service, left}), overridable: left > 0});
  }
  return found;
}

function drained({snapshot, config}: Context, target: ClusterConfig, nodes: readonly HostName[]): Part {
  const [on] = hostnames(controllersOf(target, 'slurm'));
  // After a run that failed late, Slurm no longer knows them.
  const isKnown = seenValue(snapshot.shared.slurmCluster)?.nodesTotal !== target.nodes.compute_nodes.length;
  return part(
    'members-drain',
    t('drain the nodes and wait for their jobs'),
    on === undefined || nodes.length === 0 || !isKnown
      ? []
      : drainSteps(on, foldHosts(nodes), 'is taken out for good', config),
  );
}

function retired({snapshot, config, input}: Context): Part {
  return part(
    'members-retire',
    t('prevent the removed hosts from rejoining'),
    input.goes
      .filter((host) => surveyOf(snapshot, host) !== undefined)
      .flatMap((on) => {
        const own =
          controllerNamed(config, on) === undefined
            ? []
            : ['keepalived*', 'nginx*', 'redis*', 'mariadb*', 'garb*', 'glusterd*'];
        return [
          {
            on,
            title: t('stop and disable the cluster services'),
            operation: converge('members/retire', 'retire', ...own, 'slurm*.service', 'hpcha-*'),
          },
          {
            on,
            title: t('unmount the volume'),
            operation: converge('members/forget-mount', 'forget', config.storage.gluster.mount_point),
          },
        ];
      }),
  );
}

function idleArbitrators(config: ClusterConfig): Part {
  const hosts = hostnames(
    config.nodes.controllers.filter((each) => !each.services.mariadb && each !== arbitratorOf(config)),
  );
  return part(
    'members-garb',
    t('stop the arbitrator'),
    hosts.map((on) => ({
      on,
      title: t('stop the arbitrator'),
      operation: converge('members/retire', 'retire', 'garb.service'),
    })),
  );
}

/** A sentinel never forgets another one by itself, and counts it for the majority. Counts do not tell: one may have gone and one come. */
function forgetSentinels(config: ClusterConfig): Part {
  const hosts = config.redis.mode === 'sentinel' ? hostnames(controllersOf(config, 'redis')) : [];
  const [name, others] = [config.redis.sentinel.master_name, hosts.length - 1];
  const title = t('Redis: remove departed members from the sentinels');
  const nobodyDown = String.raw`(?<![\s\S])(?![\s\S]*s_down)`;
  const reset = (list: string): Operation => ({
    kind: 'redis',
    port: 26379,
    look: {command: ['SENTINEL', list, name], matches: nobodyDown},
    commands: [['SENTINEL', 'RESET', name]],
  });
  return part(
    'members-redis',
    title,
    hosts.flatMap((on) =>
      ['SENTINELS', 'REPLICAS'].map((list) => ({
        on,
        title: t(
          list === 'SENTINELS'
            ? 'reset the sentinel if it lists a sentinel that is down'
            : 'reset the sentinel if it lists a replica that is down',
        ),
        operation: reset(list),
        after: [check('sentinel-agrees', {name, others})],
        timeoutMs: timeouts.unit,
      })),
    ),
    {mode: 'rolling'},
  );
}

function shiftsSlurm(snapshot: Snapshot, config: ClusterConfig): boolean {
  const runs = hostnames(controllersOf(config, 'slurm')).map((host) =>
    isRunning(seenValue(readingOf(snapshot, 'slurm', host))?.slurmctld),
  );
  return runs.slice(0, -1).includes(false);
}

/** Controllers know each other by their places in the list: with two lists at once, two could take control. */
function pauseSlurm(context: Context, config: ClusterConfig): Part {
  const idle = hostnames(controllersOf(config, 'slurm').filter((each) => !accountingHosts(config).includes(each)));
  const {steps} = stopSlurm({...context, config, input: {}});
  return inOrder(
    part(
      'members-slurmctld',
      t('stop the Slurm controllers'),
      steps.filter(({stage}) => stage === 'stop-slurmctld'),
      {mode: 'rolling'},
    ),
    part('members-slurmdbd', t('stop accounting'), [
      ...steps.filter(({stage}) => stage === 'stop-slurmdbd'),
      ...idle.map((on) => ({
        on,
        title: t('stop and disable slurmdbd'),
        operation: converge('members/retire', 'retire', 'slurmdbd.service'),
      })),
    ]),
  );
}
