// The names that the deployment of the port guard and its probe share.

export const portGuardUnit = 'hpcha-port-guard.service';

/** The nftables table that rejects connections. The guard may hold a second copy under a longer name. */
export const portGuardTable = 'hpcha_guard';
