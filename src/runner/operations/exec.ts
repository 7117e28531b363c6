// The `exec` operation: a command for what no other operation does, with the look that says whether it is needed.

import {quoteArgv} from '../../core/argv.ts';
import {HpchaError, isHpchaError} from '../../core/error.ts';
import type {DrillOperation, ExecOperation, Expectation, VerifyOperation} from '../../core/operation.ts';
import {revealContent} from '../../core/secret.ts';
import type {Output} from '../../transport/host.ts';
import {type ApplyContext, inspectTimeoutMs, lastLines, mustRun, type OperationKind} from './contract.ts';

export const execKind: OperationKind<ExecOperation> = {
  async inspect(operation, {inspector}, signal) {
    const user = operation.user === undefined ? {} : {user: operation.user};
    const asked = inspector.inspect(operation.unless.argv, {timeoutMs: inspectTimeoutMs, ...user}, signal);
    const output = await asked.catch(nothingThere);
    if (output !== null && asExpected(output, operation.unless.expect)) return {needed: false};
    return {needed: true, diff: `run: ${quoteArgv(operation.argv)}\n`};
  },

  async apply(operation, context, signal) {
    const output = await mustRun(context, operation.argv, signal, {
      ...(operation.stdin === undefined ? {} : {stdin: revealContent(operation.stdin, context.secrets)}),
      ...(operation.user === undefined ? {} : {user: operation.user}),
    });
    return {saw: lastLines(`${output.stdout}\n${output.stderr}`, 8)};
  },
};

/** A look whose program is not installed (yet) has not shown that there is nothing to do. */
function nothingThere(thrown: unknown): null {
  if (isHpchaError(thrown) && thrown.code === 'missing') return null;
  throw thrown;
}

/** Whether a look's output says that there is nothing to do. Output that was cut is no proof of anything. */
export function asExpected(output: Output, expect: Expectation): boolean {
  switch (expect.kind) {
    case 'exit':
      return expect.codes.includes(output.exitCode);
    case 'stdout-is':
      return output.exitCode === 0 && !output.truncated && output.stdout.trim() === expect.text.trim();
    case 'stdout-matches':
      return output.exitCode === 0 && new RegExp(expect.pattern, 'm').test(output.stdout);
  }
}

// The `verify` operation: proves something by doing it. It leaves the cluster as it was and counts as unchanged.

type RedisAct = Extract<VerifyOperation['act'], {via: 'redis'}>;

export const verifyKind: OperationKind<VerifyOperation> = {
  async inspect() {
    return {needed: true};
  },

  async apply({act}, context, signal) {
    if (act.via === 'redis') return verifyRedis(act, context, signal);
    const output = await mustRun(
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
      // Expected of a replica. In Redis' own words, once for each command, it reads like a failure of the deployment.
      saw.add(`skipped: another instance accepts this write (${tolerated.exec(String(thrown.what))?.[0]})`);
    }
  }
  return {saw: [...saw].join('\n')};
}

// The `drill` operation: hands the drill to the engine that the Runner was given (src/runner/drill).

export const drillKind: OperationKind<DrillOperation> = {
  async inspect({spec}) {
    const done = spec.injections.map((each) =>
      each.via === 'power' ? `${each.on}: power off` : `${each.on}:\n${each.script}`,
    );
    return {needed: true, diff: `${done.join('\n')}\nrestore:\n${spec.restore}\n`};
  },

  async apply({spec}, {drill, writer}, signal) {
    if (drill !== undefined) return drill(spec, signal);
    throw new HpchaError({code: 'bug', where: writer.host, what: 'this Runner was started without drill support'});
  },
};
