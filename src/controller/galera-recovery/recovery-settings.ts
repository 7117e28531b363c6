// Reads the configuration and key that phase 2 installs for automatic Galera recovery.

import {
  automaticOperator,
  recoveryConfigFile,
  recoveryKeyFile,
  recoveryPeerPort,
} from '../../base/core/galera-recovery.ts';
import {Secret} from '../../base/core/secret.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {PeerAccess} from '../../engine/transport/peer-link.ts';
import {publicConfig, readPeerKey} from '../../engine/transport/this-controller.ts';

const mariadbPhase = 2;

export async function readRecoverySettings(): Promise<{readonly config: ClusterConfig; readonly key: Secret}> {
  const [config, key] = await Promise.all([
    publicConfig(recoveryConfigFile, mariadbPhase),
    readPeerKey(recoveryKeyFile, mariadbPhase),
  ]);
  return {config, key};
}

export function recoveryPeers(key: Secret): PeerAccess {
  return {key, token: new Secret(automaticOperator), port: recoveryPeerPort};
}
