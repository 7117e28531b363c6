// The command `stop`: everything or one service, in the safe order; remembers the last Galera node out.

import {HpchaError} from '../core/error.ts';
import {type ServiceId, services} from '../core/service.ts';
import type {CliIo} from './io.ts';
import type {CommandOptions} from './options.ts';

import {runFlags} from './run/run-flags.ts';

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
  const service = serviceOf(options['service']);
  return service === undefined ? {} : {service};
}

function serviceOf(given: unknown): ServiceId | undefined {
  if (given === undefined) return undefined;
  const found = services.find((service) => service === given);
  if (found !== undefined && found !== 'host') return found;
  throw new HpchaError({
    code: 'usage',
    where: 'stop',
    what: `there is no service ${String(given)}`,
    hint: `one of: ${services.filter((service) => service !== 'host').join(', ')}`,
  });
}
