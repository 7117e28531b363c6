// The `shell` operation runs an operator's own command line, and keeps its output.

import {script} from '../../../base/core/argv.ts';
import {HpchaError, isHpchaError} from '../../../base/core/error.ts';
import type {ShellOperation} from '../../../base/core/operation.ts';
import {failedShellText} from '../../../base/core/shell-output.ts';
import {t} from '../../../base/text/phrases.ts';
import type {OperationKind} from './contract.ts';

/** The run log holds this much output of each host. */
const maxOutputLength = 64 * 1024;

export const shellKind: OperationKind<ShellOperation> = {
  async inspect({command}) {
    return {needed: true, diff: `run: ${command}\n`};
  },

  async apply({command, user}, {writer, permit, timeoutMs}, signal) {
    // The streams are merged on the host, so that their order is kept.
    const argv = script('hpcha-exec', 'cd / && exec bash -c "$1" 2>&1', command);
    const {exitCode, stdout, stderr} = await writer.run(argv, permit, {timeoutMs, user}, signal).catch(simplifyTimeout);
    const printed = `${stdout}${stderr}`.replace(/\n$/, '');
    const output =
      printed.length > maxOutputLength ? `${printed.slice(0, maxOutputLength)}\n[output truncated]` : printed;
    if (exitCode === 0) return {saw: output};
    // The host is left out, so that equal failures have equal texts.
    throw new HpchaError({code: 'command', where: '', what: failedShellText(exitCode, output)});
  },
};

/** The usual message names the host and the wrapper of the command, so the timeouts of many hosts would not be folded. */
function simplifyTimeout(thrown: unknown): never {
  if (!isHpchaError(thrown) || thrown.code !== 'timeout') throw thrown;
  throw new HpchaError({code: 'timeout', where: '', what: t('the connection or the command timed out'), cause: thrown});
}
