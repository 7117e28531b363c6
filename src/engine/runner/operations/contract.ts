// The interface that every kind of operation implements: `inspect` finds what differs, and `apply` changes it.

import type {Argv} from '../../../base/core/argv.ts';
import type {DrillSpec} from '../../../base/core/drill/drill.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import type {Operation, RestartMarkerName} from '../../../base/core/operation.ts';
import type {Permit} from '../../../base/core/permit.ts';
import type {SecretValues} from '../../../base/core/secret.ts';
import {t} from '../../../base/text/phrases.ts';
import type {HostInspector, HostWriter, Output} from '../../transport/host.ts';
import {retryWhileGlusterLocked} from './gluster-retry.ts';

/** What an inspection needs. A dry run has only this context. */
export type InspectContext = {
  readonly inspector: HostInspector;
  readonly secrets: SecretValues;
  /** The executable that a `program` operation uploads, if there is one. */
  readonly program?: ProgramSource;
};

export type ApplyContext = InspectContext & {
  readonly writer: HostWriter;
  readonly permit: Permit;
  /** The remaining time of the step. */
  readonly timeoutMs: number;
  /** Reports one line of progress to the run log and the screen. */
  readonly progress: (line: Text) => void;
  /** Runs a drill. It is absent if the Runner has no drill support. */
  readonly drill?: (spec: DrillSpec, signal: AbortSignal) => Promise<Applied>;
};

export type Inspection = {
  readonly needed: boolean;
  /** What would change, with secrets masked. It is absent if nothing would. */
  readonly diff?: string;
  /** The restart markers to create, if they depend on what differs. By default, those of the operation are used. */
  readonly marks?: readonly RestartMarkerName[];
};

export type Applied = {
  /** The command output that belongs in the run log. */
  readonly saw?: Text;
  /** The restart markers that this change made unnecessary. They are removed after the step's checks have passed. */
  readonly clears?: readonly RestartMarkerName[];
};

export type OperationKind<O extends Operation> = {
  /**
   * Compares the host with the desired state and changes nothing. Rejects with an HpchaError if the state cannot be
   * read.
   */
  inspect(operation: O, context: InspectContext, signal: AbortSignal): Promise<Inspection>;
  /** Applies the change. It is called only if `inspect` found it necessary. Rejects with an HpchaError. */
  apply(operation: O, context: ApplyContext, signal: AbortSignal): Promise<Applied>;
};

/** An inspection takes milliseconds, so a hanging host should not hold up a run for long. */
export const inspectTimeoutMs = 30_000;

/** Runs a command, by default as root. Unless it exits with 0, this rejects with its last lines of output. */
export async function runOrThrow(
  context: ApplyContext,
  argv: Argv,
  signal: AbortSignal,
  options: RunOptions & {readonly timeoutMs?: number} = {},
): Promise<Output> {
  const timeoutMs = options.timeoutMs ?? context.timeoutMs;
  const output = await retryWhileGlusterLocked(argv, timeoutMs, signal, () =>
    context.writer.run(argv, context.permit, {timeoutMs, ...optional(options)}, signal),
  );
  if (output.exitCode === 0) return output;
  throw commandFailed(context.writer.host, argv, output);
}

type RunOptions = {readonly stdin?: string; readonly user?: string; readonly onLine?: (line: string) => void};

function optional(options: RunOptions) {
  return {
    ...(options.onLine === undefined ? {} : {onLine: options.onLine}),
    ...(options.stdin === undefined ? {} : {stdin: options.stdin}),
    ...(options.user === undefined ? {} : {user: options.user}),
  };
}

/** The error for a failed command, with its name, its exit code and its last lines of output. */
export function commandFailed(host: string, argv: Argv, output: Output): HpchaError {
  const name = argv[0] === 'sh' && argv[1] === '-c' ? (argv[3] ?? 'sh') : argv.slice(0, 6).join(' ');
  const printed = lastLines(`${output.stdout}\n${output.stderr}`, 12);
  const code = output.exitCode;
  const what =
    printed === ''
      ? t('{name} ended with exit code {code}', {name, code})
      : t('{name} ended with exit code {code}: {said}', {name, code, said: printed});
  return new HpchaError({code: 'command', where: host, what, programCode: `exit code ${code}`});
}

/** The last non-empty lines, each truncated to 300 characters. */
export function lastLines(text: string, count: number): string {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  return lines
    .slice(-count)
    .map((line) => line.slice(0, 300))
    .join('\n');
}

/** Provides the local path of this build's executable, or the reason why there is none. */
export type ProgramSource = () => Promise<{readonly path: string} | {readonly path: null; readonly why: Text}>;
