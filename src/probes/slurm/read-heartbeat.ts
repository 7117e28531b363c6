// Reads the heartbeat that the active slurmctld writes into a shared state directory.

import {HpchaError} from '../../base/core/error.ts';
import type {SlurmFacts} from '../../base/core/facts/slurm.ts';
import {isSharedFileSystem} from '../../base/core/file-systems.ts';
import type {Text} from '../../base/core/message.ts';
import {retry} from '../../base/system/retry.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {optionalOutput} from './command-results.ts';
import {slurmClockCommand, slurmClusterNameFileCommand, slurmHeartbeatCommand} from './commands.ts';
import {parseHeartbeat} from './parse.ts';

type HeartbeatFacts = Pick<SlurmFacts, 'heartbeat' | 'heartbeatError' | 'hasState'>;

export const noHeartbeat: HeartbeatFacts = {heartbeat: null, heartbeatError: null};

/**
 * slurmctld writes the time and the index separately, and replaces the file by unlink and link (heartbeat.c). So the
 * file is briefly missing or half written, and Gluster prolongs that moment. Both cases occur in the lab and are
 * retried.
 */
const maxHeartbeatReads = 4;
const betweenReadsMs = 200;

export async function readHeartbeat(
  reader: HostReader,
  state: string | null,
  fstype: string | null,
  signal: AbortSignal,
): Promise<HeartbeatFacts> {
  if (state === null || !state.startsWith('/'))
    return {heartbeat: null, heartbeatError: 'StateSaveLocation is unknown'};
  const {heartbeat, heartbeatError} = await retry(() => readHeartbeatOnce(reader, state, signal), {
    until: ({again}) => !again,
    attempts: maxHeartbeatReads,
    pauseMs: betweenReadsMs,
    signal,
  });
  const isMissing = heartbeat === null && heartbeatError === null;
  // State on a local filesystem is not the shared state, whatever it contains.
  const hasState =
    isMissing &&
    isSharedFileSystem(fstype) &&
    (await optionalOutput(reader, slurmClusterNameFileCommand(state), signal)) !== '';
  return {heartbeat, heartbeatError, ...(hasState && {hasState})};
}

/** `again` means that the file may be between two writes. A command that hangs or is denied is not retried. */
async function readHeartbeatOnce(
  reader: HostReader,
  state: string,
  signal: AbortSignal,
): Promise<HeartbeatFacts & {readonly again: boolean}> {
  const [file, clock] = await reader.readAll([slurmHeartbeatCommand(state), slurmClockCommand], signal);
  if (file === undefined || clock === undefined) {
    throw new HpchaError({code: 'bug', where: reader.host, what: 'readAll returned too few results'});
  }
  const failed = (error: Text | null, again: boolean) => ({heartbeat: null, heartbeatError: error, again});
  if (file.kind === 'error') return failed(file.error.what, false);
  if (clock.kind === 'error') return failed(clock.error.what, false);
  if (file.output.exitCode !== 0) {
    const missing = /No such file|Stale file handle/.test(file.output.stderr);
    return missing
      ? failed(null, true)
      : failed(file.output.stderr.trim() || 'the heartbeat file cannot be read', false);
  }
  try {
    const now = Number(clock.output.stdout.trim());
    return {heartbeat: parseHeartbeat(file.output.stdout, now, reader.host), heartbeatError: null, again: false};
  } catch (thrown) {
    if (!(thrown instanceof HpchaError)) throw thrown;
    return failed(thrown.what, true);
  }
}
