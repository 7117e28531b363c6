// Default time limits of steps. The limits for a Galera joiner are in mariadb/timeouts.ts.

/** Milliseconds; generous, because a step that is given up too early ends as `unknown`. */
export const timeouts = {
  /** Writing a file, a directory, an account. */
  quick: 30_000,
  /** Starting or stopping a daemon that answers soon. */
  unit: 120_000,
  /** Fetching and unpacking packages over a slow line. */
  packages: 1_800_000,
  /** A state transfer of a database (MariaDB's own unit waits 900 s). */
  transfer: 900_000,
} as const;
