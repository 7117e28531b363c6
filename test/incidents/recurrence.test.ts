// A cause that recurs within a minute continues its incident. The failover times still count from the recurrence.

import {join} from 'node:path';
import {expect, it} from 'vitest';
import {readRecording} from '../../src/terminal/cli/read-recording.ts';
import {judgeRecording} from '../../src/terminal/cli/replay/rejudge.ts';
import {withUnread} from './rearranged-recording.ts';
import {shiftTimes} from './shift-times.ts';

it('an earlier short outage of the same controller does not lengthen the failover times', async () => {
  const recording = await readRecording(join(import.meta.dirname, 'recorded/power-off-quick-return.hpcha'));
  const alone = judgeRecording(recording, '');
  const healthyAt = alone.moments.find(({today}) => today.level === 'ok').today.at;
  const events = recording.events.filter(({event}) => event.snapshot?.at >= healthyAt);
  const before = Array.from({length: 40}, (_, second) => {
    const healthy = shiftTimes(events[0].event.snapshot, (second - 40) * 1000);
    const snapshot = second >= 5 && second < 20 ? withUnread(healthy, 'server1') : healthy;
    return {event: {...events[0].event, snapshot}};
  });

  const {incidents} = judgeRecording({...recording, events: [...before, ...events]}, '');

  expect(incidents.map(({since}) => since < healthyAt)).toEqual([true]);
  expect(incidents[0].moves).toEqual(alone.incidents[0].moves);
});
