// The mark "waiting for an accounting index" in job_state: which bytes are cleared, and that no others change.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {withoutWaitingMarks} from '../../src/controller/supervisor/state/accounting-index.ts';

const noValue = 0xfffffffffffffffen;

function header(protocol: number): Buffer {
  return Buffer.concat([Buffer.from('\0\0\0\x11PROTOCOL_VERSION\0'), Buffer.from([protocol, 0]), Buffer.alloc(12)]);
}

/** The fields from job_id to last_sched_eval, followed by an unrelated NO_VAL64. */
function record(id: number, index: bigint, lastSchedEval = 1_798_296_864n): Buffer {
  const bytes = Buffer.alloc(112);
  bytes.writeUInt32BE(id, 0);
  bytes.writeBigUInt64BE(index, 48);
  bytes.writeBigUInt64BE(lastSchedEval, 96);
  bytes.writeBigUInt64BE(noValue, 104);
  return bytes;
}

it('clears the index of exactly the waiting jobs', () => {
  const jobs = fc.uniqueArray(fc.tuple(fc.integer({min: 1, max: 67_043_328}), fc.boolean()), {selector: ([id]) => id});
  fc.assert(
    fc.property(jobs, fc.integer({min: 36, max: 41}), (queue, protocol) => {
      const state = (mark: bigint) =>
        Buffer.concat([header(protocol), ...queue.map(([id, waits]) => record(id, waits ? mark : 77n))]);
      expect(withoutWaitingMarks(state(noValue), new Set(queue.map(([id]) => id)))).toEqual({
        content: state(0n),
        jobs: queue.filter(([, waits]) => waits).map(([id]) => id),
      });
    }),
    {seed: 4},
  );
});

it.each([
  ['of Slurm 24.11', Buffer.concat([header(42), record(5, noValue)])],
  ['whose job has no directory', Buffer.concat([header(38), record(6, noValue)])],
  ['without a time after the value', Buffer.concat([header(38), record(5, noValue, 0n)])],
  ['that ends after the value', Buffer.concat([header(38), record(5, noValue).subarray(0, 60)])],
])('leaves a state %s unchanged', (_what, content) => {
  expect(withoutWaitingMarks(content, new Set([5]))).toEqual({content, jobs: []});
});
