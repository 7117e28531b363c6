// The `exec` operation runs a command that no other operation covers, unless its `unless` command shows that it is
// unnecessary.

import {describeArgv} from '../../../base/core/argv.ts';
import {isHpchaError} from '../../../base/core/error.ts';
import type {ExecOperation, Expectation} from '../../../base/core/operation.ts';
import {revealContent} from '../../../base/core/secret.ts';
import type {Output} from '../../transport/host.ts';
import {inspectTimeoutMs, lastLines, type OperationKind, runOrThrow} from './contract.ts';
import {retryWhileGlusterLocked} from './gluster-retry.ts';

export const execKind: OperationKind<ExecOperation> = {
  async inspect(operation, {inspector}, signal) {
    const user = operation.user === undefined ? {} : {user: operation.user};
    const {argv} = operation.unless;
    const inspection = retryWhileGlusterLocked(argv, inspectTimeoutMs, signal, () =>
      inspector.inspect(argv, {timeoutMs: inspectTimeoutMs, ...user}, signal),
    );
    const output = await inspection.catch(ignoreMissingProgram);
    if (output !== null && matchesExpectation(output, operation.unless.expect)) return {needed: false};
    return {needed: true, diff: `run: ${describeArgv(operation.argv)}\n`};
  },

  async apply(operation, context, signal) {
    const output = await runOrThrow(context, operation.argv, signal, {
      ...(operation.stdin === undefined ? {} : {stdin: revealContent(operation.stdin, context.secrets)}),
      ...(operation.user === undefined ? {} : {user: operation.user}),
    });
    return {saw: lastLines(`${output.stdout}\n${output.stderr}`, 8)};
  },
};

/** If the `unless` program is not installed yet, the operation counts as needed. */
function ignoreMissingProgram(thrown: unknown): null {
  if (isHpchaError(thrown) && thrown.code === 'missing') return null;
  throw thrown;
}

/** Whether the output shows that nothing needs to be done. Truncated output never counts as equal. */
export function matchesExpectation(output: Output, expect: Expectation): boolean {
  switch (expect.kind) {
    case 'exit':
      return expect.codes.includes(output.exitCode);
    case 'stdout-is':
      return output.exitCode === 0 && !output.truncated && output.stdout.trim() === expect.text.trim();
    case 'stdout-matches':
      return output.exitCode === 0 && new RegExp(expect.pattern, 'm').test(output.stdout);
  }
}
