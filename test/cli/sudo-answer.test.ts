// A sudo prompt is answered with a known password once, and by the operator after that.

import {expect, it} from 'vitest';
import {Secret} from '../../src/base/core/secret.ts';
import {SudoPasswords} from '../../src/engine/transport/sudo-passwords.ts';
import {sudoAnswer} from '../../src/terminal/cli/sudo-answer.ts';
import {fakeIo} from './fake-io.ts';

const file = {sshPassword: new Secret('of the file')};

async function accepted(right: string, answers: readonly string[], known?: Secret): Promise<string> {
  const passwords = new SudoPasswords(sudoAnswer(fakeIo({answers}), 'en', file, known));
  return (await passwords.of('kim', 'server1', async (tried) => tried.reveal() === right)).reveal();
}

it('is the login password, or else the one in the file, without a prompt', async () => {
  expect(await accepted('of the file', [])).toBe('of the file');
  expect(await accepted('just typed', [], new Secret('just typed'))).toBe('just typed');
});

it('is prompted for if the known password is rejected', async () => {
  expect(await accepted('other', ['wrong', 'other'])).toBe('other');
  expect(
    await new SudoPasswords(sudoAnswer(fakeIo({answers: ['x']}), 'en', {})).of('kim', 'a', async () => true),
  ).toEqual(new Secret('x'));
});

it('is asked for in Korean too, also after the known one was refused', async () => {
  const asked: string[] = [];
  const ask = async (question: string) => String(asked.push(question));
  await new SudoPasswords(sudoAnswer({ask}, 'ko', {})).of('kim', 'a', async () => true);
  await new SudoPasswords(sudoAnswer({ask}, 'ko', file)).of('kim', 'a', async (tried) => tried.reveal() === '2');
  expect(asked).toEqual(['kim의 sudo 비밀번호: ', '맞지 않습니다. kim의 sudo 비밀번호: ']);
});
