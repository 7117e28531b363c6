// Compares the people of the configuration with those that the cluster was last given.

import {amendFinding, type Finding} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import type {Observed} from '../../engine/cluster/service-hosts.ts';
import {inactiveNames} from '../../engine/config/people.ts';
import {criticalFinding} from '../common-findings.ts';
import {deployedSettings} from '../outdated-file/deployed-settings.ts';
import {isRecord} from '../outdated-file/setting-differences.ts';

function deployedPeople(observed: Observed) {
  return deployedSettings(observed)
    .flatMap(({users}): readonly unknown[] => (Array.isArray(users) ? users : []))
    .filter(isRecord)
    .map(({name, uid, state = 'active'}) => ({
      name: String(name),
      hasUid: uid !== undefined,
      isActive: state === 'active',
    }));
}

/**
 * Deleting an entry would leave the account open and free its UID, or let a disabled user of a directory in again. An
 * active user of a directory needs no entry.
 */
export function droppedUserBlockers(observed: Observed): readonly Finding[] {
  const listed = new Set(observed.config.users?.map(({name}) => name));
  const dropped = deployedPeople(observed).filter(
    ({name, hasUid, isActive}) => !listed.has(name) && (hasUid || !isActive),
  );
  const users = [...new Set(dropped.map(({name}) => name))].join(', ');
  return users === '' ? [] : [amendFinding(criticalFinding('UsersDropped', {users}), {overridable: true})];
}

export function lostAccess(observed: Observed): readonly Text[] {
  const before = new Set(deployedPeople(observed).flatMap(({name, isActive}) => (isActive ? [] : name)));
  const users = inactiveNames(observed.config).filter((name) => !before.has(name));
  return users.length === 0 ? [] : [t('All sessions, processes and jobs of {users}.', {users: users.join(', ')})];
}
