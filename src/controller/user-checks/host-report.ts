// Reads what templates/health/host-report.sh.eta prints, and selects the changes and log lines that explain a failure.

import {cleanText} from '../../base/core/clean-text.ts';
import type {HostChange} from '../../base/core/user-checks.ts';

/** Every user of the portal sees a quoted line, so it must not say from where a visitor came, or with which request. */
const visitorPatterns: Readonly<Record<string, RegExp>> = {
  nginx: /, client: .*/s,
  sshd: / (from|rhost=) ?\S+( port \d+)?/g,
};

export type LogLine = {readonly log: string; readonly text: string; readonly ageMs: number};
export type HostReport = {readonly changes: readonly HostChange[]; readonly lines: readonly LogLine[]};

const maxTextLength = 300;

/** Daemons and mount options can print a password. Anything that looks like one is removed. */
export function withoutSecrets(text: string): string {
  return cleanText(text)
    .replace(/(\w:\/\/)[^\s/]+@/g, '$1•••@')
    .replace(
      /((?:pass(?:word|wd)?|secret|token|jwt|credentials?|_key|apikey)["']?\s*=\s*)("[^"]*"|'[^']*'|[^\s,;]+)/gi,
      '$1•••',
    )
    .replace(/((?:password|secret|token)["']?:\s*|Bearer )(?!(?:YES|NO)\b)("[^"]*"|[^\s,;]+)/gi, '$1•••');
}

function shown(text: string): string {
  return withoutSecrets(text.slice(0, 10 * maxTextLength)).slice(0, maxTextLength);
}

export function parseHostReport(host: string, text: string): HostReport {
  const rows = text.split('\n').map((line) => line.split('\t'));
  const [, seconds = '', zone = ''] = rows.find(([kind]) => kind === 'now') ?? [];
  const changes = rows.flatMap(([kind, item = '', before = '', after = '']) => {
    if (kind !== 'change') return [];
    const value = (given: string): string =>
      /^(?!file|directory).*(pass|secret|token)/i.test(item) ? '•••' : shown(given.slice(1));
    return {host, item: shown(item), ...(before && {before: value(before)}), ...(after && {after: value(after)})};
  });
  const lines = rows.flatMap(([kind, log = '', ...rest]) => {
    const line = kind === 'log' ? timed(rest.join(' '), zone) : undefined;
    if (line === undefined) return [];
    const message = line.message.replace(visitorPatterns[log] ?? '', '');
    return {log, text: shown(message), ageMs: Number(seconds) * 1000 - line.at};
  });
  return {changes: changes.toSorted((a, b) => rankOf(a) - rankOf(b)), lines};
}

/** The kinds of which few change in normal operation come first. An upgrade changes hundreds of files. */
const kindOrder =
  'hostname process space firewall unit mount link route slurm partition qos assoc volume sysctl package directory'.split(
    ' ',
  );

function rankOf({item}: HostChange): number {
  const index = kindOrder.indexOf(item.split(' ', 1)[0] ?? '');
  if (index >= 0) return index;
  return kindOrder.length + Number(!item.startsWith('file /etc/'));
}

/** The formats of the journal, Slurm, GlusterFS, munge, nginx and Redis. Those without a zone are in local time. */
const timeFormats: readonly (readonly [RegExp, (time: string, zone: string) => number])[] = [
  [/^(\d{9,}\.\d+) /, (time) => Number(time) * 1000],
  [/^\[(\d{4}-\d\d-\d\dT[\d:.]+)\] /, (time, zone) => Date.parse(`${time.replace('T', ' ')} ${zone}`)],
  [/^\[(\d{4}-\d\d-\d\d [\d:.]+)(?: \+0000)?\] /, (time) => Date.parse(`${time} +0000`)],
  [/^(\d{4}-\d\d-\d\d [\d:]+ [+-]\d{4}) /, (time) => Date.parse(time)],
  [/^(\d{4}\/\d\d\/\d\d [\d:]+) /, (time, zone) => Date.parse(`${time} ${zone}`)],
  [/^\d+:\w (\d\d \w{3} \d{4} [\d:.]+) /, (time, zone) => Date.parse(`${time} ${zone}`)],
];

function timed(line: string, zone: string): {readonly at: number; readonly message: string} | undefined {
  for (const [pattern, parse] of timeFormats) {
    const [whole, time = ''] = pattern.exec(line) ?? [];
    if (whole !== undefined) return {at: parse(time, zone), message: line.slice(whole.length)};
  }
  return undefined;
}

const errorPattern = /error|fatal|denied|refused|fail|unable|cannot|not allowed|\[(crit|alert|emerg)\]|^[EC] \[|^# /i;
const maxLines = 8;

const systemPath = /^\/(etc|usr|lib\w*|s?bin|opt|dev|proc|sys|run|var(?!\/tmp\/))\//;

/** Such a line would be taken for the cause, and every user of the portal sees the line of a cause. */
function namesFileOfOthers({log, text}: LogLine, user: string): boolean {
  // In slurmd's log, only the lines of a job step have users' paths.
  if (log !== 'volume' && log !== 'system' && !(log === 'slurmd' && /^\[\d/.test(text))) return false;
  const paths: readonly string[] = text.match(/(?<![\w./])(\/[^\s/'"`:,}]+){3,}/g) ?? [];
  return paths.some((path) => !systemPath.test(path) && !path.split('/').includes(user));
}

export type Window = {
  /** Only younger lines can be about the failure. */
  readonly failureMs: number;
  /** Older lines were logged while the check passed. */
  readonly successMs: number;
  readonly user: string;
};

/**
 * Returns the distinct lines of the failure's time that are errors, or of a kind that the daemon did not log while the
 * check passed. The most telling come first: new errors, other new lines, and then the usual errors.
 */
export function tellingLines(lines: readonly LogLine[], {failureMs, successMs, user}: Window): readonly LogLine[] {
  const shape = ({text}: LogLine): string => text.replace(/\d+/g, '');
  const isBeforeFailure = ({ageMs}: LogLine): boolean => ageMs > successMs && ageMs < successMs + 300_000;
  const usual = new Set(lines.filter(isBeforeFailure).map(shape));
  // sshd also logs the names that other people have typed.
  const isOurs = ({log, text}: LogLine): boolean =>
    log !== 'sshd' ||
    /PAM (unable|adding)|fatal/.test(text) ||
    (text.includes(user) && !/Accepted|session (opened|closed)|Disconnected/.test(text));
  const recent = lines.filter((line) => line.ageMs <= failureMs && isOurs(line) && !namesFileOfOthers(line, user));
  const rank = (line: LogLine): number => 2 * Number(usual.has(shape(line))) + Number(!errorPattern.test(line.text));
  return [...new Map(recent.map((line) => [shape(line), line])).values()]
    .filter((line) => rank(line) < 3)
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, maxLines);
}
