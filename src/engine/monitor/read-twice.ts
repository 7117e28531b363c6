// Reads the cluster once, and quickly repeats the probes that showed a problem, because one bad sample is only a
// suspicion (docs/development/services.md#second-sample).

import {isNoResponse} from '../../base/core/error.ts';
import {essentialServices, type HostName, majorityOf, type ServiceId} from '../../base/core/service.ts';
import type {ProbeId, Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {serversBehind} from '../../probes/mariadb/judge-stall.ts';
import {probesForService} from '../../probes/services.ts';
import {presenceFromPeers} from '../cluster/presence.ts';
import type {Observed} from '../cluster/service-hosts.ts';
import {relationsOf} from '../findings/catalogue.ts';
import {type CollectDeps, collect} from './collect.ts';
import {followGalera} from './follow-galera.ts';
import {judge as judgeCluster} from './judge.ts';
import {mergeReadings} from './merge-readings.ts';

/** The timeout of the second collection. A probe that has not finished by then keeps its first reading. */
const secondReadMs = 1_500;
/**
 * The default timeout of each probe in the first collection. A timely result for the rest is worth more than waiting.
 */
const firstReadMs = 6_000;
/** The longest timeout of the second collection while a controller is unreachable. */
const secondReadAfterLossMs = 1_000;
/**
 * The deadline of both collections while a controller is unreachable. `status` must finish within 6 s, and a failover
 * keeps the CPUs busy, so more than a second remains for judging, printing and disconnecting.
 */
const bothAfterLossUntilMs = 4_700;
/** The second collection always gets this long, because only a second sample confirms a problem. */
const shortestSecondReadMs = 250;
/**
 * The deadline of the first collection while a controller is unreachable. Its failure blocks commands on the others for
 * a while, such as a mount until Gluster's ping-timeout, or a ping of slurmctld.
 */
const afterLossUntilMs = 4_000;
/** The first collection gets this long even after a slow start of the program, or it would read too little. */
const shortestFirstReadMs = 2_500;

/** The probes that provide the peers' evidence about an unreachable controller. */
const peerEvidenceProbes: readonly ProbeId[] = ['reach', ...essentialServices];

export type JudgedSnapshot = {readonly judgement: Judgement; readonly snapshot: Snapshot};

/**
 * Collects and judges. If there is a problem, repeats the affected probes and judges both snapshots together. The
 * deadlines count from `startedAt`, a value of `performance.now()`. A command passes 0 to include its own start-up.
 */
export async function readTwice(
  probes: readonly ProbeId[],
  {judge = judgeCluster, ...deps}: CollectDeps & {readonly judge?: typeof judgeCluster},
  signal: AbortSignal,
  startedAt = performance.now(),
): Promise<JudgedSnapshot> {
  const elapsedMs = (): number => performance.now() - startedAt;
  const quick = await collect(
    probes,
    {timeoutMs: firstReadMs, ...deps, afterLossUntilMs: Math.max(shortestFirstReadMs, afterLossUntilMs - elapsedMs())},
    signal,
  );
  // A right diagnosis is worth more than a quick one. The connections are open now, so the probes get more of the time.
  const first =
    isMostlyTimedOut({snapshot: quick, config: deps.config}) && !signal.aborted
      ? mergeReadings(quick, await collect(probes, {...deps, previous: quick}, signal))
      : quick;
  const judged = judge({snapshot: first, config: deps.config, history: []});
  const hasProblem = judged.level !== 'ok' || judged.findings.some(({code}) => relationsOf(code).needsSecondSample);
  const again = new Set(hasProblem ? probesToRepeat(probes, judged) : []);
  if (serversBehind({snapshot: first, config: deps.config}).size > 0) again.add('mariadb');
  if (again.size === 0 || signal.aborted) return {judgement: judged, snapshot: first};
  const limit = isAnyUnreachable(judged) ? timeoutAfterLossMs(elapsedMs()) : secondReadMs;
  const timeoutMs = Math.min(limit, deps.timeoutMs ?? limit);
  const repeat = {...deps, previous: first, timeoutMs, pingsFromPeers: false};
  const second = mergeReadings(first, await collect([...again], repeat, signal));
  const snapshot = await followGalera(first, second, deps, signal);
  return {judgement: judge({snapshot, config: deps.config, history: [first]}), snapshot};
}

/** The second collection gets the time that is left, so a late first one does not delay the result further. */
export function timeoutAfterLossMs(elapsedMs: number): number {
  return Math.max(shortestSecondReadMs, Math.min(secondReadAfterLossMs, bothAfterLossUntilMs - elapsedMs));
}

/** Timeouts on most controllers, none of which is known to be down, point to an overloaded host or a slow network. */
function isMostlyTimedOut(observed: Observed): boolean {
  const {snapshot, config} = observed;
  const hosts = config.nodes.controllers.map(({hostname}) => hostname);
  const hasTimedOut = (host: HostName): boolean =>
    Object.values(snapshot.hosts).some(
      ({[host]: reading}) => reading?.kind === 'lost' && isNoResponse(reading.error.code),
    );
  const isDown = (host: HostName): boolean => presenceFromPeers(observed, host).presence === 'lost';
  return hosts.filter(hasTimedOut).length >= majorityOf(hosts.length) && !hosts.some(isDown);
}

function isAnyUnreachable({controllers}: Judgement): boolean {
  return Object.values(controllers).some((controller) => controller.reach === 'lost');
}

function probesToRepeat(probes: readonly ProbeId[], judged: Judgement): readonly ProbeId[] {
  const affectedServices = new Set<ServiceId>(
    judged.findings.flatMap((finding) =>
      finding.service === undefined || finding.level === 'ok' ? [] : [finding.service],
    ),
  );
  const wanted = new Set<ProbeId>([...affectedServices].flatMap((service) => probesForService(service)));
  // The peers must be probed again, because their first readings may be from before they noticed the failure.
  if (isAnyUnreachable(judged)) for (const id of peerEvidenceProbes) wanted.add(id);
  return probes.filter((id) => wanted.has(id));
}
