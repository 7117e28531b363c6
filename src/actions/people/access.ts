// Steps that let people log in to a host with their ssh keys, and that end the access of those who are not active.

import {inactiveUsersPath} from '../../base/core/people.ts';
import type {HostName} from '../../base/core/service.ts';
import {sshPublicKey} from '../../base/core/ssh-public-key.ts';
import {t} from '../../base/text/phrases.ts';
import {inactiveNames, isActive, peopleOf} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {filesStep} from '../file-steps.ts';
import {type HostStep, unassignedStage} from '../plan-fragment.ts';

/** The keys are outside the home directories, so root never writes where a user could redirect it. */
export const userKeysPath = '/etc/ssh/hpcha_user_keys';

export function accessSteps(config: ClusterConfig): (on: HostName) => readonly HostStep[] {
  const people = peopleOf(config);
  const inactive = inactiveNames(config);
  const withKeys = people.filter((person) => isActive(person) && (person.ssh_keys ?? []).length > 0);
  // sshd finds a user's keys by the comment. A colon occurs neither in a key nor in a name.
  const keys = withKeys.flatMap(({name, ssh_keys = []}) => ssh_keys.map((key) => `${sshPublicKey(key)} :${name}:\n`));
  const files = [
    {path: inactiveUsersPath, content: [inactive.map((name) => `${name}\n`).join('')]},
    {path: userKeysPath, content: [keys.join('')]},
  ].map((file) => ({...file, mode: '0644', marks: []}));
  const lock = idempotentProgram(
    'people/lock',
    'apply',
    ...people.map(({name, state = 'active'}) => `${name}:${state}`),
  );
  const keyUsers = withKeys.map(({name}) => name);
  const sshd = sshdStep(inactive, keyUsers, config.directory !== undefined);
  return (on) => [
    filesStep(unassignedStage, on, t('write the ssh keys of the users, and the list of disabled users'), files),
    {on, title: t('lock the accounts of disabled users, and unlock the others'), operation: lock},
    {on, ...sshd},
  ];
}

export function sshdStep(
  denied: readonly string[],
  withKeys: readonly string[],
  hasDirectory: boolean,
): Omit<HostStep, 'on'> {
  const source = hasDirectory ? 'directory' : 'no-directory';
  const operation = idempotentProgram('people/sshd', 'apply', userKeysPath, source, denied.join(' '), withKeys.join());
  return {title: t("configure sshd for the users' keys and for disabled users"), operation};
}

export function killProcessSteps(on: HostName, inactive: readonly string[]): readonly HostStep[] {
  if (inactive.length === 0) return [];
  const operation = idempotentProgram('people/kill-processes', 'kill', ...inactive);
  return [{on, title: t('kill the sessions and processes of disabled users'), operation}];
}
