// Values that a service cannot accept, however they are quoted. Configuration validation and the phases share these
// rules.

/** redis.conf and sentinel.conf quote with `"` and `\`; a password that holds either cannot be written the same in both. */
export function isUnusableInRedis(password: string): boolean {
  return /["\\\p{Cc}]/u.test(password);
}

/**
 * A sentinel writes its file anew, with the password of the master without quotes: where it needs some, the sentinel does not start a
 * second time (Redis, sentinel.c, rewriteConfigSentinelOption; seen with 7.0.15).
 */
export function isUnusableInSentinel(password: string): boolean {
  return /[' ]/.test(password);
}

/** Slurm's configuration reader ends a value at white space and `#` and has no escapes that all versions share. */
export function isUnusableInSlurm(password: string): boolean {
  return /[\s"#\\\p{Cc}]/u.test(password);
}

/** Names of accounts that the product or the system makes for something else. */
const reservedAccounts = new Set(['mysql', 'mariadb', 'slurm', 'auth', 'hpcha_monitor', 'root']);

/** In any spelling: `Root` beside `root` is one that people mix up, and was made anew in every run. */
export function isReservedDatabaseUser(name: string): boolean {
  return reservedAccounts.has(name.toLowerCase());
}
