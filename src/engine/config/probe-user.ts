// Which user runs the user checks, and whether `setup` has to create it.

import {probeUser} from '../../base/core/probe-user.ts';
import type {ClusterConfig} from './schema.ts';

type ProbeUser = {
  readonly name: string;
  readonly uid: number;
  readonly account?: string;
  readonly groups: string[];
};

export function probeUserName({health}: ClusterConfig): string {
  return health?.user ?? probeUser.name;
}

/** The entry that is added to `users`. There is none if the site has named its own user, or runs no Slurm. */
export function probeUsers(config: ClusterConfig): readonly ProbeUser[] {
  const {health, slurm, nodes} = config;
  if (health?.user !== undefined || !nodes.controllers.some(({services}) => services.slurm)) return [];
  const {name, uid, account} = probeUser;
  return [{name, uid, groups: groupsOfEverybody(config), ...(slurm.accounting && {account})}];
}

/** sshd and partitions often admit users by such a group. A group that the file does not define may be `sudo`. */
function groupsOfEverybody({users = [], groups = {}}: ClusterConfig): string[] {
  if (users.length < 2) return [];
  return Object.keys(groups).filter((group) => users.every((user) => user.groups?.includes(group)));
}
