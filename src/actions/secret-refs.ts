// The names by which plans refer to secrets. A secret that the configuration does not set refers to a generated one.

import type {SecretForm, SecretRef} from '../base/core/secret.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';

function ref(secret: string, form?: SecretForm): SecretRef {
  return form === undefined ? {secret} : {secret, form};
}

/** Password of the administrator's account in MariaDB (`database.user`). */
export function databasePassword(config: ClusterConfig, form?: SecretForm): SecretRef {
  return ref(config.database.password === undefined ? 'generated.database' : 'database.password', form);
}

/** Password of the `auth` account, which owns auth_db. */
export function authPassword(config: ClusterConfig, form?: SecretForm): SecretRef {
  return ref(config.database.auth_password === undefined ? 'generated.auth_db' : 'database.auth_password', form);
}

/** Password of the `slurm` account, which owns slurm_acct_db. slurmdbd.conf uses the same reference. */
export function slurmDatabasePassword(config: ClusterConfig, form?: SecretForm): SecretRef {
  return ref(config.slurm.db_password === undefined ? 'generated.slurm_db' : 'slurm.db_password', form);
}

/** Password of the monitoring accounts (`hpcha_monitor`) in MariaDB and Redis. */
export function monitorPassword(form?: SecretForm): SecretRef {
  return ref('generated.monitor', form);
}

/** The secret from which the key pair of the access tokens is derived. */
export function tokenSecret(config: ClusterConfig, form: SecretForm): SecretRef {
  return ref(config.web.jwt_secret === undefined ? 'generated.web_jwt' : 'web.jwt_secret', form);
}

/** The key with which the web services sign their own data (OIDC login states). */
export function sessionSecret(config: ClusterConfig): SecretRef {
  return ref(config.web.session_secret === undefined ? 'generated.web_session' : 'web.session_secret');
}

/** Password of Redis. */
export function redisPassword(config: ClusterConfig, form?: SecretForm): SecretRef {
  return ref(config.redis.password === undefined ? 'generated.redis' : 'redis.password', form);
}

export const galeraCa = ref('generated.galera_ca');
export const galeraCaCertificate = ref(galeraCa.secret, 'certificate');
export const galeraRecoveryKey = ref('generated.galera_recovery');
export const glusterCa = ref('generated.gluster_ca');
export const mungeKey = ref('generated.munge');
export const slurmCa = ref('generated.slurm_ca');
export const webCa = ref('generated.web_ca');
/** The certificate of `webCa` with name constraints. It is the only one that users are offered. */
export const webCaCertificate = ref('generated.web_ca_certificate');
/** The key of the ACME certificate, which all controllers share. */
export const webAcmeKey = ref('generated.web_acme_key');
export const vipHostKey = ref('generated.vip_ssh');
/** The key with which the controllers' web services sign the readings that they exchange. */
export const webClusterKey = ref('generated.web_cluster');
/** The key with which the root helpers of the portal authenticate each other. */
export const webPeerKey = ref('generated.web_peer');
/** The key and certificate with which the web services respond to other controllers. */
export const webInternalTls = ref('generated.web_internal_tls');

/** Encrypts the users' TOTP keys in auth_db. */
export const secondFactorKey: SecretRef = {secret: 'generated.web_second_factor'};
