// The people of a configuration, and their Slurm accounts.

import type {Association} from '../../base/core/slurm-associations.ts';
import {probeUsers} from './probe-user.ts';
import type {ClusterConfig} from './schema.ts';

export type Person = NonNullable<ClusterConfig['users']>[number];

export function isActive({state = 'active'}: Pick<Person, 'state'>): boolean {
  return state === 'active';
}

/**
 * Everyone who gets an account, which includes the probe user. A removed person keeps only the name and the IDs,
 * whatever else the entry says.
 */
export function peopleOf(config: ClusterConfig): readonly Person[] {
  const listed = (config.users ?? []).map((person) => {
    const {name, uid, gid, state} = person;
    return state === 'removed' ? {name, uid, gid, state} : person;
  });
  return [...listed, ...probeUsers(config).filter((probe) => !listed.some(({name}) => name === probe.name))];
}

export function inactiveNames({users = []}: ClusterConfig): readonly string[] {
  return users.filter((person) => !isActive(person)).map(({name}) => name);
}

/** The memberships in Slurm accounts that the configuration gives. People who are not active have none. */
export function associationsOf(config: ClusterConfig): readonly (Association & {readonly isDefault: boolean})[] {
  const inactive = new Set(inactiveNames(config));
  const defaults = new Map(
    peopleOf(config).flatMap(({name, account}) => (account === undefined ? [] : [[name, account]])),
  );
  return [
    ...[...defaults].map(([user, account]) => ({user, account, isDefault: true})),
    ...Object.entries(config.slurm.accounts ?? {}).flatMap(([account, {users = []}]) =>
      [...new Set(users)]
        .filter((user) => defaults.get(user) !== account)
        .map((user) => ({user, account, isDefault: false})),
    ),
  ].filter(({user}) => !inactive.has(user));
}
