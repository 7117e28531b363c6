// The interface that every transport (SSH, local, peer helper) implements: run a command, or open a stream to a
// service.

import type {Duplex, Writable} from 'node:stream';
import type {Argv} from '../../base/core/argv.ts';
import type {HostName} from '../../base/core/service.ts';

/** The output limit per stream. Anything beyond it is dropped, and the output is marked as truncated. */
export const outputLimitBytes = 1024 * 1024;

export type ExecRequest = {
  readonly argv: Argv;
  /** Written to the command's stdin, which is then closed. By default stdin is empty. */
  readonly stdin?: string | Buffer;
  /** Keeps stdin open until the command exits, so that the command can detect a lost connection by its closing. */
  readonly holdStdin?: boolean;
  /** The timeout of the command itself. Connecting has a separate one. */
  readonly timeoutMs: number;
  /** Called when the command has started, with its stdin for callers that set `holdStdin`. */
  readonly onStart?: (stdin: Writable) => void;
  /** Called with every chunk of stdout. The output's `stdout` is then empty, and no limit applies. */
  readonly onStdout?: (chunk: Buffer) => void;
  /** Called with every chunk of stdout and stderr, in addition to collecting them. */
  readonly onChunk?: (stream: 'stdout' | 'stderr', chunk: Buffer) => void;
  /** Receives the flow control of stdout. A paused command blocks when it writes, so no output is lost. */
  readonly onFlow?: (flow: Flow) => void;
};

export type Flow = {pause(): void; resume(): void};

/** The unsanitised output of a command. A process killed by a signal has exit code 128 + the signal number. */
export type RawOutput = {
  readonly exitCode: number;
  readonly stdout: Buffer;
  readonly stderr: Buffer;
  readonly tookMs: number;
  readonly truncated: boolean;
};

/** A service that listens on the host itself. */
export type StreamTarget =
  | {readonly kind: 'unix'; readonly path: string}
  | {readonly kind: 'tcp'; readonly port: number};

export type Link = {
  readonly host: HostName;
  readonly address: string;
  /** Whether read commands go through the probe agent. A single local read gains nothing from it. */
  readonly batchesReads: boolean;
  /** The account that commands run as. */
  readonly user: string;
  /**
   * Runs one command and resolves for any exit code. Rejects with `unreachable`, `auth`, `host-key`, `timeout` or
   * `cancelled`.
   */
  exec(request: ExecRequest, signal: AbortSignal): Promise<RawOutput>;
  /** Rejects with `missing` if nothing is listening there. */
  openStream(target: StreamTarget, signal: AbortSignal): Promise<Duplex>;
  close(): Promise<void>;
};

export function describeTarget(target: StreamTarget): string {
  return target.kind === 'unix' ? target.path : `127.0.0.1:${target.port}`;
}
