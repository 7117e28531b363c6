// The file that tells the user checks which real users to watch.

import {type WatchedPeople, watchedPeoplePath} from '../../base/core/real-users.ts';
import {controllersWith, isLoginNode} from '../../engine/config/hosts.ts';
import {inactiveNames, isActive} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {RootFile} from '../file-steps.ts';
import {hostnames} from '../hostnames.ts';

export function watchedPeopleFile(config: ClusterConfig): RootFile {
  const people: WatchedPeople = {
    format: 1,
    active: (config.users ?? []).filter(isActive).map(({name}) => name),
    inactive: inactiveNames(config),
    loginHosts: hostnames([...controllersWith(config, 'slurm'), ...config.nodes.compute_nodes.filter(isLoginNode)]),
  };
  return {path: watchedPeoplePath, content: [`${JSON.stringify(people, null, 2)}\n`], mode: '0644', marks: []};
}
