// The standard ports of the managed programs, which hpcha-tui does not change.

export const glusterdPort = 24007;
export const mariadbPort = 3306;
export const redisPort = 6379;
/** In Cluster mode, each controller runs a second instance. */
export const redisSecondPort = 6380;
export const sentinelPort = 26379;
