// Rearranges the snapshots of a recording, and judges the new sequence.

import {join} from 'node:path';
import {withHostReading} from '../../src/base/core/snapshot.ts';
import {readRecording} from '../../src/terminal/cli/read-recording.ts';
import {judgeRecording} from '../../src/terminal/cli/replay/rejudge.ts';
import {lost} from '../probes/support/readings.ts';
import {shiftTimes} from './shift-times.ts';

/** Marks a planned operation on every controller. */
export function duringOperation(snapshot, order) {
  return Object.entries(snapshot.hosts.host).reduce((each, [host, reading]) => {
    const value = {...reading.value, orders: [order]};
    return withHostReading(each, 'host', host, {...reading, value});
  }, snapshot);
}

/** The reading of a probe that timed out at the time of the snapshot. */
export function timedOut({at}) {
  return {...lost('timed out'), at};
}

/** Makes probes of one controller time out, by default all of them. */
export function withUnread(snapshot, host, probes = Object.keys(snapshot.hosts)) {
  return probes.reduce((each, probe) => withHostReading(each, probe, host, timedOut(snapshot)), snapshot);
}

export async function openRecording(name: string) {
  const recording = await readRecording(join(import.meta.dirname, `recorded/${name}.hpcha`));
  const judge = (events) => judgeRecording({...recording, events}, name).moments.map(({today}) => today);
  const judged = judge(recording.events);
  const eventAt = ({at}) => recording.events.findLast(({event}) => event.snapshot?.at === at).event;
  const healthy = eventAt(judged.find(({level}) => level === 'ok'));
  const atSecond = (snapshot, second) => ({
    event: {...healthy, snapshot: shiftTimes(snapshot, healthy.snapshot.at + second * 1000 - snapshot.at)},
  });
  return {
    healthy: healthy.snapshot,
    snapshotsWith: (code: string) =>
      judged.filter(({findings}) => findings.some((each) => each.code === code)).map((each) => eventAt(each).snapshot),
    /** Judges one snapshot per second, starting at the time of `healthy`. */
    judgeEachSecond: (snapshots) => judge(snapshots.map(atSecond)),
  };
}
