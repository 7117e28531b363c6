// The time limit for the state transfer of a Galera joiner.

/**
 * The longest time that the Runner waits for a joiner's state transfer, whether SST (full) or IST (incremental).
 * `systemctl start mariadb` returns only after the transfer, which can take hours for a large database. systemd may
 * end the start earlier, according to the unit's own start timeout.
 *
 * The limit applies to every step that sets `receives`. That step's own `timeoutMs` starts after the transfer, and
 * limits only the wait for its checks.
 */
export const stateTransferTimeoutMs = 24 * 3_600_000;
