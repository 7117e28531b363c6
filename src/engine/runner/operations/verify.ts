// The `verify` operation tests a service by using it. It leaves the cluster as it was and counts as unchanged.

import {HpchaError, isHpchaError} from '../../../base/core/error.ts';
import type {VerifyOperation} from '../../../base/core/operation.ts';
import {type ApplyContext, lastLines, type OperationKind, runOrThrow} from './contract.ts';

type RedisAct = Extract<VerifyOperation['act'], {via: 'redis'}>;

export const verifyKind: OperationKind<VerifyOperation> = {
  async inspect() {
    return {needed: true};
  },

  async apply({act}, context, signal) {
    if (act.via === 'redis') return verifyRedis(act, context, signal);
    const output = await runOrThrow(
      context,
      act.argv,
      signal,
      act.showsProgress ? {...act, onLine: context.progress} : act,
    );
    return {saw: lastLines(`${output.stdout}\n${output.stderr}`, 8)};
  },
};

async function verifyRedis(act: RedisAct, context: ApplyContext, signal: AbortSignal) {
  const tolerated = new RegExp(act.tolerates);
  const saw = new Set<string>();
  for (const command of act.commands) {
    const [first, ...rest] = command;
    if (first === undefined) {
      throw new HpchaError({code: 'bug', where: context.writer.host, what: 'an empty Redis command in a plan'});
    }
    try {
      await context.writer.redis(act.port, [first, ...rest], context.permit, signal);
    } catch (thrown) {
      if (!isHpchaError(thrown) || thrown.code !== 'command' || !tolerated.test(String(thrown.what))) throw thrown;
      // A replica is expected to refuse. Redis's own error, repeated for each command, would look like a failed
      // deployment.
      saw.add(`skipped: another instance accepts this write (${tolerated.exec(String(thrown.what))?.[0]})`);
    }
  }
  return {saw: [...saw].join('\n')};
}
