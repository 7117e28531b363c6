// Checks that the licences are defined once, and that the accounting records every licence that has a price.

import {slurmGlobals, slurmValue} from '../../base/core/slurm-conf.ts';
import {t} from '../../base/text/phrases.ts';
import type {Report} from './message.ts';
import type {ClusterConfig} from './schema.ts';

export function checkLicenses({slurm}: ClusterConfig, report: Report): void {
  const options = Object.entries(slurm.options ?? {}).map(([key, value]) => [key, String(value)] as const);
  const lines = slurmGlobals((slurm.lines ?? []).join('\n'));
  const names = Object.keys(slurm.licenses ?? {});
  if (names.length > 0 && slurmValue([...options, ...lines], 'Licenses') !== undefined)
    report(
      'error',
      ['slurm', 'licenses'],
      t('Licenses is also set under slurm.options or slurm.lines'),
      t('move those licences to slurm.licenses'),
    );
  const recorded = (slurmValue([...options, ...lines], 'AccountingStorageTRES') ?? '').toLowerCase().split(',');
  for (const name of Object.keys(slurm.prices?.license_hour ?? {}))
    if (!names.includes(name) && !recorded.includes(`license/${name}`))
      report(
        'error',
        ['slurm', 'prices', 'license_hour', name],
        t('the accounting does not record the licence {name}', {name}),
        t('add it to slurm.licenses, and write its name in lower case'),
      );
  if (slurm.prices !== undefined && !slurm.accounting)
    report('error', ['slurm', 'prices'], t('this needs the accounting, but slurm.accounting is off'));
}
