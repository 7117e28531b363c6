// The states of a person, and the files in which a host learns about people.

export const personStates = ['active', 'disabled', 'removed'] as const;
export type PersonState = (typeof personStates)[number];

/** The names of the people who are not active, one per line. The portal does not act as them. */
export const inactiveUsersPath = '/var/lib/hpcha/inactive-users';

/** What `setup` has derived from the `directory` section. A host that has this path uses the directory. */
export const directorySettingsPath = '/var/lib/hpcha/directory';

/** Lower UIDs belong to the system (UID_MIN in login.defs(5)). */
export const firstPersonalUid = 1000;

/** The step that creates portal users prints lines with this prefix, followed by those who got a password. */
export const newPasswordsPrefix = 'one-time passwords: ';
