// Measures the round trip to a host and the offset of its clock.

import {HpchaError} from '../../base/core/error.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {t} from '../../base/text/phrases.ts';
import type {ReadResult} from './host.ts';
import type {Reads} from './read-commands.ts';

const pingMs = 5000;
const clockCommand: ReadCommand = {name: 'ping-clock', argv: ['date', '+%s%N'], privileged: false, timeoutMs: pingMs};
const accountCommand: ReadCommand = {name: 'ping-account', argv: ['id', '-un'], privileged: false, timeoutMs: pingMs};

/**
 * `clockOffsetMs` is remote minus local time, corrected by half the round trip. It is accurate to a few milliseconds.
 */
export async function measurePing(
  host: string,
  reads: Pick<Reads, 'all'>,
  signal: AbortSignal,
): Promise<{readonly rttMs: number; readonly clockOffsetMs: number; readonly user: string}> {
  const [time, name] = await reads.all([clockCommand, accountCommand], signal);
  const clockOutput = requireOutput(time);
  const user = requireOutput(name).stdout.trim();
  const now = Date.now();
  const nanoseconds = clockOutput.stdout.trim();
  if (user === '' || !/^\d{16,20}$/.test(nanoseconds)) {
    throw new HpchaError({code: 'parse', where: host, what: t('unexpected output from date or id')});
  }
  const remote = Number(BigInt(nanoseconds) / 1_000_000n);
  return {rttMs: clockOutput.tookMs, clockOffsetMs: Math.round(remote - now + clockOutput.tookMs / 2), user};
}

function requireOutput(result: ReadResult | undefined) {
  if (result === undefined) throw new HpchaError({code: 'bug', where: 'ping', what: 'a read command has no result'});
  if (result.kind === 'error') throw result.error;
  return result.output;
}
