// The step that creates the home directories.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {isActive, peopleOf} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {homesDirectory, siteMountOf} from '../../engine/config/storage.ts';
import {idempotentProgram} from '../command-operations.ts';
import {step} from '../step.ts';

/** Creates them from one controller, after their file system is mounted there. */
export function homeSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const homes = homesDirectory(config);
  // Under root_squash the site creates the directories, and it does not know of the probe user.
  const people = siteMountOf(config, homes)?.root_squash ? (config.users ?? []) : peopleOf(config);
  const users = people
    .filter(isActive)
    .flatMap(({name, uid, gid = uid}) => (uid === undefined ? [] : `${name}:${uid}:${gid}`));
  const operation = idempotentProgram('host/homes', 'add', homes, ...users);
  return users.length === 0 ? [] : [step({stage, on, title: t('create the home directories'), operation})];
}
