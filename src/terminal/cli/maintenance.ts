// `maintenance on|off HOST`: takes a controller out of service, or returns it.

import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases.ts';
import type {CliIo} from './io.ts';
import type {CommandOptions} from './options.ts';
import {planAndRun} from './run/plan-and-run.ts';
import {runFlags} from './run/run-flags.ts';

export async function runMaintenance(io: CliIo, options: CommandOptions, args: readonly string[]): Promise<number> {
  const [mode, host] = args;
  if ((mode !== 'on' && mode !== 'off') || host === undefined) {
    throw new HpchaError({
      code: 'usage',
      where: 'maintenance',
      what: t('expected: maintenance on HOST, or maintenance off HOST'),
    });
  }
  const hours = options['hours'];
  const flags = runFlags(options);
  const input = {host, mode, ...(hours === undefined ? {} : {hours: Number(hours)})};
  return planAndRun(io, {
    request: {action: 'maintenance', input, overrides: flags.overrides},
    options,
    flags,
    rolling: false,
  });
}
