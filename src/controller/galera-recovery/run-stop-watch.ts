// `hpcha-tui helper watch-galera-stop`: follows one stop of MariaDB, and kills the server if it has missed the signal.

import {retry} from '../../base/system/retry.ts';
import {runProcess} from '../../base/system/run-process.ts';
import {reasonToKill} from './missed-stop.ts';

const unit = 'mariadb.service';
const pollMs = 500;

export async function runStopWatch(): Promise<number> {
  let listeningSince: number | undefined;
  let shouldBeInactive = false;
  const followStop = async (): Promise<boolean> => {
    const {isStopping, pid, wasStillStarting, hasFailed} = await readUnit();
    const seen = isStopping && pid > 0 ? await readProcesses(pid) : undefined;
    const now = performance.now();
    listeningSince = seen?.isListening ? (listeningSince ?? now) : undefined;
    const listeningMs = listeningSince === undefined ? undefined : now - listeningSince;
    const reason = seen && reasonToKill({pid, wasStillStarting, listeningMs, ...seen});
    if (reason !== undefined) {
      process.stdout.write(`${reason}\n`);
      shouldBeInactive ||= !hasFailed;
      process.kill(pid, 'SIGKILL');
    }
    return isStopping;
  };
  await retry(followStop, {until: (isStopping) => !isStopping, pauseMs: pollMs});
  // A requested stop must leave the unit inactive, because a failed unit would be started again.
  if (shouldBeInactive) await linesOf('systemctl', 'reset-failed', unit);
  return 0;
}

async function readUnit() {
  const names = 'ActiveState,MainPID,Result,InactiveExitTimestampMonotonic,ActiveEnterTimestampMonotonic';
  const lines = await linesOf('systemctl', 'show', `--property=${names}`, unit);
  const value = (name: string) => lines.find((line) => line.startsWith(`${name}=`))?.slice(name.length + 1);
  return {
    isStopping: value('ActiveState') === 'deactivating',
    pid: Number(value('MainPID')),
    hasFailed: value('Result') !== 'success',
    wasStillStarting: Number(value('InactiveExitTimestampMonotonic')) > Number(value('ActiveEnterTimestampMonotonic')),
  };
}

/** Resolves to undefined if the open files could not all be read, as when the server has just exited. */
async function readProcesses(pid: number) {
  const commands = await linesOf('ps', '-eo', 'comm=');
  const sockets = await linesOf('ss', '-Hlxp');
  // These are read last, so that the server has the least time to open its data before the kill.
  const files = await runProcess(['find', `/proc/${pid}/fd`, '-type', 'l', '-printf', '%l\\n']);
  if (files.failed) return undefined;
  const isListening = sockets.some((line) => line.includes(`,pid=${pid},`));
  return {commands, isListening, openFiles: files.stdout.split('\n')};
}

async function linesOf(...argv: readonly string[]): Promise<readonly string[]> {
  return (await runProcess(argv, {reject: true})).stdout.split('\n');
}
