// The options that all commands that change the cluster share, and the parsing of phase numbers.

import type {Command} from 'commander';
import {HpchaError} from '../../../base/core/error.ts';
import {t} from '../../../base/text/phrases/command-line.ts';
import {type CommandOptions, repeatableOption} from '../options.ts';

export type RunFlags = {
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly overrides: readonly string[];
  readonly confirm?: string;
  readonly reason?: string;
};

export function addRunFlags(command: Command): Command {
  return command
    .option('--dry-run')
    .option('--yes')
    .option('--confirm <name>')
    .option('--reason <text>')
    .addOption(repeatableOption('--override <code[:host]>'));
}

/** Throws HpchaError `usage` for a reason that is too long. */
export function runFlags({dryRun, yes, confirm, reason, override}: CommandOptions): RunFlags {
  if (typeof reason === 'string' && reason.length > 500)
    throw new HpchaError({code: 'usage', where: '--reason', what: t('the text must not exceed 500 characters')});
  const named = {...(typeof confirm === 'string' && {confirm}), ...(typeof reason === 'string' && {reason})};
  return {dryRun: dryRun === true, yes: yes === true, overrides: stringList(override), ...named};
}

function stringList(flag: unknown): readonly string[] {
  return Array.isArray(flag) ? flag.map(String) : [];
}

export const phaseNumbers: readonly string[] = [...'01234567'];

/** Accepts only the digits 0 to 7. `Number('')` is 0, so an unset shell variable would otherwise select phase 0. */
export function phaseNumber(text: unknown, flag: string): number | undefined {
  if (text === undefined) return undefined;
  if (typeof text === 'string' && phaseNumbers.includes(text)) return Number(text);
  const what = t('{flag} {phase}: the phase must be a number from 0 to 7', {flag, phase: String(text)});
  const hint = '0 prepare, 1 glusterfs, 2 mariadb, 3 redis, 4 slurm, 5 keepalived, 6 web, 7 verify';
  throw new HpchaError({code: 'usage', where: 'phases', what, hint});
}

/** The input of the `phases` action. `skip` is a space-separated list of numbers. */
export type PhasesInput = {
  readonly from: number;
  readonly to: number;
  readonly skip?: string;
  readonly degraded?: true;
  readonly scope?: 'auto';
};

/** Applies `--skip-phase` to a range. Throws a usage error if no phase remains. */
export function withoutSkipped(
  range: {readonly from: number; readonly to: number},
  options: CommandOptions,
): PhasesInput {
  const given = stringList(options['skipPhase']);
  const numbers = new Set(given.map((one) => phaseNumber(one, '--skip-phase') ?? -1));
  const skip = [...numbers].filter((one) => one >= range.from && one <= range.to).sort();
  if (skip.length === 0) return range;
  if (skip.length <= range.to - range.from) return {...range, skip: skip.join(' ')};
  throw new HpchaError({code: 'usage', where: 'phases', what: t('--skip-phase excludes every selected phase')});
}
