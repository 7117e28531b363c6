// The load: loops inside each machine that write rows, keys and files, submit jobs and probe slurmctld.

import {spawn} from 'node:child_process';
import {Socket} from 'node:net';
import {createInterface} from 'node:readline';
import {programText} from '../../assets.ts';
import {HpchaError} from '../../base/core/error.ts';
import {hostOf} from '../context.ts';
import {lastLines, searchPath} from '../run-program.ts';
import {
  attemptOn,
  type Campaign,
  enter,
  failureOf,
  holdsWithin,
  JOB_LOG,
  JOB_NAME_PREFIX,
  LOAD_USER,
} from './campaign-context.ts';
import {acknowledged, OPERATION_KINDS, type Operation, type OperationKind} from './history.ts';

const UNIT = 'hpcha-chaos-load.service';
const EXIT_NO_SUCH_UNIT = 5;

export function loadKinds({controllers}: Campaign, host: string): readonly OperationKind[] {
  const everywhere = ['file', 'held-job', 'unsynced-file', 'append', 'read-back'] as const;
  return controllers.includes(host)
    ? ['row', ...everywhere, 'redis-key', 'active-probe']
    : [...everywhere, 'short-job'];
}

/** Parses a line of programs/lab/chaos-load.sh. */
export function parseOperation(host: string, line: string): Operation | undefined {
  const [, word, key = '', start, end, code, output = ''] =
    /^(\S+) (\S+) ([\d.]+) ([\d.]+) (\d+) (.*)/.exec(line) ?? [];
  const kind = OPERATION_KINDS.find((each) => each === word);
  if (kind === undefined) return undefined;
  const toMs = (seconds: string | undefined): number => Math.round(Number(seconds) * 1000);
  const times = {start: toMs(start), end: toMs(end)};
  const operation = {kind, host, key, ...times, acknowledged: code === '0'};
  if (kind === 'read-back') {
    const sizes = [...output.matchAll(/(\S+)=(\d+)/g)].map(([, file = '', bytes]) => [file, Number(bytes)] as const);
    return {...operation, intactBytes: Object.fromEntries(sizes)};
  }
  const jobId = /^\d+/.exec(output)?.[0];
  return jobId === undefined ? operation : {...operation, jobId: Number(jobId)};
}

/** The controller whose slurmctld last responded as active. */
export function lastActive({history}: Campaign): string | undefined {
  return acknowledged(history, 'active-probe').at(-1)?.host;
}

/**
 * Starts the loops as a unit of the machine, so that they freeze and stop with it. They report through a pipe and not
 * through a file or the network: a fault must not lose the record of an acknowledgement.
 */
export async function startLoad(campaign: Campaign, host: string): Promise<void> {
  const prefix = `${JOB_NAME_PREFIX}${campaign.id}-${host}-${Date.now() - campaign.history.startedAt}`;
  const ownSlurmctld = `${host}(${hostOf(campaign.lab, host).address})`;
  const [file = '', ...args] = await enter(campaign, host, [
    ...['systemd-run', '--quiet', '--pipe', '--collect', `--unit=${UNIT}`, '--setenv=LC_ALL=C'],
    ...['--property=TimeoutStopSec=2', 'bash', '-s', '--'],
    ...[prefix, campaign.sharedDirectory, JOB_LOG, LOAD_USER, ownSlurmctld, ...loadKinds(campaign, host)],
  ]);
  const child = spawn(file, args, {detached: true, env: {PATH: searchPath(process.env)}});
  // systemd-run never exits if it misses the end of its unit, as on an overloaded host. That must not block our exit.
  child.unref();
  for (const pipe of [child.stdout, child.stderr]) if (pipe instanceof Socket) pipe.unref();
  const seen = {started: false, ended: false, errors: ''};
  const noteError = (error: unknown): void => {
    seen.errors += `${String(error)}\n`;
  };
  child.once('error', noteError).once('close', () => {
    seen.ended = true;
  });
  child.stderr.on('data', noteError);
  child.stdin
    .once('error', noteError)
    .end(`${programText('lab/chaos-data.sh')}\n${programText('lab/chaos-load.sh')}\n`);
  createInterface({input: child.stdout}).on('line', (line) => {
    const operation = parseOperation(host, line);
    if (operation !== undefined) record(campaign, operation);
    else if (line === 'started') seen.started = true;
    else campaign.log(`${host}: unexpected output of the load: ${lastLines(line, 1)}`);
  });
  await holdsWithin(campaign, 60_000, () => seen.started || seen.ended, 50);
  if (!seen.started)
    throw new HpchaError({code: 'command', where: host, what: `the load did not start: ${lastLines(seen.errors, 3)}`});
}

function record(campaign: Campaign, operation: Operation): void {
  const {kind, host, start} = operation;
  if (kind === 'active-probe') {
    const before = campaign.history.operations.findLast((each) => each.kind === kind && each.host === host);
    const wasActive = before?.acknowledged === true;
    if (operation.acknowledged && (!wasActive || start - before.end > 5000))
      campaign.log(`slurmctld: ${host} is active`);
    if (!operation.acknowledged && wasActive) campaign.log(`slurmctld: ${host} no longer responds as active`);
  }
  campaign.history.operations.push(operation);
}

export async function stopLoad(campaign: Campaign, host: string): Promise<void> {
  const outcome = await attemptOn(campaign, host, ['systemctl', 'stop', UNIT]);
  if (outcome.exitCode !== 0 && outcome.exitCode !== EXIT_NO_SUCH_UNIT)
    throw new HpchaError({code: 'command', where: host, what: `the load did not stop: ${failureOf(outcome)}`});
}
