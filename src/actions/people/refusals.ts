// Refuses changes to people that would lock the wrong account, or give a UID to a second person.

import type {Finding} from '../../base/core/finding.ts';
import {firstPersonalUid} from '../../base/core/people.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {allHosts} from '../../engine/config/hosts.ts';
import {isActive, type Person, peopleOf} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {criticalFinding} from '../common-findings.ts';
import {surveyOf} from '../platform.ts';

export function peopleRefusals(
  snapshot: Snapshot,
  config: ClusterConfig,
  hosts: readonly HostName[],
): readonly Finding[] {
  const people = peopleOf(config);
  const needed = people.filter((person) => !isActive(person)).filter(isNeeded(snapshot, config));
  return [
    ...needed.map(({name}) => criticalFinding('UserIsNeeded', {user: name})),
    ...uidConflicts(people, snapshot, hosts),
  ];
}

/** Locking such an account, and killing its processes, would stop a service or shut hpcha-tui out. */
function isNeeded(snapshot: Snapshot, config: ClusterConfig): (person: Person) => boolean {
  const logins = allHosts(config).flatMap(({hostname, ssh}) => [
    ssh.user,
    readingValue(readingOf(snapshot, 'reach', hostname))?.user,
  ]);
  const names = new Set([...logins, 'slurm', 'munge', 'nobody']);
  const uidsOf = ({name, uid}: Person): readonly number[] =>
    config.nodes.controllers.map(
      ({hostname}) => uid ?? Number(surveyOf(snapshot, hostname)?.users?.[name]?.split(':')[0]),
    );
  return (person) => names.has(person.name) || uidsOf(person).some((uid) => uid < firstPersonalUid);
}

/** An account that already exists is no conflict, also if the site has given its UID a second name. */
function uidConflicts(people: readonly Person[], snapshot: Snapshot, hosts: readonly HostName[]): readonly Finding[] {
  const conflicts = hosts.flatMap((host) => {
    const uids = new Map(Object.entries(surveyOf(snapshot, host)?.people?.uids ?? {}));
    const holders = new Map([...uids].map(([name, uid]) => [uid, name]));
    return people.flatMap(({name: user, uid}) => {
      const holder = uid === undefined || uids.has(user) ? undefined : holders.get(uid);
      return holder === undefined ? [] : [{host, params: {user, uid: String(uid), holder}}];
    });
  });
  return [...Map.groupBy(conflicts, ({params}) => `${params.user} ${params.holder}`).values()].flatMap((same) => {
    const where = compressHostlist(same.map(({host}) => host));
    return same.slice(0, 1).map(({params}) => criticalFinding('UserNumberInUse', {...params, hosts: where}));
  });
}
