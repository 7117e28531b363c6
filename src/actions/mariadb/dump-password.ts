// The password that encrypts the settings and secrets in a database dump.

import type {Finding} from '../../base/core/finding.ts';
import type {Step} from '../../base/core/plan.ts';
import type {SecretRef} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {packageStep} from '../package-step.ts';
import {databasePassword} from '../secret-refs.ts';

export const dumpPasswordPath = '/etc/hpcha/archive/dump-password';

/** It comes from the configuration file, because that is all an administrator has after losing every controller. */
function dumpPassword(config: ClusterConfig): SecretRef {
  return config.backup.password === undefined ? databasePassword(config) : {secret: 'backup.password'};
}

/** If it is not, the password is a generated one, which exists only on the controllers. */
export function isDumpPasswordConfigured({backup, database}: ClusterConfig): boolean {
  return (backup.password ?? database.password) !== undefined;
}

export function dumpPasswordFile(config: ClusterConfig): RootFile {
  return {path: dumpPasswordPath, content: [dumpPassword(config)], mode: '0600', marks: []};
}

/** `backup` must not run these steps, because the portal plans it with a configuration that has no secrets. */
export function dumpPasswordSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  return [
    packageStep(stage, on, ['openssl']),
    filesStep(stage, on, t('write the password of the dumps'), [dumpPasswordFile(config)]),
  ];
}

export function dumpPasswordNotes(config: ClusterConfig): readonly Finding[] {
  if (isDumpPasswordConfigured(config)) return [];
  return [{code: 'DumpPasswordNotConfigured', level: 'warning', where: 'cluster', params: {}}];
}
