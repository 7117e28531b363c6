// The user checks that watch real users instead of acting as the probe user (docs/operate/real-users.md).

export const realUserChecks = ['accounts', 'associations', 'submissions', 'launches', 'waiting', 'refusals'] as const;
export type RealUserCheck = (typeof realUserChecks)[number];

export function isRealUserCheck(name: string): name is RealUserCheck {
  return realUserChecks.some((check) => check === name);
}

/** The `stage` of their results. */
export type TroubleKind =
  | ('unknown' | 'lookup' | 'ids' | 'expired' | 'shell' | 'home')
  | ('association' | 'trial' | 'node' | 'partition' | 'reason' | 'sshd');

/** It is read in every round, so that a new user restarts no service. */
export const watchedPeoplePath = '/usr/local/lib/hpcha/user-checks-people.json';

/** The users of the configuration, and the hosts at which they log in. */
export type WatchedPeople = {readonly format: 1} & Readonly<
  Record<'active' | 'inactive' | 'loginHosts', readonly string[]>
>;
