// Time limits of the Galera steps, including those of a joiner. None of them has a configuration key.
//
// A joiner is a node that starts and receives a state transfer (SST or IST) from a donor. Its step has two parts, and
// each part has its own limit:
//
// 1. The state transfer, during which `systemctl start mariadb` blocks. The Runner waits for up to 24 hours:
//    `stateTransferTimeoutMs` in src/base/core/state-transfer.ts. Change that constant to allow a longer transfer.
// 2. The wait for the Synced state after the unit has started: `joinerSyncTimeoutMs` below.
//
// systemd does not limit a running transfer. The packaged mariadb.service has a start timeout of 900 s, which we do not
// override, but MariaDB keeps extending it (EXTEND_TIMEOUT_USEC) while it receives. That timeout only fails a start
// during which the server has stopped extending it.

/**
 * How long a joiner may take to reach Synced after its unit has started. This does NOT limit the state transfer, whose
 * limit is `stateTransferTimeoutMs` (24 hours) in src/base/core/state-transfer.ts.
 */
export const joinerSyncTimeoutMs = 900_000;

/**
 * Spread into every step that starts a joiner. `receives` makes the Runner apply `stateTransferTimeoutMs` to the start
 * and report the size of that directory as progress. `timeoutMs` then counts from the end of the start.
 */
export const joinerLimits = {timeoutMs: joinerSyncTimeoutMs, receives: '/var/lib/mysql'} as const;

/** How long a new Primary component may take to start and reach Synced. This includes InnoDB crash recovery. */
export const bootstrapTimeoutMs = 900_000;

/** How long `galera_recovery` may take to recover the seqno from the data directory. */
export const seqnoRecoveryTimeoutMs = 900_000;

/** How long a server may take to stop. It flushes its buffer pool first, which can be large. */
export const serverStopTimeoutMs = 600_000;
