// Follows `status --json --watch` for the length of a campaign.

import {createInterface} from 'node:readline';
import {text} from 'node:stream/consumers';
import * as z from 'zod';
import {HpchaError} from '../../base/core/error.ts';
import {streamProcess} from '../../base/system/run-process.ts';
import {lastLines} from '../run-program.ts';
import type {Campaign} from './campaign-context.ts';

const statusSchema = z.object({
  verdict: z.string(),
  vip: z.object({address: z.string(), owners: z.array(z.string())}),
  findings: z.array(
    z.object({
      code: z.string(),
      level: z.string(),
      where: z.string(),
      what: z.string(),
      remedy: z.string().nullable(),
    }),
  ),
});

export type Status = z.infer<typeof statusSchema>;

export type StatusWatch = {
  /** The newest status, if there is one yet. Throws if the watch has ended or printed something else. */
  readonly latest: () => Status | undefined;
  readonly stop: () => Promise<void>;
};

/** VipFlapping only says that the VIP moved in the last ten minutes, which is true after most faults. */
export function problemsOf({findings}: Status): Status['findings'] {
  return findings.filter(({level, code}) => level !== 'info' && code !== 'VipFlapping');
}

export function isOk(status: Status): boolean {
  return status.verdict === 'ok' || (status.verdict === 'warning' && problemsOf(status).length === 0);
}

export function describeProblems(status: Status): readonly string[] {
  if (isOk(status)) return [];
  return [
    `verdict ${status.verdict}`,
    ...problemsOf(status).map(({code, where, what}) => `${code} (${where}): ${what}`),
  ];
}

function summaryOf(status: Status): string {
  const notable = status.findings.filter(({level}) => level !== 'info');
  const codes = [...new Set(notable.map(({code}) => code))].sort();
  return `status: ${status.verdict}${codes.length === 0 ? '' : ` (${codes.join(', ')})`}`;
}

export function watchStatus({program, lab, history, log}: Campaign): StatusWatch {
  const child = streamProcess([...program, 'status', '--json', '--watch', '--config', lab.paths.config]);
  let latest: Status | undefined;
  let failure: string | undefined;
  const ended = Promise.all([child, text(child.stderr)]).then(([{exitCode}, stderr]) => {
    failure ??= `ended with exit code ${exitCode}: ${lastLines(stderr, 3)}`;
  });
  createInterface({input: child.stdout}).on('line', (line) => {
    try {
      const status = statusSchema.parse(JSON.parse(line));
      if (latest === undefined || summaryOf(latest) !== summaryOf(status)) log(summaryOf(status));
      latest = status;
      history.statuses.push({at: Date.now(), isOk: isOk(status)});
    } catch (error) {
      failure ??= `printed something that is not a status (${String(error)}): ${line.slice(0, 200)}`;
    }
  });
  return {
    latest: () => {
      if (failure !== undefined) throw new HpchaError({code: 'command', where: 'status --watch', what: failure});
      return latest;
    },
    stop: () => {
      child.kill();
      return ended;
    },
  };
}
