// Connection and login errors, the most common ones in an outage, are available in Korean.

import {expect, it} from 'vitest';
import {type HpchaError, isHpchaError} from '../../src/base/core/error.ts';
import {translate} from '../../src/base/core/message.ts';
import {Secret} from '../../src/base/core/secret.ts';
import {t} from '../../src/base/text/phrases.ts';
import {lostError} from '../../src/engine/transport/errors.ts';
import {passwordIdentity} from '../../src/engine/transport/identities.ts';
import {authFailure, type ConnectStage, connectFailure, connectTimeout} from '../../src/engine/transport/ssh-errors.ts';
import {SudoPasswords} from '../../src/engine/transport/sudo-passwords.ts';

const place = {host: 'server1', address: '10.0.0.1', port: 22, user: 'kim'};
const system = (code: string): Error => Object.assign(new Error(code), {code});
const codes = [
  ...['ECONNREFUSED', 'EHOSTUNREACH', 'ENETUNREACH', 'ETIMEDOUT', 'ECONNRESET', 'EPIPE', 'ENOTFOUND', 'EAI_AGAIN'],
  'EOTHER',
];
const stages: readonly ConnectStage[] = ['tcp', 'banner', 'handshake', 'login'];
const password = passwordIdentity('kim', new Secret('x'));
const keys = {methods: [], tried: [], skipped: [t('{path} does not exist', {path: '/home/kim/.ssh/id_rsa'})]};
const refusal = (thrown: unknown): HpchaError => {
  if (isHpchaError(thrown)) return thrown;
  throw thrown;
};

const errors: readonly HpchaError[] = [
  ...codes.map((code) => connectFailure(place, 'tcp', system(code))),
  connectFailure(place, 'banner', system('EOTHER')),
  ...stages.map((stage) => connectTimeout(place, stage, 4000)),
  authFailure(place, keys, {notes: [], acceptedMethods: []}),
  authFailure(place, password, {notes: [], acceptedMethods: ['password']}),
  authFailure(place, password, {notes: [], acceptedMethods: ['publickey']}),
  lostError('server1', t('the host stopped responding')),
  refusal(await new SudoPasswords(undefined).of('kim', 'server1', async () => true).catch((thrown: unknown) => thrown)),
];

it.each(errors.map((error) => [error.what, error] as const))('%s', (_what, {what, hint = what}) => {
  expect(translate(what, 'ko')).toMatch(/[가-힣]/);
  expect(translate(hint, 'ko')).toMatch(/[가-힣]/);
});
