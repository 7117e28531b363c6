// Requests with the same Idempotency-Key create at most one job.

import {expect, it, vi} from 'vitest';
import {WebRefusal} from '../../../src/portal/app/web-refusal.ts';
import {submitOnce} from '../../../src/portal/jobs/submit-once.ts';
import {memoryRedis} from '../../browser/chromium/site/memory-redis.ts';
import {memorySessions} from '../support/memory-stores.ts';

function service() {
  const sessions = memorySessions();
  const redis = memoryRedis(sessions);
  const sbatch = vi.fn(async () => ({id: String(sbatch.mock.calls.length)}));
  const send = (unix = 'kim', content = 'script') =>
    submitOnce(
      {redis: () => redis},
      {getDecorator: () => ({claims: {unix}}), headers: {'idempotency-key': 'key'}},
      content,
      sbatch,
    );
  return {sessions, sbatch, send};
}

it('gives concurrent requests one job, but another user or script its own', async () => {
  const {send} = service();
  expect(await Promise.all([send(), send()])).toEqual([{id: '1'}, {id: '1'}]);
  expect([await send('lee'), await send('kim', 'changed')]).toEqual([{id: '2'}, {id: '3'}]);
});

it('submits again after Slurm has rejected the job', async () => {
  const {sbatch, send} = service();
  sbatch.mockRejectedValueOnce(new WebRefusal('job-refused', {why: 'limit'}));
  await expect(send()).rejects.toMatchObject({refusal: 'job-refused'});
  expect(await send()).toEqual({id: '2'});
});

it('does not submit again if the outcome is unknown, or while Redis is down', async () => {
  const {sbatch, send, sessions} = service();
  sbatch.mockRejectedValueOnce(new WebRefusal('helper-failed', {why: 'killed'}));
  await expect(send()).rejects.toMatchObject({refusal: 'helper-failed'});
  await expect(send()).rejects.toMatchObject({refusal: 'submit-unknown'});
  sessions.away = true;
  await expect(send()).rejects.toMatchObject({refusal: 'submit-unrecorded'});
  expect(sbatch).toHaveBeenCalledOnce();
});
