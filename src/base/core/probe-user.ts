// The account under which the user checks do what users do, and the name of their jobs.

/**
 * The UID follows that of the portal's test account, in the same unallocated range. `account` is a Slurm account without
 * shares, so that the jobs change nobody's fair share.
 */
export const probeUser = {name: 'hpcha-probe', uid: 61_101, account: 'hpcha-probe'} as const;

/** A site can name its own user, so only the name identifies these jobs. At most one of them exists at a time. */
export const probeJobName = 'hpcha-probe';
