// The places on a controller that show which value of a configurable secret is in use.

import {unquoted} from '../../base/core/config-syntax.ts';
import {generatedPrefix, type SecretRef} from '../../base/core/secret.ts';
import {lastWrittenDirectory} from '../../base/core/written-files.ts';
import {accountingHosts, observersOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {databaseAccounts} from '../mariadb/deploy-accounts.ts';
import {firstInstance} from '../redis/instances.ts';
import {redisPassword, slurmDatabasePassword} from '../secret-refs.ts';
import {secretFiles} from '../web/deploy-files.ts';

export type SecretFile = {
  readonly path: string;
  readonly wanted: SecretRef;
  /** Finds the value in the file's text. */
  valueIn(text: string): string | undefined;
};

/** The generated secrets that stand in for a key which the configuration does not set. */
const keysOfGenerated: Readonly<Record<string, string>> = {
  'generated.auth_db': 'database.auth_password',
  'generated.slurm_db': 'slurm.db_password',
  'generated.web_jwt': 'web.jwt_secret',
  'generated.web_session': 'web.session_secret',
};

/** Returns undefined for a secret that is always generated, which no configuration file can change. */
export function configurationKeyOf({secret}: SecretRef): string | undefined {
  return secret.startsWith(generatedPrefix) ? keysOfGenerated[secret] : secret;
}

/** Only files that `setup` still writes on this controller count, because others may be left over. */
export function secretFilesOn(config: ClusterConfig, controller: ControllerConfig): readonly SecretFile[] {
  const portal = secretFiles(config).flatMap(({path, content}) =>
    content.flatMap((wanted) => (typeof wanted === 'string' ? [] : [{path, wanted, valueIn: (text: string) => text}])),
  );
  const accounting = {
    path: `${lastWrittenDirectory}/slurmdbd.conf`,
    wanted: slurmDatabasePassword(config),
    valueIn: (text: string) => /^StoragePass=(.*)$/m.exec(text)?.[1],
  };
  const redis = {path: firstInstance.file, wanted: redisPassword(config), valueIn: redisPasswordIn};
  return [
    ...(observersOf(config).includes(controller) ? portal : []),
    ...(accountingHosts(config).includes(controller) ? [accounting] : []),
    ...(controller.services.redis ? [redis] : []),
  ].filter(({wanted}) => configurationKeyOf(wanted) !== undefined);
}

/** When Redis rewrites its file, it spells every byte outside printable ASCII as \xHH. */
export function redisPasswordIn(text: string): string | undefined {
  const written = [...text.matchAll(/^requirepass[ \t]+(.*?)[ \t]*$/gm)].at(-1)?.[1];
  if (written === undefined) return undefined;
  return unquoted(written).replaceAll(/(?:\\x[0-9a-f]{2})+/g, (bytes) =>
    Buffer.from(bytes.replaceAll('\\x', ''), 'hex').toString(),
  );
}

/** The accounts whose password the configuration can set. Their `password` is in the form that MariaDB stores. */
export function configurableAccounts(config: ClusterConfig): ReturnType<typeof databaseAccounts> {
  return databaseAccounts(config).filter(({password}) => configurationKeyOf(password) !== undefined);
}
