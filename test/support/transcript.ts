// Records the responses of real hosts and replays them through a transport, so that probes are tested on real output.

import type {ErrorCode} from '../../src/base/core/error.ts';
import {HpchaError} from '../../src/base/core/error.ts';
import type {ReadCommand} from '../../src/base/core/read-command.ts';
import type {HostName} from '../../src/base/core/service.ts';
import type {HostReader, Output, ReadResult, RedisReply, SqlRow, Transport} from '../../src/engine/transport/host.ts';

type Failure = {readonly error: {readonly code: ErrorCode; readonly what: string}};
type Ping = Awaited<ReturnType<HostReader['ping']>>;

export type HostTranscript = {
  readonly ping: Ping | Failure;
  /** Keyed by the command's argv, joined with spaces. */
  readonly looks: Readonly<Record<string, Pick<Output, 'exitCode' | 'stdout' | 'stderr'> | Failure>>;
  /** By `PORT WORD WORD …`. */
  readonly redis: Readonly<Record<string, {readonly reply: RedisReply} | Failure>>;
  /** By the query's text. */
  readonly sql?: Readonly<Record<string, {readonly rows: readonly SqlRow[]} | Failure>>;
};

export type Transcript = {
  /** The condition of the cluster when it was recorded. */
  readonly scene: string;
  /** Instants at which the snapshots were made; replay uses them as its clock. */
  readonly at: number;
  readonly hosts: Readonly<Record<HostName, HostTranscript>>;
};

type Faces = Pick<Transport, 'connection'>;

/** How long after the other responses an unreachable host times out, as in the recording. */
const givenUpAfterMs = 4000;

/**
 * Responds from the transcript only. A query that was not recorded is an error in the test. `now` is the clock of the
 * scene: it stands still while hosts respond, and advances when one times out.
 */
export function replay(transcript: Transcript): {readonly transport: Faces; now(): number} {
  let now = transcript.at;
  const giveUp = (): void => {
    now = transcript.at + givenUpAfterMs;
  };
  return {now: () => now, transport: replayFaces(transcript, giveUp)};
}

function replayFaces(transcript: Transcript, giveUp: () => void): Faces {
  return {
    connection: (host) => {
      const refuse = (): never => {
        throw new Error(`a replay of ${host} was asked for more than its reader`);
      };
      return {
        host,
        reader: replayReader(host, transcript.hosts[host], giveUp),
        get inspector() {
          return refuse();
        },
        get writer() {
          return refuse();
        },
        follow: refuse,
        readLarge: refuse,
        close: refuse,
      };
    },
  };
}

function replayReader(host: HostName, recorded: HostTranscript | undefined, giveUp: () => void): HostReader {
  if (recorded === undefined) throw new Error(`the transcript has no ${host}`);
  const answer = (look: ReadCommand): Output => {
    const said =
      recorded.looks[look.argv.join(' ')] ??
      unitsHeard(recorded, look) ??
      confHeard(recorded, look) ??
      userChecksHeard(recorded, look) ??
      newerThan(recorded, look);
    if (said === undefined) throw new Error(`${host} was never asked ${look.argv.join(' ')}`);
    if ('error' in said) throw thrown(host, said);
    return {...said, stdout: withPortGuard(look, said.stdout), tookMs: 5, truncated: false};
  };
  return {
    host,
    address: host,
    read: async (look) => answer(look),
    readAll: async (looks) => looks.map((look) => resultOf(look, () => answer(look))),
    query: async (sql) => {
      const said = recorded.sql?.[sql];
      if (said === undefined) throw new Error(`${host} was never asked ${sql}`);
      if ('error' in said) throw thrown(host, said);
      return said.rows;
    },
    redis: async (port, command) => {
      const said = recorded.redis[`${port} ${command.join(' ')}`];
      if (said === undefined) throw new Error(`${host} was never asked ${port} ${command.join(' ')}`);
      if ('error' in said) throw thrown(host, said);
      return said.reply;
    },
    ping: async () => {
      if (!('error' in recorded.ping)) return recorded.ping;
      // All other hosts have responded by the next turn of the event loop, because a replay never waits.
      await new Promise((resolve) => setImmediate(resolve));
      giveUp();
      throw thrown(host, recorded.ping);
    },
  };
}

/** The scenes were recorded before there was a port guard. */
function withPortGuard(look: ReadCommand, stdout: string): string {
  return look.name === 'host-tables' && stdout.includes('inet hpcha\n') ? `${stdout}table inet hpcha_guard\n` : stdout;
}

/** systemd's output for a unit does not depend on the other units in the same query. */
function unitsHeard(recorded: HostTranscript, look: ReadCommand): HostTranscript['looks'][string] | undefined {
  const cut = look.argv.indexOf('--');
  const words = look.argv.slice(0, cut + 1).join(' ');
  if (cut < 0 || !words.startsWith('systemctl show ')) return undefined;
  const heard = new Map<string, string>();
  for (const [asked, said] of Object.entries(recorded.looks)) {
    if (!asked.startsWith(`${words} `)) continue;
    if ('error' in said) return said;
    const blocks = said.stdout.trim().split('\n\n');
    for (const [index, unit] of asked
      .slice(words.length + 1)
      .split(' ')
      .entries())
      heard.set(unit, blocks[index] ?? '');
  }
  const blocks = look.argv.slice(cut + 1).map((unit) => heard.get(unit));
  return blocks.includes(undefined) ? undefined : {exitCode: 0, stdout: `${blocks.join('\n\n')}\n`, stderr: ''};
}

/** The command lists a file for each user check, and a scene has those of its time. */
function userChecksHeard(recorded: HostTranscript, look: ReadCommand): HostTranscript['looks'][string] | undefined {
  if (!look.name.startsWith('user-check')) return undefined;
  return Object.entries(recorded.looks).find(([asked]) => asked.includes(String(look.argv[3])))?.[1];
}

/** The scenes contain the relevant lines of slurm.conf without the file name prefix. */
function confHeard(recorded: HostTranscript, look: ReadCommand): HostTranscript['looks'][string] | undefined {
  if (look.name !== 'slurm-conf') return undefined;
  const said = Object.entries(recorded.looks).find(([asked]) => asked.includes('(ClusterName|'))?.[1];
  return said === undefined || 'error' in said
    ? said
    : {...said, stdout: said.stdout.replaceAll(/^(?=.)/gm, `${look.argv.at(-1)}:`)};
}

/** Commands that did not exist when the oldest scenes were recorded get the result of a host that has no such data. */
const newer: ReadonlySet<string> = new Set([
  'revision-backlog',
  'gluster-index',
  'gluster-index-count',
  'gluster-clients',
  'gluster-repair-report',
  'ip-addresses',
  'keepalived-setup',
  'keepalived-conf',
  'vrrp-journal',
  'galera-options',
  'galera-comparison',
  'galera-comparison-timer',
  'galera-new-default-files',
  'resolve-name',
  'slurmctld-files',
  'survey-site-files',
  'survey-ufw',
  'survey-firewalld',
  'slurm-queue',
  'slurmctld-log',
  'host-firewall',
  'slurm-conf',
  'slurm-drains',
  'slurm-open-records',
  'slurm-settings',
  'update-summary',
  'user-checks',
  'web-authority',
]);

/** A host that responded to nothing else does not respond to these either. */
function newerThan(recorded: HostTranscript, look: ReadCommand): HostTranscript['looks'][string] | undefined {
  if (!newer.has(look.name)) return undefined;
  return (
    Object.values(recorded.looks).find((said) => 'error' in said && said.error.code === 'unreachable') ?? {
      exitCode: (look.acceptedExitCodes ?? [0]).at(-1) ?? 0,
      stdout: '',
      stderr: '',
    }
  );
}

function resultOf(look: ReadCommand, answer: () => Output): ReadResult {
  try {
    return {kind: 'output', command: look, output: answer()};
  } catch (error) {
    if (!(error instanceof HpchaError)) throw error;
    return {kind: 'error', command: look, error};
  }
}

function thrown(where: HostName, {error}: Failure): HpchaError {
  return new HpchaError({...error, where});
}

/** Forwards every query to the real transport and records the response. */
export class Recorder {
  readonly #inner: Faces;
  readonly #hosts = new Map<
    HostName,
    {
      ping: HostTranscript['ping'];
      looks: Record<string, HostTranscript['looks'][string]>;
      redis: Record<string, HostTranscript['redis'][string]>;
      sql?: Record<string, NonNullable<HostTranscript['sql']>[string]>;
    }
  >();

  constructor(inner: Faces) {
    this.#inner = inner;
  }

  get transport(): Faces {
    return {connection: (host) => ({...this.#inner.connection(host), reader: this.#reader(host)})};
  }

  transcript(scene: string, at: number): Transcript {
    return {scene, at, hosts: Object.fromEntries(this.#hosts)};
  }

  #reader(host: HostName): HostReader {
    const inner = this.#inner.connection(host).reader;
    const kept = this.#hosts.get(host) ?? {
      ping: {error: {code: 'bug' as const, what: 'was not asked'}},
      looks: {},
      redis: {},
    };
    this.#hosts.set(host, kept);
    const keepLook = (look: ReadCommand, said: HostTranscript['looks'][string]): void => {
      kept.looks[look.argv.join(' ')] = said;
    };
    const failure = (error: unknown): Failure => {
      if (!(error instanceof HpchaError)) throw error;
      return {error: {code: error.code, what: String(error.what)}};
    };
    const plain = ({exitCode, stdout, stderr}: Output): Pick<Output, 'exitCode' | 'stdout' | 'stderr'> => ({
      exitCode,
      stdout,
      stderr,
    });
    return {
      ...inner,
      host,
      address: inner.address,
      query: async (sql, signal, options) =>
        inner.query(sql, signal, options).then(
          (rows) => {
            kept.sql = {...kept.sql, [sql]: {rows}};
            return rows;
          },
          (error: unknown) => {
            kept.sql = {...kept.sql, [sql]: failure(error)};
            throw error;
          },
        ),
      read: async (look, signal) =>
        inner.read(look, signal).then(
          (output) => {
            keepLook(look, plain(output));
            return output;
          },
          (error: unknown) => {
            keepLook(look, failure(error));
            throw error;
          },
        ),
      readAll: async (looks, signal) => {
        const results = await inner.readAll(looks, signal);
        for (const result of results) {
          keepLook(result.command, result.kind === 'output' ? plain(result.output) : failure(result.error));
        }
        return results;
      },
      redis: async (port, command, signal, options) =>
        inner.redis(port, command, signal, options).then(
          (reply) => {
            kept.redis[`${port} ${command.join(' ')}`] = {reply};
            return reply;
          },
          (error: unknown) => {
            kept.redis[`${port} ${command.join(' ')}`] = failure(error);
            throw error;
          },
        ),
      ping: async (signal) =>
        inner.ping(signal).then(
          (ping) => {
            kept.ping = ping;
            return ping;
          },
          (error: unknown) => {
            kept.ping = failure(error);
            throw error;
          },
        ),
    };
  }
}
