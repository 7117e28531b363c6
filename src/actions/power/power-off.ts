// Plans `power off`. With `--all`, a first plan shuts down the nodes and stops the services under the cluster lock, and
// a second one shuts down the controllers.

import {applyOverrides, type Finding, sortFindings} from '../../base/core/finding.ts';
import {concat, type Text} from '../../base/core/message.ts';
import type {Plan, PlanResult} from '../../base/core/plan.ts';
import {isPoweredOff} from '../../base/core/power.ts';
import {readingValue} from '../../base/core/reading.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {isConfirmedOff} from '../../engine/cluster/powered-off.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import {slurmView} from '../../engine/cluster/slurm.ts';
import type {ActionContext} from '../action.ts';
import {hostnames} from '../hostnames.ts';
import {inputError} from '../input-validation.ts';
import {inSequence} from '../plan-fragment.ts';
import {losesLeaseQuorum} from '../slurm/effects.ts';
import {planStop} from '../stop.ts';
import {isKnownToRun, powerOf, unusableBmcFindings} from './host-power.ts';
import type {PowerInput} from './input.ts';
import {emptyNodes, jobBlockers} from './jobs.ts';
import {shutDown, switchPower} from './steps.ts';

type Context = ActionContext<PowerInput>;

export function planPowerOff(context: Context): PlanResult {
  const {snapshot, config, input, overrides} = context;
  const hosts = input.hosts.filter((host) => !isPoweredOff(powerOf(snapshot, host)));
  const controllers = hostnames(config.nodes.controllers);
  // etcd keeps running during maintenance, and it may be the only service of a witness.
  const areVotesNeeded = losesLeaseQuorum(slurmView({snapshot, config}), hosts);
  const serving = hosts.filter((host) => controllers.includes(host) && (areVotesNeeded || mayServe(context, host)));
  const {blockers, accepted} = applyOverrides(
    [...accessBlockers(context, hosts), ...jobBlockers(context), ...(input.isWholeSite ? [] : serving.map(inService))],
    overrides,
  );
  if (blockers.length > 0) return {kind: 'refusal', findings: sortFindings(blockers)};
  const selected = input.force ? hosts : hosts.filter((host) => powerOf(snapshot, host).sshError === null);
  const off = controllers.filter((host) => isConfirmedOff(context, host));
  const plan: Plan = {
    action: 'power',
    ...describe(context, accepted),
    ...inSequence(emptyNodes(context), input.force ? switchPower('off', selected) : shutDown(snapshot, selected)),
    notes: [
      ...accepted.map((finding): Finding => ({...finding, level: 'warning'})),
      ...unusableBmcFindings(snapshot, hosts, 'warning'),
    ],
    without: controllers.filter((host) => hosts.includes(host) || off.includes(host)),
    decidedBy: {},
  };
  if (!input.isWholeSite) return {kind: 'plan', plan};
  const nodes = selected.filter((host) => !controllers.includes(host) && host !== snapshot.power?.ownHost);
  const areServicesStopped = !controllers.some((host) => runsServices(context, host));
  return nodes.length === 0 && areServicesStopped
    ? {kind: 'plan', plan}
    : planNodesAndServices(context, plan, nodes, off);
}

/** The nodes go first, because they unmount the volume while they shut down. */
function planNodesAndServices(
  context: Context,
  whole: Plan,
  nodes: readonly HostName[],
  off: readonly HostName[],
): PlanResult {
  const overrides = [...context.overrides, ...off.map((host) => `ControllerUnseen:${host}`)];
  const stop = planStop({...context, input: {}, overrides});
  if (stop.kind === 'refusal') return stop;
  const fragments = inSequence(emptyNodes(context), shutDown(context.snapshot, nodes), stop.plan);
  return {kind: 'plan', plan: {...whole, ...fragments, without: off, continues: true, decidedBy: stop.plan.decidedBy}};
}

function describe(
  {snapshot, config, input}: Context,
  accepted: readonly Finding[],
): Pick<Plan, 'title' | 'danger' | 'target' | 'mayLose'> {
  const cluster = config.cluster.name;
  const hosts = compressHostlist(input.hosts);
  const dangerous = {danger: 'destructive', target: cluster} as const;
  const unverified = compressHostlist(input.hosts.filter((host) => powerOf(snapshot, host).isOwnBmc !== true));
  const cutLoss = t('Data that these hosts have not yet written to disk, and the work of their jobs.');
  const risk = t('The BMC of {hosts} could not be identified, so a wrong address would hit another machine.', {
    hosts: unverified,
  });
  if (input.force)
    return {
      ...dangerous,
      title: t('cut the power of {hosts}', {hosts}),
      mayLose: unverified === '' ? cutLoss : concat`${cutLoss} ${risk}`,
    };
  const mayLose = shutdownLoss(accepted);
  if (input.isWholeSite)
    return {
      ...dangerous,
      title: t('shut down the nodes, the services and the controllers of {cluster}', {cluster}),
      mayLose,
    };
  return {danger: 'disruptive', target: hosts, title: t('shut down {hosts}', {hosts}), mayLose};
}

function shutdownLoss(accepted: readonly Finding[]): Text {
  if (accepted.some(({code}) => code === 'PowerJobsRunning'))
    return t('Running jobs are requeued, or cancelled if they cannot be requeued. Pending jobs stay queued.');
  if (accepted.some(({service}) => service === 'slurm')) return t('The work of any running jobs.');
  return t('Nothing. No job is running, and pending jobs stay queued.');
}

/** A shutdown needs ssh, and cutting the power needs the BMC. */
function accessBlockers({snapshot, input}: Context, hosts: readonly HostName[]): readonly Finding[] {
  if (input.force) {
    const host = snapshot.power?.ownHost;
    if (host !== undefined && hosts.includes(host))
      throw inputError('power', t('cannot cut the power of {host}, because this command runs there', {host}));
    return unusableBmcFindings(snapshot, hosts, 'critical');
  }
  return hosts.flatMap((host): readonly Finding[] => {
    const power = powerOf(snapshot, host);
    // A dead node whose BMC is dead too must not prevent the shutdown of the site.
    if (power.sshError === null || (input.isWholeSite && !isKnownToRun(power))) return [];
    return [
      {code: 'PowerNoShutdown', level: 'critical', where: host, service: 'host', params: {why: power.sshError.what}},
    ];
  });
}

/** Whether the other controllers may depend on this one. A service that could not be read counts as running. */
function mayServe(context: Context, host: HostName): boolean {
  const {presence} = presenceFromPeers(context, host);
  if (presence !== 'reached') return presence === 'alive';
  const isUnread = (probe: 'mariadb' | 'slurm' | 'glusterfs'): boolean =>
    readingOf(context.snapshot, probe, host).kind === 'lost';
  return runsServices(context, host) || isUnread('mariadb') || isUnread('slurm') || isUnread('glusterfs');
}

/** `maintenance on` and `stop` both stop these. */
function runsServices({snapshot}: Context, host: HostName): boolean {
  return [
    readingValue(readingOf(snapshot, 'mariadb', host))?.unit,
    readingValue(readingOf(snapshot, 'slurm', host))?.slurmctld,
    readingValue(readingOf(snapshot, 'glusterfs', host))?.unit,
  ].some(isRunning);
}

function inService(host: HostName): Finding {
  return {
    code: 'PowerControllerInService',
    level: 'critical',
    where: host,
    service: 'host',
    params: {},
    overridable: true,
  };
}
