import type {ServiceId} from '../core/service.ts';
import {countingServices} from '../core/service.ts';
import type {ProbeId, Snapshot} from '../core/snapshot.ts';
import type {Judgement} from '../core/verdict.ts';
import {probesOf} from '../probes/services.ts';
import {type CollectDeps, collect} from './collect.ts';
import {judge} from './judge.ts';
import {mergeReadings} from './merge-readings.ts';

/** A second look must not make the answer late: what has not answered by then keeps its first reading. */
const secondReadMs = 1_500;
/** No question of a single look takes longer, unless its caller allows it: an answer about the rest is worth more than waiting. */
const firstReadMs = 6_000;
/** The same while a controller is lost: the first look took seconds already, and 6 s are promised for all. */
const secondReadAfterLossMs = 1_000;
/** A dead controller makes others' commands hang for a while: a mount for its ping-timeout, a ping of slurmctld for its own. */
const afterLossUntilMs = 4_200;

/** Probes that any judgement across services leans on, so a second look at one of them is a look at all. */
const witnesses: readonly ProbeId[] = ['reach', ...countingServices];

export type JudgedSnapshot = {readonly judgement: Judgement; readonly snapshot: Snapshot};

/** Collects and judges; where that is not ok, collects what is bad once more and judges both snapshots together. */
export async function readTwice(
  probes: readonly ProbeId[],
  deps: CollectDeps,
  signal: AbortSignal,
): Promise<JudgedSnapshot> {
  const first = await collect(
    probes,
    {timeoutMs: firstReadMs, ...deps, afterLossUntilMs: afterLossUntilMs - startUpMs()},
    signal,
  );
  const judged = judge({snapshot: first, config: deps.config, history: []});
  const again = suspects(probes, judged);
  if (judged.level === 'ok' && !judged.findings.some((finding) => needsSecondRead(finding.code))) {
    return {judgement: judged, snapshot: first};
  }
  if (again.length === 0 || signal.aborted) return {judgement: judged, snapshot: first};
  const limit = Object.values(judged.controllers).some((each) => each.reach === 'lost')
    ? secondReadAfterLossMs
    : secondReadMs;
  const timeoutMs = Math.min(limit, deps.timeoutMs ?? limit);
  const second = mergeReadings(
    first,
    await collect(again, {...deps, previous: first, timeoutMs, askPeers: false}, signal),
  );
  return {judgement: judge({snapshot: second, config: deps.config, history: [first]}), snapshot: second};
}

/** The 6 s count from the start of the command, which takes a second on a busy machine. 0 in a process that has run for longer. */
function startUpMs(): number {
  const uptimeMs = process.uptime() * 1000;
  return uptimeMs < 2000 ? Math.min(uptimeMs, 1200) : 0;
}

/** Said as `info` by a first look, and worth more if the second one sees it too. */
function needsSecondRead(code: string): boolean {
  return secondSample.has(code);
}

const secondSample: ReadonlySet<string> = new Set([
  'GlusterHealPending',
  'GaleraQueue',
  'GaleraLinkFlaps',
  'GaleraPeerDelayed',
  'GaleraDesynced',
  'GaleraLag',
]);

function suspects(probes: readonly ProbeId[], judged: Judgement): readonly ProbeId[] {
  const bad = new Set<ServiceId>(
    judged.findings.flatMap((finding) =>
      finding.service === undefined || finding.level === 'ok' ? [] : [finding.service],
    ),
  );
  const wanted = new Set<ProbeId>([...bad].flatMap((service) => probesOf(service)));
  // After a loss the peers are the witnesses, and what they said before they noticed it is worth nothing.
  const unreached = Object.values(judged.controllers).some((controller) => controller.reach === 'lost');
  if (unreached) for (const id of witnesses) wanted.add(id);
  return probes.filter((id) => wanted.has(id));
}

export {mergeReadings} from './merge-readings.ts'; // FORWARD
