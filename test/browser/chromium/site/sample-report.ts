// A report of December 2026 with two jobs, whose owners have Korean and hostile names.

import {readUsage} from '../../../../src/engine/report/read-usage.ts';
import type {Report} from '../../../../src/engine/report/report.ts';

const [from, until] = [Date.UTC(2026, 11) / 1000, Date.UTC(2027, 0) / 1000];
const month = {name: '2026-12', start: '2026-12-01T00:00:00', end: '2027-01-01T00:00:00', from, until};
const sacct = ['물리학과|kim|cpu=64,gres/gpu=2', '=1+1|<img src=x>|cpu=16']
  .map((job, index) => `${index}|${job}|${from}|${from + 300}|${from + 5700}|00:00:00|20:00:00|180\n`)
  .join('');

export async function sampleReport(): Promise<Report> {
  return {
    cluster: 'lab',
    from: month.start,
    to: month.end,
    zoneOffsetMinutes: 0,
    selection: '',
    usage: await readUsage(async (_, onChunk) => onChunk(Buffer.from(sacct)), [month], {}),
    availability: [{month: month.name, upMs: 2_678_000_000, downMs: 400_000, unobservedMs: 0}],
    incidents: [],
    verifications: [{at: from * 1000, host: 'server1', kind: 'dump', passed: true}],
    drills: [{at: from * 1000, runId: 'a1f3c2', title: 'drill: power off server1', passed: true}],
    problems: ['the history on server3 was not read: connection refused'],
  };
}
