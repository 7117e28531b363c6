// Decides which group memberships `setup` removes from a host (docs/configure/users.md#groups).

import {crc32} from 'node:zlib';
import {type Membership, membershipKey, membershipsOf} from '../../base/core/memberships.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {hostNamed} from '../../engine/config/hosts.ts';
import {peopleOf} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {surveyOf} from '../platform.ts';

/** The GID of a group without a configured one. It depends only on the name, so every host gets the same. */
export function derivedGid(name: string): number {
  return 70_000 + (crc32(name) % 30_000);
}

/**
 * A membership that the configuration lacks is removed if `setup` granted it, or if the configuration manages both the
 * user and the group, or if the person is removed. All others belong to the site.
 * The second rule spares the account that hpcha-tui logs in as,
 * which may owe its privileges to the group.
 */
export function revokedMemberships(
  snapshot: Snapshot,
  config: ClusterConfig,
): (host: HostName) => readonly Membership[] {
  const configured = membershipsOf(peopleOf(config));
  const wanted = new Set(configured.map(membershipKey));
  const namedGroups = new Set([...Object.keys(config.groups ?? {}), ...configured.map(({group}) => group)]);
  const managedUsers = new Set((config.users ?? []).flatMap(({name, uid}) => (uid === undefined ? [] : name)));
  const removedUsers = new Set(config.users?.filter(({state}) => state === 'removed').map(({name}) => name));
  const grantedWithoutRecord = config.nodes.controllers.flatMap(
    ({hostname}) => surveyOf(snapshot, hostname)?.groups?.grantedByPortalConfig ?? [],
  );
  return (host) => {
    const groups = surveyOf(snapshot, host)?.groups;
    if (groups === undefined) return [];
    const granted = new Set((groups.granted ?? grantedWithoutRecord).map(membershipKey));
    const isOwnAccount = (user: string): boolean =>
      user === hostNamed(config, host)?.ssh.user || user === readingValue(readingOf(snapshot, 'reach', host))?.user;
    return groups.local.flatMap(({name: group, gid, members}) => {
      const isManagedGroup = namedGroups.has(group) || gid === derivedGid(group);
      const isManaged = (user: string): boolean => isManagedGroup && managedUsers.has(user) && !isOwnAccount(user);
      return members
        .map((user) => ({group, user}))
        .filter((each) => !wanted.has(membershipKey(each)))
        .filter((each) => granted.has(membershipKey(each)) || isManaged(each.user) || removedUsers.has(each.user));
    });
  };
}
