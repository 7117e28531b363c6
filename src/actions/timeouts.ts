// Default time limits of steps. The limits for a Galera joiner are in mariadb/timeouts.ts.

/** In milliseconds. They are generous, because a step that times out ends as `unknown`. */
export const timeouts = {
  /** Creating a file, a directory or an account. */
  quick: 30_000,
  /** Starting or stopping a daemon that responds quickly. */
  unit: 120_000,
  /** Downloading and unpacking packages over a slow connection. */
  packages: 1_800_000,
  /** Uploading the hpcha-tui executable to a controller over a slow connection. */
  executableUpload: 900_000,
} as const;
