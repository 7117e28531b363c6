// Makes a submission happen once, however often a request with the same Idempotency-Key arrives at any controller.

import {hash} from 'node:crypto';
import type {FastifyRequest} from 'fastify';
import {retry} from '../../base/system/retry.ts';
import type {WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {callerOf} from '../session/gate.ts';

const keptSeconds = 24 * 3600;
/** This is longer than sbatch may take. */
const patienceMs = 40_000;

/**
 * The key is claimed before Slurm is called, and released only if no job can have resulted. A repetition therefore
 * gets the first result, or `submit-unknown`. `content` is part of the key, so a corrected request is a new one.
 */
export async function submitOnce(
  context: WebContext,
  request: FastifyRequest,
  content: unknown,
  submit: () => Promise<unknown>,
): Promise<unknown> {
  const given = request.headers['idempotency-key'];
  if (given === undefined) return submit();
  const key = `hpcha:web:submission:1:${hash('sha256', JSON.stringify([callerOf(request).claims.unix, given, content]))}`;
  const redis = context.redis();
  const claim = async () => ({
    isClaimed: (await redis.hsetnx(key, 'claimed', '1')) === 1,
    earlier: await redis.hget(key, 'result'),
  });
  const {isClaimed, earlier} = await retry(claim, {
    until: (state) => state.isClaimed || state.earlier !== null,
    pauseMs: 250,
    timeoutMs: patienceMs,
  }).catch((cause: unknown) => {
    throw new WebRefusal('submit-unrecorded', {}, {cause});
  });
  if (earlier) return JSON.parse(earlier);
  if (!isClaimed) throw new WebRefusal('submit-unknown');
  // If Redis fails from here on, the claim stays without a result, which can cause no second job.
  const logFailure = (thrown: unknown): void =>
    context.log('warning', 'submission-not-recorded', {why: String(thrown)});
  await redis.expire(key, keptSeconds).catch(logFailure);
  try {
    const result = await submit();
    await redis.hsetnx(key, 'result', JSON.stringify(result)).catch(logFailure);
    return result;
  } catch (thrown) {
    // Status 502 stands for every failure whose outcome is unknown.
    const madeNoJob = thrown instanceof WebRefusal && thrown.status !== 502;
    await (madeNoJob ? redis.hdel(key, 'claimed') : redis.hsetnx(key, 'result', '')).catch(logFailure);
    throw thrown;
  }
}
