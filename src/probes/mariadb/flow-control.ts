// Measures flow control between two snapshots. The server's own average since FLUSH does not reflect the current state.

import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {JudgeInput} from '../judge-types.ts';

/** A rate over a shorter interval is too noisy. */
const minSampleIntervalMs = 1_500;

type Sample = {readonly pausedNs: bigint; readonly at: number};

/**
 * Returns the share of time paused by flow control, from 0 to 1. Returns null if there is only one sample, the server
 * was restarted, or the interval is too short.
 */
export function flowControlShare(input: JudgeInput, host: HostName): number | null {
  const now = flowControlSample(input.snapshot, host);
  if (now === null) return null;
  for (const earlier of input.history) {
    const before = flowControlSample(earlier, host);
    if (before === null || now.at - before.at < minSampleIntervalMs) continue;
    const paused = now.pausedNs - before.pausedNs;
    // The times of the readings are not exactly those at which the server took its counter.
    return paused < 0n ? null : Math.min(1, Number(paused) / 1e6 / (now.at - before.at));
  }
  return null;
}

function flowControlSample(snapshot: Snapshot, host: HostName): Sample | null {
  const reading = readingOf(snapshot, 'mariadb', host);
  if (reading.kind !== 'seen') return null;
  const text = reading.value.status?.['wsrep_flow_control_paused_ns'];
  return text === undefined || !/^\d+$/.test(text) ? null : {pausedNs: BigInt(text), at: reading.at};
}
