// Values that a service cannot accept, however they are quoted. Configuration validation and the phases share these
// rules.

/**
 * redis.conf and sentinel.conf use `"` and `\` for quoting. A password with either cannot be written identically in
 * both.
 */
export function isUnusableInRedis(password: string): boolean {
  return /["\\\p{Cc}]/u.test(password);
}

/**
 * Sentinel rewrites its file with the master's password unquoted. If the password needs quotes, Sentinel then fails to
 * restart (Redis, sentinel.c, rewriteConfigSentinelOption; observed with 7.0.15).
 */
export function isUnusableInSentinel(password: string): boolean {
  return /[' ]/.test(password);
}

/** Slurm's parser ends a value at white space or `#`, and has no escape that works in all versions. */
export function isUnusableInSlurm(password: string): boolean {
  return /[\s"#\\\p{Cc}]/u.test(password);
}

/** The database accounts that hpcha-tui or the system creates for other purposes. */
const reservedAccounts = new Set(['mysql', 'mariadb', 'slurm', 'auth', 'hpcha_monitor', 'root']);

/**
 * The comparison ignores case, because `Root` is easily confused with `root` and would be created again in every run.
 */
export function isReservedDatabaseUser(name: string): boolean {
  return reservedAccounts.has(name.toLowerCase());
}
