// `logs`: prints the systemd journals of all controllers, merged by time.

import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {LogLine} from '../../base/core/facts/log-line.ts';
import {priorityNames} from '../../base/core/facts/log-line.ts';
import type {Language, Text} from '../../base/core/message.ts';
import {formatClock} from '../../base/core/quantity.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import {loadConfig} from '../../engine/config/load.ts';
import type {Transport} from '../../engine/transport/host.ts';
import {openTransport} from '../../engine/transport/open-transport.ts';
import {parseLogLine} from '../../probes/parse-log-line.ts';
import {logCommand, logSpans} from '../../probes/streams.ts';
import type {LogFilter} from '../state/log-filter.ts';
import {matcherOf} from '../state/log-filter.ts';
import type {LogSpan} from '../state/logs.ts';
import {logSpans as spanNames} from '../state/logs.ts';
import {followLogs} from './follow-logs.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {oneConfig} from './options.ts';
import {describeError} from './print-error.ts';
import {sudoAnswer} from './sudo-answer.ts';

/**
 * Prints each log entry as a line of text or JSON. If a controller cannot be queried, the others are still printed and
 * the exit code is 69.
 */
export async function runLogs(io: CliIo, options: CommandOptions): Promise<number> {
  const loaded = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  const all = loaded.config.nodes.controllers.map(({hostname}) => hostname);
  const hosts = selectHosts(options['host'], all);
  const filter = logFilter(options);
  const sinceMs = typeof options['since'] === 'string' ? parseDuration(options['since']) : null;
  const span = spanFor(sinceMs);
  const oldest = sinceMs === null ? 0 : Date.now() - sinceMs;
  const print = printer(io, options.json, Math.max(...hosts.map((host) => host.length)));
  const wanted = (line: LogLine): boolean => line.at >= oldest && matcherOf(filter)(line);
  const transport = openTransport(loaded.config, {
    secrets: loaded.secrets,
    askPassword: sudoAnswer(io, languageOf(options, io.env), loaded),
  });
  try {
    if (options['follow'] === true)
      return await follow({io, transport, hosts, span, wanted, print}, languageOf(options, io.env));
    return await printOnce({io, transport, hosts, span, wanted, print}, languageOf(options, io.env));
  } finally {
    await transport.close();
  }
}

type Job = {
  readonly io: CliIo;
  readonly transport: Transport;
  readonly hosts: readonly HostName[];
  readonly span: LogSpan;
  wanted(line: LogLine): boolean;
  print(line: LogLine): void;
};

async function printOnce({io, transport, hosts, span, wanted, print}: Job, language: Language): Promise<number> {
  const results = await Promise.all(
    hosts.map(async (host) => {
      try {
        const {stdout, truncated} = await transport.connection(host).reader.read(logCommand(span, false), io.signal);
        const lines = stdout.split('\n').flatMap((text) => parseLogLine(text, host)?.line ?? []);
        if (truncated)
          io.stderr(
            `${t('{host}: the log exceeds 1 MiB, so its oldest lines are missing; use a shorter --since', {host})[language]}\n`,
          );
        return lines;
      } catch (thrown) {
        io.stderr(
          describeError(toHpchaError(thrown, host), {
            json: false,
            verbose: false,
            language,
          }).text,
        );
        return null;
      }
    }),
  );
  const lines = results.flatMap((one) => one ?? []).filter(wanted);
  for (const line of lines.sort((a, b) => a.at - b.at)) print(line);
  return results.includes(null) ? 69 : 0;
}

/** Runs until Ctrl-C. */
function follow({io, transport, hosts, span, wanted, print}: Job, language: Language): Promise<number> {
  return new Promise((resolve) => {
    const stop = followLogs(transport, hosts, span, {
      onLines(lines) {
        for (const line of lines.filter(wanted).sort((a, b) => a.at - b.at)) print(line);
      },
      onSource(host, open, why) {
        if (!open) io.stderr(`${t('not receiving logs from {host}: {why}', {host, why: why ?? ''})[language]}\n`);
      },
    });
    const done = (): void => {
      stop();
      resolve(130);
    };
    if (io.signal.aborted) done();
    else io.signal.addEventListener('abort', done, {once: true});
  });
}

function printer(io: CliIo, json: boolean, hostWidth: number): (line: LogLine) => void {
  const zone = -new Date().getTimezoneOffset();
  return (line) => {
    const {at, host, unit, priority, text} = line;
    const name = priorityNames[priority] ?? String(priority);
    io.stdout(
      json
        ? `${JSON.stringify({schema: 1, at: new Date(at).toISOString(), host, unit, priority: name, text})}\n`
        : `${formatClock(at, zone)} ${host.padEnd(hostWidth)} ${unit.replace(/\.service$/, '')} ${priority <= 4 ? `${name}: ` : ''}${text}\n`,
    );
  };
}

function selectHosts(given: unknown, all: readonly HostName[]): readonly HostName[] {
  if (typeof given !== 'string') return all;
  if (all.includes(given)) return [given];
  throw usage(
    t('{host} is not a controller of this cluster', {host: given}),
    t('valid values: {names}', {names: all.join(', ')}),
  );
}

function logFilter(options: CommandOptions): LogFilter {
  const {unit, priority, grep} = {unit: options['unit'], priority: options['priority'], grep: options['grep']};
  return {
    host: null,
    unit: typeof unit === 'string' ? unit : null,
    priority: typeof priority === 'string' ? parsePriority(priority) : 7,
    words: typeof grep === 'string' ? grep : '',
  };
}

function parsePriority(given: string): number {
  const names: readonly string[] = priorityNames;
  const found = /^[0-7]$/.test(given) ? Number(given) : names.indexOf(given);
  if (found >= 0) return found;
  throw usage(t('unknown priority {given}', {given}), t('valid values: {names}, or 0 to 7', {names: names.join(', ')}));
}

/** `90s`, `10min`, `2h`, `1d`, in milliseconds. */
function parseDuration(given: string): number {
  const read = /^-?(\d+(?:\.\d+)?)\s*(s|sec|m|min|h|d)$/.exec(given.trim());
  const units: Readonly<Record<string, number>> = {s: 1, sec: 1, m: 60, min: 60, h: 3600, d: 86_400};
  const ms = Number(read?.[1]) * (units[read?.[2] ?? ''] ?? Number.NaN) * 1000;
  if (ms > 0 && ms <= (logSpans['1d'].ms ?? 0)) return ms;
  throw usage(
    t('invalid value for --since: {given}', {given}),
    t('use a duration such as 90s, 10min or 2h; the maximum is 1d'),
  );
}

/** The shortest predefined period that covers the requested one. */
function spanFor(sinceMs: number | null): LogSpan {
  if (sinceMs === null) return 'recent';
  return spanNames.find((name) => (logSpans[name].ms ?? 0) >= sinceMs) ?? '1d';
}

function usage(what: Text, hint: Text): HpchaError {
  return new HpchaError({code: 'usage', where: 'logs', what, hint});
}
