// Runs a command of the product as an operator does: the dry run first, then the confirmed run.

import * as z from 'zod';
import {isHpchaError} from '../../base/core/error.ts';
import {attempt, type Outcome} from '../run-program.ts';
import {type Campaign, failureOf} from './campaign-context.ts';

const COMMAND_MS = 300_000;
const planSchema = z.object({target: z.string().optional()});

/** A refusal or a failure goes into the timeline only. The checks judge the state that the command leaves. */
export async function operate(campaign: Campaign, words: readonly string[]): Promise<void> {
  const {program, lab, log} = campaign;
  const call = (flags: readonly string[]): Promise<Outcome> =>
    attempt([...program, ...words, '--config', lab.paths.config, ...flags], {
      timeoutMs: COMMAND_MS,
      signal: lab.signal,
    });
  const command = `hpcha-tui ${words.join(' ')}`;
  log(`operator: ${command}`);
  try {
    const dryRun = await call(['--dry-run', '--json']);
    // A refused dry run has no plan. The real call then prints the refusal as text.
    const plan = dryRun.exitCode === 0 ? planSchema.parse(JSON.parse(dryRun.stdout.split('\n')[0] ?? '')) : {};
    const outcome = await call(['--yes', '--confirm', plan.target ?? lab.store.get().name, '--reason', 'lab chaos']);
    log(`operator: ${command}: ${outcome.exitCode === 0 ? 'done' : failureOf(outcome)}`);
  } catch (error) {
    if (!isHpchaError(error) || error.code !== 'timeout') throw error;
    log(`operator: ${command}: not finished after ${COMMAND_MS / 1000} s`);
  }
}
