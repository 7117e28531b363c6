// Adds people to the text of the configuration and changes their state.

import {type Document, isMap, isScalar, isSeq, type YAMLMap} from 'yaml';
import type {PersonState} from '../../base/core/people.ts';
import {editText} from './edit-text.ts';
import type {Person} from './people.ts';

export function addPersonToText(text: string, person: Person): string {
  return editText(text, (document) => {
    if (isSeq(document.get('users'))) document.addIn(['users'], document.createNode(person));
    else document.set('users', document.createNode([person]));
  });
}

/** Returns the text unchanged if it has no literal entry of that name. A removed person keeps only the IDs. */
export function setStateInText(text: string, name: string, state: PersonState): string {
  return editText(text, (document) => {
    const entry = itemsAt(document, 'users').find((each): each is YAMLMap => isMap(each) && each.get('name') === name);
    if (entry === undefined) return;
    if (state === 'active') entry.delete('state');
    else entry.set('state', state);
    if (state !== 'removed') return;
    for (const key of ['groups', 'account', 'ssh_keys', 'portal']) entry.delete(key);
    leaveSlurmAccounts(document, name);
  });
}

function leaveSlurmAccounts(document: Document, name: string): void {
  const accounts = document.getIn(['slurm', 'accounts']);
  for (const {value: account} of isMap(accounts) ? accounts.items : []) {
    if (!isMap(account)) continue;
    const members = account.get('users');
    if (isSeq(members)) members.items = members.items.filter((each) => !isScalar(each) || each.value !== name);
    // The list may also be written with commas.
    const names = typeof members === 'string' ? members.split(',').map((each) => each.trim()) : [];
    if (names.includes(name))
      account.set(
        'users',
        document.createNode(
          names.filter((each) => each !== name),
          {flow: true},
        ),
      );
  }
}

function itemsAt(document: Document, key: string): readonly unknown[] {
  const list = document.get(key);
  return isSeq(list) ? list.items : [];
}
