// Steps that give every host the configured users and groups, with the same IDs, memberships and access.

import type {Finding} from '../../base/core/finding.ts';
import {membershipKey, membershipRecordPath} from '../../base/core/memberships.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, isController, userNames} from '../../engine/config/hosts.ts';
import {inactiveNames, isActive, peopleOf} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {homesDirectory} from '../../engine/config/storage.ts';
import {idempotentProgram} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {accessSteps, killProcessSteps} from '../people/access.ts';
import {directorySteps} from '../people/directory.ts';
import {peopleRefusals} from '../people/refusals.ts';
import {plannedHosts, plannedSlurmNodes, surveyOf} from '../platform.ts';
import {step} from '../step.ts';
import {derivedGid, revokedMemberships} from './revoked-memberships.ts';

/** Debian gives the lower GIDs to system groups, in another order on each host. */
const firstOrdinaryGid = 1000;

export function userHosts(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  return plannedHosts(snapshot, config)
    .map(({hostname}) => hostname)
    .filter((host) => host !== config.nodes.witness?.hostname);
}

export function userSteps(stage: string, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const hosts = userHosts(snapshot, config);
  const groups = Object.entries(config.groups ?? {}).map(([name, gid]) => `${name}=${gid}`);
  const users = userArgs(snapshot, config, hosts);
  const create = idempotentProgram(
    'host/users',
    'add',
    ...[membershipRecordPath, homesDirectory(config), groups.join(), ...users],
  );
  const revokedOn = revokedMemberships(snapshot, config);
  const directoryOn = directorySteps(snapshot, config);
  const accessOn = accessSteps(config);
  const inactive = inactiveNames(config);
  // On these hosts, the processes are killed after Slurm has cancelled the jobs.
  const jobHosts = new Set(
    controllersWith(config, 'slurm').length === 0
      ? []
      : hostnames(plannedSlurmNodes(snapshot, config).filter((node) => !isController(config, node))),
  );
  return hosts.flatMap((on) => {
    const revoked = revokedOn(on).map(membershipKey);
    const hasRecordedMemberships = (surveyOf(snapshot, on)?.groups?.granted ?? []).length > 0;
    const leave = () => ({
      on,
      title: t('remove users from groups that the configuration no longer gives them'),
      operation: idempotentProgram('host/leave-groups', 'remove', ...revoked),
    });
    return [
      ...directoryOn(on),
      // The next step rewrites the record, so the memberships that it forgets must be gone by then.
      ...(revoked.length > 0 ? [leave()] : []),
      ...(groups.length + users.length > 0 || hasRecordedMemberships
        ? [{on, title: t('create the users'), operation: create}]
        : []),
      ...accessOn(on),
      ...(jobHosts.has(on) ? [] : killProcessSteps(on, inactive)),
    ].map((each) => step({...each, stage}));
  });
}

/** A new host gets the GID that a group has on the others, also if the configuration does not state it. */
function userArgs(snapshot: Snapshot, config: ClusterConfig, hosts: readonly HostName[]): readonly string[] {
  const existing = new Map(
    hosts
      .flatMap((host) => Object.entries(surveyOf(snapshot, host)?.groups?.ids ?? {}))
      .filter(([, gid]) => gid >= firstOrdinaryGid),
  );
  const group = (name: string): string => `${name}=${config.groups?.[name] ?? existing.get(name) ?? derivedGid(name)}`;
  return peopleOf(config)
    .filter(({uid, groups = []}) => uid !== undefined || groups.length > 0)
    .map(({name, uid, gid = uid, groups = []}) => [name, uid, gid, groups.map(group).join()].join(':'));
}

/** Reports every difference between the configured users and groups and those of the hosts, except additions. */
export function userFindings(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const hosts = userHosts(snapshot, config);
  return [
    ...peopleRefusals(snapshot, config, hosts),
    ...userIdFindings(snapshot, config, hosts),
    ...groupIdFindings(snapshot, config, hosts),
    ...homeFindings(snapshot, config, hosts),
    ...revocationFindings(snapshot, config, hosts),
  ];
}

function describeByHost(found: ReadonlyMap<string, readonly HostName[]>): string {
  return [...found].map(([value, hosts]) => `${compressHostlist(hosts)} ${value}`).join('; ');
}

/**
 * An existing UID or GID that differs from the configured one is refused. Users without a configured UID come from a
 * directory service, and are only compared between the hosts and with their configured GID.
 */
function userIdFindings(snapshot: Snapshot, config: ClusterConfig, hosts: readonly HostName[]): readonly Finding[] {
  const connected = hosts.filter(
    (host) => config.directory === undefined || surveyOf(snapshot, host)?.people?.usesDirectory,
  );
  return userNames(config).flatMap((user): readonly Finding[] => {
    const {uid, gid = uid, state} = config.users?.find(({name}) => name === user) ?? {};
    // The directory may have deleted a person who has left.
    if (uid === undefined && !isActive({state})) return [];
    const found = Map.groupBy(
      uid === undefined ? connected : hosts,
      (host) => surveyOf(snapshot, host)?.users?.[user] ?? '-',
    );
    const wanted = `${uid}:${gid}`;
    const numbers = describeByHost(found);
    if (uid === undefined) {
      const hasOtherGid = gid !== undefined && [...found.keys()].some((each) => !each.endsWith(`:${gid}`));
      return found.size <= 1 && !found.has('-') && !hasOtherGid
        ? []
        : [{code: 'UserDiffers', level: 'warning', where: 'cluster', params: {user, numbers}}];
    }
    return [...found.keys()].every((each) => each === '-' || each === wanted)
      ? []
      : [{code: 'UserNumbersTaken', level: 'critical', where: 'cluster', params: {user, numbers, wanted}}];
  });
}

/** A group that is named after a user whose primary group it is gets the configured name, so it is no conflict. */
function groupIdFindings(snapshot: Snapshot, config: ClusterConfig, hosts: readonly HostName[]): readonly Finding[] {
  return Object.entries(config.groups ?? {}).flatMap(([group, wanted]): readonly Finding[] => {
    const conflictOn = (host: HostName): string => {
      const {groups, users} = surveyOf(snapshot, host) ?? {};
      const gid = groups?.ids[group];
      if (gid !== undefined) return gid === wanted ? '' : `${group}=${gid}`;
      const [holder] = Object.entries(groups?.ids ?? {}).find(([, each]) => each === wanted) ?? [];
      return holder === undefined || users?.[holder]?.endsWith(`:${wanted}`) ? '' : `${holder}=${wanted}`;
    };
    const conflicts = Map.groupBy(hosts, conflictOn);
    conflicts.delete('');
    if (conflicts.size === 0) return [];
    const params = {group, wanted: String(wanted), numbers: describeByHost(conflicts)};
    return [{code: 'GroupNumberTaken', level: 'critical', where: 'cluster', params}];
  });
}

/** An account is not pointed to another home directory, because the user's files and ssh keys would not be there. */
function homeFindings(snapshot: Snapshot, config: ClusterConfig, hosts: readonly HostName[]): readonly Finding[] {
  const homes = homesDirectory(config);
  const isElsewhere = (name: string, host: HostName): boolean =>
    (surveyOf(snapshot, host)?.homes?.[name] ?? `${homes}/${name}`) !== `${homes}/${name}`;
  const names = (config.users ?? [])
    .filter(({name, uid}) => uid !== undefined && hosts.some((host) => isElsewhere(name, host)))
    .map(({name}) => name);
  if (names.length === 0) return [];
  const affected = hosts.filter((host) => names.some((name) => isElsewhere(name, host)));
  const params = {users: names.join(', '), homes, hosts: compressHostlist(affected)};
  return [{code: 'UserHomeElsewhere', level: 'warning', where: 'cluster', params}];
}

function revocationFindings(snapshot: Snapshot, config: ClusterConfig, hosts: readonly HostName[]): readonly Finding[] {
  const revokedOn = revokedMemberships(snapshot, config);
  const revoked = hosts.flatMap((host) => revokedOn(host).map((membership) => ({...membership, host})));
  return [...Map.groupBy(revoked, ({group}) => group)].map(([group, members]) => {
    const users = [...new Set(members.map(({user}) => user))].join(', ');
    const params = {group, users, hosts: compressHostlist([...new Set(members.map(({host}) => host))])};
    return {code: 'UsersLeaveGroup', level: 'warning', where: 'cluster', params};
  });
}
