// The memberships of users in supplementary groups, and each host's record of those that `setup` has granted.

export type Membership = {readonly group: string; readonly user: string};

/** programs/host/users.sh writes it: the line `version 1`, and then one line `GROUP USER` for each membership. */
export const membershipRecordPath = '/var/lib/hpcha/memberships';

/** Returns undefined if the text is not a record of a known version. */
export function parseMembershipRecord(text: string): readonly Membership[] | undefined {
  const [version, ...lines] = text.trimEnd().split('\n');
  const memberships = lines.flatMap((line) => {
    const [, group, user] = /^(\S+) (\S+)$/.exec(line) ?? [];
    return group === undefined || user === undefined ? [] : [{group, user}];
  });
  return version === 'version 1' && memberships.length === lines.length ? memberships : undefined;
}

export function membershipsOf(
  users: readonly {readonly name: string; readonly groups?: readonly string[] | undefined}[],
): readonly Membership[] {
  return users.flatMap(({name: user, groups = []}) => groups.map((group) => ({group, user})));
}

export function membershipKey({group, user}: Membership): string {
  return `${group}:${user}`;
}
