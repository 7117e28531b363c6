// The command `setup`: everything, on all controllers, from one place; base is phase 0, multihead is phases 1–7.

import {HpchaError} from '../core/error.ts';

import type {CliIo} from './io.ts';
import type {CommandOptions} from './options.ts';
import {type PhasesInput, phaseNumber, runFlags, withoutSkipped} from './run/run-flags.ts';

export async function runSetup(io: CliIo, options: CommandOptions): Promise<number> {
  const flags = runFlags(options);
  return (await import('./first-contact.ts')).runWithFirstContact(io, {
    request: {
      action: 'phases',
      input: {...setupRange(options), ...(typeof options['nodes'] === 'string' && {nodes: options['nodes']})},
      overrides: flags.overrides,
    },
    options,
    flags,
    rolling: true,
  });
}

/** All phases, or one half of them. */
export function setupRange(options: CommandOptions): PhasesInput {
  const skipBase = options['skipBase'] === true;
  const skipMultihead = options['skipMultihead'] === true;
  if (skipBase && skipMultihead) {
    throw new HpchaError({
      code: 'usage',
      where: 'setup',
      what: '--skip-base and --skip-multihead together leave nothing to do',
    });
  }
  return withoutSkipped({from: skipBase ? 1 : 0, to: skipMultihead ? 0 : 7}, options);
}

// The command `start`: converges one phase or a range of them.

export async function runStart(io: CliIo, options: CommandOptions): Promise<number> {
  const flags = runFlags(options);
  const input = startRange(options);
  return (await import('./first-contact.ts')).runWithFirstContact(io, {
    request: {action: 'phases', input, overrides: flags.overrides},
    options,
    flags,
    rolling: true,
  });
}

/** `--phase N`, or `--start-phase A --end-phase B` with 0 and 7 where one is left out. */
export function startRange(options: CommandOptions): PhasesInput {
  const one = phaseNumber(options['phase'], '--phase');
  const from = phaseNumber(options['startPhase'], '--start-phase');
  const to = phaseNumber(options['endPhase'], '--end-phase');
  if (one !== undefined && (from !== undefined || to !== undefined)) {
    throw new HpchaError({code: 'usage', where: 'start', what: 'give either --phase or --start-phase and --end-phase'});
  }
  const range = one === undefined ? {from: from ?? 0, to: to ?? 7} : {from: one, to: one};
  if (range.from <= range.to) return withoutSkipped(range, options);
  throw new HpchaError({code: 'usage', where: 'start', what: `phase ${range.from} comes after phase ${range.to}`});
}
