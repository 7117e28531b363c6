// The time limit for the state transfer of a Galera joiner.

/**
 * The longest time that the Runner waits for a joiner's state transfer, whether SST (full) or IST (incremental).
 * `systemctl start mariadb` returns only after the transfer, which can take hours for a large database. systemd's own
 * start timeout does not end a running transfer, because MariaDB keeps extending it.
 *
 * The limit applies to every step that sets `receives`. That step's own `timeoutMs` starts after the transfer, and
 * limits only the wait for its checks.
 */
export const stateTransferTimeoutMs = 24 * 3_600_000;
