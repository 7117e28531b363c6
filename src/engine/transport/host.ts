// The interfaces of a host. A HostReader and a HostInspector can only read. A HostWriter makes changes, and only with a
// Permit.

import type {Argv} from '../../base/core/argv.ts';
import type {Check, CheckResult} from '../../base/core/check.ts';
import type {MachineIdentity} from '../../base/core/machine-identity.ts';
import type {Permit} from '../../base/core/permit.ts';
import type {PowerState} from '../../base/core/power.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import type {HostName} from '../../base/core/service.ts';

/** The output of a command. Terminal escapes and control characters have been removed. */
export type Output = {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly tookMs: number;
  /** True if a stream exceeded the limit of 1 MiB and was truncated. */
  readonly truncated: boolean;
};

/** A row as text: column name → value, NULL as null. */
export type SqlRow = Readonly<Record<string, string | null>>;

/** Nested arrays of text, as RESP has them. */
export type RedisReply = string | number | null | readonly RedisReply[];

/**
 * All methods reject with HpchaError. Its code is `unreachable` (connection refused, failed or lost), `timeout`,
 * `auth`, `host-key`, `command` (an exit code that the command does not accept), `parse`, `cancelled` or `missing` (no
 * such program or socket).
 */
export type HostReader = {
  readonly host: HostName;
  readonly address: string;
  read(command: ReadCommand, signal: AbortSignal): Promise<Output>;
  /**
   * Runs several commands concurrently over one channel, each with its own timeout. One that fails or hangs does not
   * affect the others. The results, including errors, are in the order of the commands.
   */
  readAll(commands: readonly ReadCommand[], signal: AbortSignal): Promise<readonly ReadResult[]>;
  /** Runs a read-only query (SHOW, SELECT) over a persistent connection. */
  query(sql: string, signal: AbortSignal, options?: {readonly timeoutMs?: number}): Promise<readonly SqlRow[]>;
  /** Sends a read-only command to the Redis instance or sentinel on that port, over a persistent connection. */
  redis(
    port: number,
    command: readonly [string, ...string[]],
    signal: AbortSignal,
    options?: {readonly timeoutMs?: number},
  ): Promise<RedisReply>;
  /** Measures the round trip and the clock. `clockOffsetMs` is remote minus local, corrected by half the round trip. */
  ping(signal: AbortSignal): Promise<{readonly rttMs: number; readonly clockOffsetMs: number; readonly user: string}>;
};

/** Receives the lines of a followed command, and its state, so that a quiet stream is not confused with a lost one. */
export type StreamSink = {
  /** One sanitised line without its newline. A line longer than 16 Ki characters arrives in pieces. */
  onLine(line: string): void;
  onState(state: StreamState): void;
};

export type StreamState =
  | {readonly kind: 'open'}
  /** The stream is restarted after `retryMs`. Lines written in the meantime are missed. */
  | {readonly kind: 'lost'; readonly error: import('../../base/core/error.ts').HpchaError; readonly retryMs: number};

export type ReadResult =
  | {readonly kind: 'output'; readonly command: ReadCommand; readonly output: Output}
  | {
      readonly kind: 'error';
      readonly command: ReadCommand;
      readonly error: import('../../base/core/error.ts').HpchaError;
    };

export type ChangeOptions = {
  readonly stdin?: string;
  /** The account to run as, if not root. */
  readonly user?: string;
  readonly timeoutMs: number;
  /** Called with each complete line of output while the command runs. */
  readonly onLine?: (line: string) => void;
};

/** Everything runs as root, directly or through sudo. A non-zero exit code is an Output, not an error. */
export type HostWriter = {
  readonly host: HostName;
  readonly address: string;
  run(argv: Argv, permit: Permit, options: ChangeOptions, signal: AbortSignal): Promise<Output>;
  /** Writes a temporary file next to the target, sets mode and owner, syncs it and renames it. */
  writeFile(file: FileToWrite, permit: Permit, signal: AbortSignal): Promise<void>;
  /** Writes several files. None is renamed until all are on disk. */
  writeFiles(files: readonly FileToWrite[], permit: Permit, signal: AbortSignal): Promise<void>;
  sql(
    statement: string,
    permit: Permit,
    signal: AbortSignal,
    options?: {readonly timeoutMs?: number},
  ): Promise<readonly SqlRow[]>;
  redis(
    port: number,
    command: readonly [string, ...string[]],
    permit: Permit,
    signal: AbortSignal,
  ): Promise<RedisReply>;
  /** Sends the request to the host's BMC. `off` cuts the power without a shutdown. */
  setPower(state: PowerState, permit: Permit, signal: AbortSignal): Promise<void>;
};

/** Read-only access with root privileges. Operations use it to inspect a host before they change it. */
export type HostInspector = {
  readonly host: HostName;
  /** Reads a file as root. Returns null if it does not exist. */
  readFile(path: string, signal: AbortSignal): Promise<FileRead | null>;
  /** Reads several files in one command. The results are in the order of the paths. */
  readFiles(paths: readonly string[], signal: AbortSignal): Promise<readonly (FileRead | null)[]>;
  /** Runs a read-only command, such as the `unless` of an operation. */
  inspect(
    argv: Argv,
    options: {readonly user?: string; readonly timeoutMs: number},
    signal: AbortSignal,
  ): Promise<Output>;
  query(sql: string, signal: AbortSignal, options?: {readonly timeoutMs?: number}): Promise<readonly SqlRow[]>;
  redis(port: number, command: readonly [string, ...string[]], signal: AbortSignal): Promise<RedisReply>;
  /** Queries the host's BMC. Rejects if it has none, or if the BMC reports no state. */
  powerState(signal: AbortSignal): Promise<PowerState>;
  /** The machine that the host's BMC controls. Rejects if it has no BMC. */
  bmcIdentity(signal: AbortSignal): Promise<MachineIdentity>;
};

/** One connection to one host, shared by its reader, inspector and writer. */
export type HostConnection = {
  readonly host: HostName;
  readonly reader: HostReader;
  /**
   * Follows a command that runs indefinitely, until the signal aborts. If it exits or the connection is lost, the sink
   * is notified and the command is restarted with backoff. Connection failures never throw.
   */
  follow(command: ReadCommand, sink: StreamSink, signal: AbortSignal): void;
  /**
   * Runs a read command whose output may exceed the limit of 1 MiB. stdout is passed to `onChunk` unsanitised, and is
   * empty in the result.
   */
  readLarge(command: ReadCommand, onChunk: (chunk: Buffer) => void, signal: AbortSignal): Promise<Output>;
  readonly inspector: HostInspector;
  readonly writer: HostWriter;
  close(): Promise<void>;
};

/** Keeps one connection per host. It connects on first use and reconnects with backoff. */
export type Transport = {
  connection(host: HostName): HostConnection;
  close(): Promise<void>;
};

export type CheckContext = {
  /** The host on which the check runs. */
  readonly host: HostName;
  reader(host: HostName): HostReader;
  inspector(host: HostName): HostInspector;
};

/** Runs a check once. The Runner does the polling. An error becomes `unknown`, with the reason in `saw`. */
export type RunCheck = (context: CheckContext, args: Check['args'], signal: AbortSignal) => Promise<CheckResult>;

export type CheckRegistry = ReadonlyMap<string, RunCheck>;

export type FileRead = {
  readonly content: string;
  readonly mode: string;
  readonly owner: string;
  readonly group: string;
};

export type FileToWrite = {
  readonly path: string;
  readonly content: string;
  /** Octal string such as '0644'. */
  readonly mode: string;
  readonly owner: string;
  readonly group: string;
};
