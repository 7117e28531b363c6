// The commands `setup`, `start` and `stop`.

import {HpchaError, isHpchaError, isNoResponse} from '../../base/core/error.ts';
import {concat} from '../../base/core/message.ts';
import {type ServiceId, services} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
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
    async planned(session, snapshot, language, plan) {
      // The hosts were examined for their deployment, and a change should not wait for that again.
      if (plan.decidedBy['scope'] === 'change') return;
      await (await import('./doctor.ts')).printProblemsBeforeSetup(session, snapshot, language);
    },
  });
}

/** All phases, only phase 0, or all except phase 0. */
export function setupRange(options: CommandOptions): PhasesInput {
  const skipBase = options['skipBase'] === true;
  const skipMultihead = options['skipMultihead'] === true;
  if (skipBase && skipMultihead) {
    throw new HpchaError({
      code: 'usage',
      where: 'setup',
      what: t('--skip-base and --skip-multihead together skip every phase'),
    });
  }
  const range = withoutSkipped({from: skipBase ? 1 : 0, to: skipMultihead ? 0 : 7}, options);
  // An operator who selects phases or nodes wants all their settings checked.
  const isSelection = skipBase || skipMultihead || range.skip !== undefined || options['nodes'] !== undefined;
  return isSelection || options['all'] === true ? range : {...range, scope: 'auto'};
}

export async function runStart(io: CliIo, options: CommandOptions): Promise<number> {
  const flags = runFlags(options);
  const input = startRange(options);
  const request = {action: 'phases', input, overrides: flags.overrides};
  try {
    return await (await import('./first-contact.ts')).runWithFirstContact(io, {request, options, flags, rolling: true});
  } catch (cause) {
    if (!isHpchaError(cause) || !isNoResponse(cause.code)) throw cause;
    const aboutDegraded = input.degraded
      ? t('--degraded needs a majority of the controllers, and the others must be down')
      : t('if a controller stays down, run hpcha-tui start --degraded');
    const hint = cause.hint === undefined ? aboutDegraded : concat`${cause.hint}; ${aboutDegraded}`;
    throw new HpchaError({code: cause.code, where: cause.where, what: cause.what, hint, cause});
  }
}

/** `--phase N`, or `--start-phase A --end-phase B`, which default to 0 and 7. */
export function startRange(options: CommandOptions): PhasesInput {
  const one = phaseNumber(options['phase'], '--phase');
  const from = phaseNumber(options['startPhase'], '--start-phase');
  const to = phaseNumber(options['endPhase'], '--end-phase');
  if (one !== undefined && (from !== undefined || to !== undefined)) {
    throw new HpchaError({
      code: 'usage',
      where: 'start',
      what: t('--phase cannot be combined with --start-phase or --end-phase'),
    });
  }
  const range = one === undefined ? {from: from ?? 0, to: to ?? 7} : {from: one, to: one};
  if (range.from <= range.to)
    return {...withoutSkipped(range, options), ...(options['degraded'] === true && {degraded: true})};
  throw new HpchaError({
    code: 'usage',
    where: 'start',
    what: t('--start-phase {from} is greater than --end-phase {to}', {from: range.from, to: range.to}),
  });
}

export async function runStop(io: CliIo, options: CommandOptions): Promise<number> {
  const flags = runFlags(options);
  return (await import('./run/plan-and-run.ts')).planAndRun(io, {
    request: {action: 'stop', input: stopInput(options), overrides: flags.overrides},
    options,
    flags,
    rolling: false,
  });
}

export function stopInput(options: CommandOptions): {readonly service?: ServiceId} {
  const service = parseService(options['service']);
  return service === undefined ? {} : {service};
}

function parseService(given: unknown): ServiceId | undefined {
  if (given === undefined) return undefined;
  const found = services.find((service) => service === given);
  if (found !== undefined && found !== 'host') return found;
  throw new HpchaError({
    code: 'usage',
    where: 'stop',
    what: t('unknown service {service}', {service: String(given)}),
    hint: t('valid values: {names}', {names: services.filter((service) => service !== 'host').join(', ')}),
  });
}
