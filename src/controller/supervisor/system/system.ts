// Everything outside the process, as the supervisor and the state store use it: clocks, timers, disk, network and other
// programs. etcd is reached through the network, and the gate and slurmctld are programs.
//
// Invariant: no other code of these services waits for anything or reads a clock. A simulation can therefore run them
// on virtual time and repeat a run exactly (docs/development/simulation.md).

import type * as fs from 'node:fs/promises';

export type Credentials = {readonly ca: Buffer; readonly cert: Buffer; readonly key: Buffer};

export type HttpRequest = {
  readonly address: string;
  readonly port: number;
  readonly method: 'GET' | 'PUT' | 'POST';
  readonly path: string;
  readonly body?: Buffer | string;
  readonly timeoutMs: number;
};

export type HttpResponse = {readonly status: number; readonly body: Buffer};

export type HttpClient = (request: HttpRequest) => Promise<HttpResponse>;

export type ReceivedRequest = {readonly method: string; readonly path: string; readonly body: Buffer};

export type HttpHandler = (request: ReceivedRequest) => Promise<HttpResponse>;

export type Files = Pick<
  typeof fs,
  'lchown' | 'mkdir' | 'readdir' | 'readFile' | 'rename' | 'rm' | 'stat' | 'statfs' | 'writeFile'
> & {
  /** After it resolves the file is complete on disk. Before that, the path has its old content or none. */
  writeDurably(path: string, content: Buffer | string): Promise<void>;
};

export type RunOptions = {
  /** False: a failure resolves too. */
  readonly reject?: boolean;
  readonly timeout?: number;
  readonly killSignal?: NodeJS.Signals;
  readonly cancelSignal?: AbortSignal;
  readonly gid?: number;
  readonly input?: string;
  /** Added to the environment of this process. */
  readonly env?: Readonly<Record<string, string>>;
};

export type RunResult = {readonly stdout: string; readonly stderr: string; readonly failed: boolean};

export type DaemonOptions = {
  readonly cwd: string;
  /** The daemon gets only this and the search path. */
  readonly env: Readonly<Record<string, string>>;
  /** Gets each line of its standard error, which also goes to the systemd journal. */
  readonly onLogLine: (line: string) => void;
  /** Gets each line that it writes to its channel, which is a socket on its descriptor 3. */
  readonly onChannelLine: (line: string) => void;
};

/** `error` says why the program could not be started. */
export type DaemonExit = {readonly code: number | null; readonly signal: string | null; readonly error: string | null};

export type Daemon = {
  readonly exit: Promise<DaemonExit>;
  kill(signal: NodeJS.Signals): void;
  sendChannelLine(line: string): void;
};

export type System = {
  /** Milliseconds on a clock that is never corrected. */
  now(): number;
  /** Milliseconds since 1970. */
  wallClock(): number;
  /** Seconds since this host booted. */
  uptime(): number;
  /** Returns a function that cancels the timer. */
  after(ms: number, action: () => void): () => void;
  /** Resolves after the time, or as soon as the signal aborts. */
  sleep(ms: number, signal?: AbortSignal): Promise<unknown>;
  randomId(): string;

  readonly files: Files;
  /** These three run in other threads, so that a large state does not delay the renewal of the lease. */
  compress(parts: readonly Buffer[]): Promise<Buffer>;
  decompress(bytes: Buffer): Promise<Buffer>;
  sha256(bytes: Buffer): Promise<string>;

  httpsClient(credentials: Credentials): HttpClient;
  /** Resolves when it listens. Only a client with a certificate of the same CA can connect. */
  serveHttps(port: number, credentials: Credentials, handle: HttpHandler): Promise<void>;
  acceptsConnection(address: string, port: number, timeoutMs: number): Promise<boolean>;

  run(program: string, args: readonly string[], options?: RunOptions): Promise<RunResult>;
  startDaemon(program: string, args: readonly string[], options: DaemonOptions): Daemon;
  /** native/slurmctld-hook.c as it was compiled for this CPU architecture. */
  hookLibrary(): Buffer | null;

  /** Returns a function that removes the listener. */
  onSignal(name: NodeJS.Signals, listener: () => void): () => void;
  /** One line for the systemd journal. */
  log(message: string): void;
  /** Publishes `current()` and the uptime until the process exits, so that a reader can recognize a process that hangs. */
  publishStatus(path: string, current: () => object): void;
  keepHeapSmall(): void;
};
