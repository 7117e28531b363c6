// Judges one member's group communication: an unsettled state, and delayed peers
// (docs/development/services.md#galera-thresholds).

import type {Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {RespondingMember, Status} from '../../engine/cluster/mariadb.ts';
import {conditionDurationMs} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';
import {nodeFinding} from './findings.ts';

/** A normal view change passes through the non-operational states within seconds. */
const unsettledCriticalMs = 30_000;
const delayedCriticalMs = 5 * 60_000;

export function linkFindings(input: JudgeInput, speaker: RespondingMember): readonly Finding[] {
  return [...unsettledFindings(input, speaker), ...delayedFindings(input, speaker)];
}

function unsettledFindings(input: JudgeInput, speaker: RespondingMember): readonly Finding[] {
  const state = speaker.status['wsrep_evs_state'];
  if (!isUnsettled(speaker.status)) return [];
  const durationMs = conditionDurationMs(input, (earlier) => isUnsettled(statusIn(earlier, speaker.host)));
  return [
    nodeFinding(speaker, levelByDuration(durationMs, unsettledCriticalMs), {
      code: 'GaleraLinkFlaps',
      params: {state: state ?? ''},
    }),
  ];
}

function isUnsettled(status: Status | null): boolean {
  const state = status?.['wsrep_evs_state'];
  return state !== undefined && state !== 'OPERATIONAL';
}

function delayedFindings(input: JudgeInput, speaker: RespondingMember): readonly Finding[] {
  const delayed = delayedPeers(speaker.status);
  if (delayed.length === 0) return [];
  const any = conditionDurationMs(input, (earlier) => delayedPeers(statusIn(earlier, speaker.host)).length > 0);
  // The list changes whenever a peer enters or leaves it. What counts is how long any one peer has stayed in it.
  const longest = delayed.reduce<number | null>((most, peer) => {
    const durationMs = conditionDurationMs(input, (earlier) =>
      delayedPeers(statusIn(earlier, speaker.host)).includes(peer),
    );
    return durationMs === null ? most : Math.max(most ?? 0, durationMs);
  }, null);
  const level = levelByDuration(longest ?? (any === null ? null : 0), delayedCriticalMs);
  return [
    nodeFinding(speaker, level, {
      code: 'GaleraPeerDelayed',
      params: {delayed: speaker.status['wsrep_evs_delayed'] ?? ''},
    }),
  ];
}

/** Extracts the peer ids from `uuid:address:count,…`. */
function delayedPeers(status: Status | null): readonly string[] {
  const entries = (status?.['wsrep_evs_delayed'] ?? '').split(',');
  return entries.flatMap((entry) => entry.trim().split(':')[0] || []);
}

/** The first sample is info, consecutive samples are a warning, and `criticalMs` or longer is critical. */
function levelByDuration(durationMs: number | null, criticalMs: number): 'info' | 'warning' | 'critical' {
  if (durationMs === null) return 'info';
  return durationMs >= criticalMs ? 'critical' : 'warning';
}

function statusIn(snapshot: Snapshot, host: HostName): Status | null {
  const reading = readingOf(snapshot, 'mariadb', host);
  return reading.kind === 'seen' ? reading.value.status : null;
}
