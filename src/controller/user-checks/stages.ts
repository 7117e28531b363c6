// Parses what the functions of programs/health/stage.sh print, and turns the stages into attempts.

import {programText} from '../../assets.ts';
import {quoteArgument} from '../../base/core/argv.ts';
import {noResponse} from './command.ts';
import type {Attempt} from './probe.ts';

export type Stage = {readonly name: string; readonly ms: number; readonly error?: string};

export type Transcript = {
  readonly stages: readonly Stage[];
  readonly hasStarted: boolean;
  readonly hasFinished: boolean;
  readonly jobId: string | undefined;
  /** The login shell's settings for Slurm, as NAME=VALUE. */
  readonly environment: readonly string[];
};

/** The exit codes of timeout(1). */
const timeoutCodes = ['124', '137'];

export function stagedProgram(name: 'session' | 'job', args: readonly string[]): string {
  const parts = [programText('health/stage.sh'), programText(`health/${name}.sh`)];
  // In braces, the shell reads the whole program before any command can read its stdin.
  return ['#!/bin/sh', '{', `set -- ${args.map(quoteArgument).join(' ')}`, ...parts, '}', ''].join('\n');
}

/** `cutOff` is the error of a stage that has begun and not ended. */
export function parseStages(output: string, cutOff: string): Transcript {
  const stages: Stage[] = [];
  const marks = new Map<string, string>();
  const environment: string[] = [];
  let open: {name: string; at: number; lines: string[]} | undefined;
  for (const line of output.split('\n')) {
    const [, time, verb, name = '', status = ''] = /^@hpcha (\d+\.\d+) (\w+) ?(\S*) ?(\d*)$/.exec(line) ?? [];
    if (verb === undefined) {
      if (/^@hpcha-env [A-Z_]+=/.test(line)) environment.push(line.slice('@hpcha-env '.length));
      else if (line.trim() !== '') open?.lines.push(line);
      continue;
    }
    marks.set(verb, name);
    const at = Math.round(Number(time) * 1000);
    if (verb === 'begin') open = {name, at, lines: []};
    if (verb !== 'end' || open === undefined) continue;
    const ms = at - open.at;
    const lines = [...(timeoutCodes.includes(status) ? [noResponse(ms)] : []), ...open.lines.slice(-4)];
    stages.push({name, ms, ...(status !== '0' && {error: lines.join(' ') || `exit code ${status}`})});
    open = undefined;
  }
  if (open !== undefined) stages.push({name: open.name, ms: 0, error: [cutOff, ...open.lines.slice(-4)].join(' ')});
  return {stages, hasStarted: marks.size > 0, hasFinished: marks.has('finished'), jobId: marks.get('job'), environment};
}

/** The attempt names the first stage that failed, or else the slowest. There is none without stages. */
export function attemptOf(where: Pick<Attempt, 'check' | 'place'>, stages: readonly Stage[]): readonly Attempt[] {
  const named = stages.find(({error}) => error !== undefined) ?? stages.toSorted((a, b) => b.ms - a.ms)[0];
  if (named === undefined) return [];
  const ms = stages.reduce((sum, stage) => sum + stage.ms, 0);
  return [{...where, stage: named.name, ms, ...(named.error !== undefined && {error: named.error})}];
}
