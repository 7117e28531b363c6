// Reads the configuration and key that phase 2 installs for automatic Galera recovery.

import type {ClusterConfig} from '../../../config/schema.ts';
import {recoveryConfigFile, recoveryKeyFile} from '../../../core/galera-recovery.ts';
import type {Secret} from '../../../core/secret.ts';
import {publicConfig, readPeerKey} from '../this-controller.ts';

const mariadbPhase = 2;

export async function readRecoverySettings(): Promise<{readonly config: ClusterConfig; readonly key: Secret}> {
  const [config, key] = await Promise.all([
    publicConfig(recoveryConfigFile, mariadbPhase),
    readPeerKey(recoveryKeyFile, mariadbPhase),
  ]);
  return {config, key};
}
