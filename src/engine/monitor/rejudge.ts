// Judges recorded snapshots by the current rules, one after another, as the poller would.

import {emptySnapshot, type Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {IncidentTracker} from '../incidents/tracker.ts';
import {judge} from './judge.ts';
import {keepHistory, priorHistory} from './snapshot-history.ts';

export function rejudge(snapshots: readonly Snapshot[], config: ClusterConfig): readonly Judgement[] {
  const tracker = new IncidentTracker(config);
  let history: readonly Snapshot[] = [];
  return snapshots.map((recorded) => {
    // A recording from an older version has no readings for probes that were added later.
    const snapshot = {...recorded, hosts: {...emptySnapshot(recorded.cluster, recorded.at).hosts, ...recorded.hosts}};
    const raw = judge({snapshot, config, history: priorHistory(snapshot, history)});
    history = keepHistory(history, snapshot);
    return tracker.follow(raw, snapshot);
  });
}
