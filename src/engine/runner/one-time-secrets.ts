// One-time passwords. The process that starts a run generates them, passes them to the Runner on stdin and shows them
// to the operator. They are never stored in plain text.

import {randomInt} from 'node:crypto';
import type {Plan} from '../../base/core/plan.ts';
import {Secret, type SecretValues} from '../../base/core/secret.ts';
import {secretNames} from './secret-names.ts';

const oncePrefix = 'once.';
/** Easily confused characters are left out, because the password is read from a screen and typed. */
const alphabet = 'abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789';
const groups = 4;
const groupLength = 5;

/** Generates a password for each `once.NAME` in the plan. Its 20 characters from an alphabet of 56 give 116 bits. */
export function generateOneTimeSecrets(plan: Plan): SecretValues {
  const names = plan.steps
    .flatMap(({operation}) => secretNames(operation))
    .filter((name) => name.startsWith(oncePrefix));
  return new Map([...new Set(names)].map((name) => [name, new Secret(oneTimePassword())]));
}

function oneTimePassword(): string {
  const group = (): string =>
    Array.from({length: groupLength}, () => alphabet.charAt(randomInt(alphabet.length))).join('');
  return Array.from({length: groups}, group).join('-');
}
