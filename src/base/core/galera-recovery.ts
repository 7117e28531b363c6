// Names that the planner, the probe, the deployment and the helper of Galera's automatic recovery share.

/** The action in the cluster lock and in the audit log. */
export const automaticRecoveryAction = 'auto-recover-galera';
/** The operator's name in the cluster lock and in the audit log: `automatic@HOST`. */
export const automaticOperator = 'automatic';

export const recoveryPeerPort = 5016;

export const recoverySettingsDirectory = '/etc/hpcha/galera-recovery';
export const recoveryConfigFile = `${recoverySettingsDirectory}/cluster.json`;
export const recoveryKeyFile = `${recoverySettingsDirectory}/key`;

export const recoveryStateDirectory = '/var/lib/hpcha/galera-recovery';
/**
 * Holds one empty file, named after the candidate, from the start of a bootstrap until this host's server has started.
 */
export const candidateDirectory = `${recoveryStateDirectory}/candidate`;
/** Exists while a run of this host may hold the cluster lock. It survives a power failure. */
export const runInProgressFile = `${recoveryStateDirectory}/run-in-progress`;
/** Exists from the moment the recovery stops or masks the server until the server's next start. */
export const heldFile = '/run/hpcha/galera-held';

/**
 * The nice value of MariaDB and of its recovery. After an outage, everything else on a controller starts, retries or
 * probes at the same time, and waits for the database. So it runs ahead of them, also of the many threads of a brick
 * that heals, but behind the daemons that keep the Slurm lease.
 */
export const galeraNice = -9;
