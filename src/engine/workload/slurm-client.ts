// Runs Slurm's client commands on whichever controller responds, with no limit of 1 MiB on their output.

import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import {concat} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {
  type SlurmOptions,
  type SlurmOutput,
  type SlurmProgram,
  type SlurmRunner,
  slurmEnvironment,
} from '../../base/core/slurm/runner.ts';
import {t} from '../../base/text/phrases.ts';
import {slurmProgram} from '../../probes/slurm/commands.ts';
import {controllersWith} from '../config/hosts.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {lastOutput} from '../transport/errors.ts';
import type {Output, Transport} from '../transport/host.ts';
import {BoundedBytes} from '../transport/stream-buffers.ts';

export type WorkloadSource = {
  readonly config: ClusterConfig;
  readonly transport: Pick<Transport, 'connection'>;
  /** False with --watch, whose account may be allowed only the probes. Slurm's PrivateData then applies to it. */
  readonly maySudo: boolean;
};

/** This is enough for 500,000 jobs, and half of the longest string that V8 can hold. */
const maxOutputBytes = 256 * 1024 * 1024;
const defaultTimeoutMs = 60_000;

export class SlurmClient implements SlurmRunner {
  readonly installation: string;
  readonly source: WorkloadSource;
  readonly host: HostName;
  readonly signal: AbortSignal;

  constructor(source: WorkloadSource, host: HostName, signal: AbortSignal) {
    this.installation = `${source.config.cluster.name} ${host}`;
    this.source = source;
    this.host = host;
    this.signal = signal;
  }

  /** Resolves for the exit codes 0 and 1. stdout is not sanitised, and is empty if `onChunk` receives it. */
  async attempt(program: SlurmProgram, args: readonly string[], options: SlurmOptions = {}): Promise<Output> {
    const {config, transport, maySudo} = this.source;
    const settings = Object.entries(slurmEnvironment(options)).map(([name, value]) => `${name}=${value}`);
    const stdout = new BoundedBytes(maxOutputBytes);
    const output = await transport.connection(this.host).readLarge(
      {
        name: program,
        argv: ['env', ...settings, slurmProgram(config.slurm, program), ...args],
        privileged: maySudo,
        timeoutMs: options.timeoutMs ?? defaultTimeoutMs,
        acceptedExitCodes: [0, 1],
      },
      options.onChunk ?? ((chunk) => stdout.add(chunk)),
      this.signal,
    );
    // For an unknown user, squeue exits with 0 and lists nothing.
    if (/invalid user/i.test(output.stderr))
      throw new HpchaError({code: 'usage', where: this.host, what: lastOutput(output.stderr)});
    if (!stdout.truncated) return {...output, stdout: stdout.bytes().toString('utf8'), truncated: false};
    throw new HpchaError({
      code: 'bad-data',
      where: this.host,
      what: t('the output of {command} exceeds the size limit', {command: program}),
      hint: t('select one user or a shorter period'),
    });
  }

  unreadable(program: SlurmProgram): HpchaError {
    return unreadableOutput(program);
  }

  failure(program: SlurmProgram, {stdout, stderr}: SlurmOutput): HpchaError {
    const printed = lastOutput(stderr || stdout);
    const what = printed.startsWith(program) ? printed : concat`${program}: ${printed || t('no output')}`;
    return new HpchaError({code: 'command', where: this.host, what});
  }
}

export function unreadableOutput(command: SlurmProgram): HpchaError {
  return new HpchaError({
    code: 'parse',
    where: 'slurm',
    what: t('the output of {command} cannot be parsed', {command}),
  });
}

export function requireAccounting({config}: WorkloadSource): void {
  if (config.slurm.accounting) return;
  throw new HpchaError({
    code: 'config',
    where: 'slurm',
    what: t('this needs the accounting, but slurm.accounting is off'),
  });
}

/** These errors would be the same on every controller. */
const finalErrors: ReadonlySet<string> = new Set(['usage', 'bad-data', 'bug', 'cancelled']);

/**
 * Does the work on the controller that responds first, so that one that is down causes no delay. If the work fails
 * there, the next one is tried. Slurm's own error is preferred to that of an unreachable controller.
 */
export async function onAnyController<T>(
  source: WorkloadSource,
  signal: AbortSignal,
  work: (slurm: SlurmClient) => Promise<T>,
): Promise<T> {
  const ping = (host: HostName): Promise<{readonly host: HostName; readonly error: HpchaError | null}> =>
    source.transport
      .connection(host)
      .reader.ping(signal)
      .then(
        () => ({host, error: null}),
        (thrown: unknown) => ({host, error: toHpchaError(thrown, host)}),
      );
  const pending = new Map(controllersWith(source.config, 'slurm').map(({hostname}) => [hostname, ping(hostname)]));
  const failures: HpchaError[] = [];
  const unreachable: HpchaError[] = [];
  while (pending.size > 0) {
    const {host, error} = await Promise.race(pending.values());
    pending.delete(host);
    if (error !== null) {
      unreachable.push(error);
      continue;
    }
    try {
      return await work(new SlurmClient(source, host, signal));
    } catch (thrown) {
      const failure = toHpchaError(thrown, host);
      if (finalErrors.has(failure.code)) throw failure;
      failures.push(failure);
    }
  }
  throw (
    failures[0] ??
    unreachable[0] ??
    new HpchaError({code: 'config', where: 'slurm', what: t('no controller of this cluster runs Slurm')})
  );
}
