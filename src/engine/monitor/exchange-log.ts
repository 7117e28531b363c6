// Keeps the commands, raw responses and durations behind the latest reading of each probe, for the evidence pages.

import {quoteArgv} from '../../base/core/argv.ts';
import {toHpchaError} from '../../base/core/error.ts';
import type {CommandExchange, ReadCommand} from '../../base/core/read-command.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import type {HostConnection, HostReader, Output, ReadResult, RedisReply, SqlRow, Transport} from '../transport/host.ts';

/** Limits the characters per response and the exchanges per reading, to about 2 MB for five controllers. */
const responseLimit = 8000;
const exchangeLimit = 32;

type Draft = {readonly reader: HostReader; keep(): void};

/** Holds one list of exchanges per reading. A newer list replaces it when its probe has finished. */
export class ExchangeLog {
  readonly #kept = new Map<string, readonly CommandExchange[]>();
  readonly #now: () => Instant;

  constructor(now: () => Instant = Date.now) {
    this.#now = now;
  }

  recall(probe: ProbeId, host: HostName | 'cluster'): readonly CommandExchange[] {
    return this.#kept.get(`${probe}@${host}`) ?? [];
  }

  /** Wraps a reader so that it records its exchanges. `keep` stores them in place of the previous ones. */
  begin(probe: ProbeId, host: HostName | 'cluster', reader: HostReader): Draft {
    const written: CommandExchange[] = [];
    return {
      reader: recordingReader(reader, written, this.#now),
      keep: () => {
        // An aborted probe may still append to the draft, so a copy is stored.
        if (written.length > 0) this.#kept.set(`${probe}@${host}`, written.slice(0, exchangeLimit));
      },
    };
  }

  /** Like `begin`, for a cluster-wide probe. The exchanges with all controllers are kept together. */
  beginShared(
    probe: ProbeId,
    transport: Pick<Transport, 'connection'>,
  ): {
    readonly transport: Pick<Transport, 'connection'>;
    keep(): void;
  } {
    const drafts: CommandExchange[] = [];
    const connection = (host: HostName): HostConnection => {
      const real = transport.connection(host);
      const reader = recordingReader(real.reader, drafts, this.#now, `${host}: `);
      return {
        host: real.host,
        reader,
        // These are getters so that a read-only caller never accesses them.
        get inspector() {
          return real.inspector;
        },
        get writer() {
          return real.writer;
        },
        follow: (command, sink, signal) => real.follow(command, sink, signal),
        readLarge: (command, onChunk, signal) => real.readLarge(command, onChunk, signal),
        close: () => real.close(),
      };
    };
    return {
      transport: {connection},
      keep: () => {
        if (drafts.length > 0) this.#kept.set(`${probe}@cluster`, drafts.slice(-exchangeLimit));
      },
    };
  }
}

function recordingReader(reader: HostReader, written: CommandExchange[], now: () => Instant, prefix = ''): HostReader {
  const write = (
    command: string,
    kind: CommandExchange['kind'],
    answer: string,
    at: Instant,
    tookMs?: number,
  ): void => {
    if (written.length >= exchangeLimit * 2) return;
    const head = answer.slice(0, responseLimit);
    const took = tookMs ?? now() - at;
    written.push({
      command: prefix + command,
      kind,
      answer: head,
      at,
      tookMs: took,
      cut: answer.length - head.length,
    });
  };
  const recorded = async <T>(command: string, send: () => Promise<T>, text: (answer: T) => string): Promise<T> => {
    const at = now();
    try {
      const answer = await send();
      write(command, 'answer', text(answer), at);
      return answer;
    } catch (thrown) {
      write(command, 'failed', String(toHpchaError(thrown, reader.host).what), at);
      throw thrown;
    }
  };
  return {
    host: reader.host,
    address: reader.address,
    read: (command, signal) => recorded(lineOf(command), () => reader.read(command, signal), outputText),
    async readAll(commands, signal) {
      const at = now();
      const results = await reader.readAll(commands, signal);
      for (const result of results) {
        const {kind, text, tookMs} = resultText(result);
        write(lineOf(result.command), kind, text, at, tookMs);
      }
      return results;
    },
    query: (sql, signal, options) => recorded(sql, () => reader.query(sql, signal, options), rowsText),
    redis: (port, command, signal, options) =>
      recorded(`redis ${port}: ${command.join(' ')}`, () => reader.redis(port, command, signal, options), replyText),
    ping: (signal) =>
      recorded(
        'ping',
        () => reader.ping(signal),
        ({user, rttMs}) => `${user}, ${rttMs.toFixed(1)} ms`,
      ),
  };
}

function lineOf(command: ReadCommand): string {
  return quoteArgv(command.argv);
}

function outputText({stdout, stderr, exitCode}: Output): string {
  const parts = [stdout.trimEnd(), stderr.trimEnd(), exitCode === 0 ? '' : `exit code ${exitCode}`];
  return parts.filter((part) => part !== '').join('\n');
}

function resultText(result: ReadResult): {
  readonly kind: CommandExchange['kind'];
  readonly text: string;
  readonly tookMs?: number;
} {
  if (result.kind === 'error') return {kind: 'failed', text: String(result.error.what)};
  return {kind: 'answer', text: outputText(result.output), tookMs: result.output.tookMs};
}

/** Prints one row per line with tab-separated values, as the MariaDB client does. */
function rowsText(rows: readonly SqlRow[]): string {
  return rows
    .map((row) =>
      Object.values(row)
        .map((value) => value ?? 'NULL')
        .join('\t'),
    )
    .join('\n');
}

/** Nested replies as indented lines. */
function replyText(reply: RedisReply, depth = 0): string {
  const space = '  '.repeat(depth);
  if (reply === null) return `${space}(nil)`;
  if (typeof reply === 'string' || typeof reply === 'number') return `${space}${String(reply).trimEnd()}`;
  return reply.map((each) => replyText(each, depth + 1)).join('\n');
}
