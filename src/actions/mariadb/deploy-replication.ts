// Steps that write Galera's provider options and the settings of its state transfers.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {galeraTlsDirectory, replicationSettingsFile} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';
import {evsOptions} from './evs-options.ts';
import {tlsOptions, type WantedTlsMode} from './tls.ts';

/**
 * Donor and joiner must agree on the encryption of a transfer, and read it from this file without a restart. It is
 * therefore written in a stage of its own, on all servers together, after each has its certificate.
 */
export function replicationSettingsStep(
  stage: string,
  on: HostName,
  mode: WantedTlsMode,
  marks: readonly string[],
  {lab}: ClusterConfig,
): Step {
  const options = [`gcache.size=${lab ? '128M' : '1G'}`, 'gcache.recover=yes', ...evsOptions, ...tlsOptions(mode)];
  const data = {providerOptions: options.join('; '), directory: galeraTlsDirectory};
  return writeStep(stage, on, replicationSettingsFile, render('mariadb/replication.cnf', data), marks);
}

/** A server whose options are overridden could not join the others once they require TLS. */
export function laterOptionsStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('check that no other option file turns TLS off'),
    operation: verifyCommand(shellProgram('mariadb/later-options', replicationSettingsFile)),
  });
}
