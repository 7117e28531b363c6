// Checks that the enabled services have their passwords, and that no secret still has an example value.

import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from './hosts.ts';
import type {ConfigMessage, KeyPath, Report} from './message.ts';
import {secretValues} from './public-config.ts';
import type {ClusterConfig} from './schema.ts';

export function checkSecrets(config: ClusterConfig, report: Report): void {
  const reportIf = (missing: boolean, path: KeyPath, what: Text, hint: Text): void => {
    if (missing) report('error', path, what, hint);
  };
  const database = controllersWith(config, 'mariadb').length > 0;
  const slurmDb = controllersWith(config, 'slurm').length > 0 && config.slurm.accounting;
  reportIf(
    database && config.database.password === undefined,
    ['database', 'password'],
    t('MariaDB requires an administrator password'),
    t('set {key}: {variable} and define {name} under environment:', {
      key: 'database.password',
      variable: '${DB_ROOT_PASSWORD}',
      name: 'DB_ROOT_PASSWORD',
    }),
  );
  reportIf(
    slurmDb && config.slurm.db_password === undefined,
    ['slurm', 'db_password'],
    t('slurmdbd requires a database password'),
    t('define {name} under environment:', {name: 'DB_SLURM_PASSWORD'}),
  );
  reportIf(
    controllersWith(config, 'redis').length > 0 && config.redis.password === undefined,
    ['redis', 'password'],
    t('Redis requires a password'),
    t('set {key}: {variable} and define {name} under environment:', {
      key: 'redis.password',
      variable: '${REDIS_PASSWORD}',
      name: 'REDIS_PASSWORD',
    }),
  );
}

/**
 * The values in the legacy scripts' example. A public value is dangerous also because the portal's signing key is
 * derived from a secret and the cluster name.
 */
const legacyPlaceholder = /^your_\w+$/;

/** The values in our template and in the manual. Unlike the legacy ones, no migrated cluster depends on them. */
const ownPlaceholder = /^(change-me|generated-value-\d+|a-long-random-password|choose-a-password|your-[a-z-]+)$/;

/** Other commands still load the file, so that a cluster with such a password can be operated and can rotate it. */
export function rejectPlaceholders(config: ClusterConfig, report: Report): void {
  reportPlaceholders(config, [ownPlaceholder], 'error', report);
}

export function checkPlaceholders(config: ClusterConfig, report: Report): void {
  reportPlaceholders(config, [ownPlaceholder, legacyPlaceholder], 'warning', report);
}

function reportPlaceholders(
  config: ClusterConfig,
  patterns: readonly RegExp[],
  level: ConfigMessage['level'],
  report: Report,
): void {
  const names = [...secretValues(config)]
    .filter(([, value]) => patterns.some((pattern) => pattern.test(value.reveal())))
    .map(([name]) => name);
  if (names.length === 0) return;
  const hint = t('replace them; anyone who knows these values can gain administrator access');
  report(
    level,
    ['environment'],
    t('these secrets still have the publicly known example value: {names}', {names: names.join(', ')}),
    hint,
  );
}
