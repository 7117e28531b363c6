// The program that answers looks on a host, for as long as the connection lasts, and the words that start it.

import {programText} from '../assets.ts';
import type {Argv} from '../core/argv.ts';
import {withEnvironment} from './command.ts';
import {outputLimitBytes} from './link.ts';

// What the program on a host answers by itself, without starting the command that was asked for: the same bytes, a tenth of the cost.

export const answersOfItsOwn = programText('agent/answers.pl');

const script = programText('agent/loop.pl').replace('# answers.pl', () => answersOfItsOwn);

/** One line, so that a csh as login shell takes it too; the program itself comes by stdin. */
const boot = 'my($n,$s)=(shift,"");while(length$s<$n){sysread(STDIN,$s,$n-length$s,length$s)||exit 1}eval$s;die$@ if$@';

export const agentProgram: Buffer = Buffer.from(script, 'utf8');

export function agentArgv(): Argv {
  return withEnvironment(['perl', '-e', boot, '--', String(agentProgram.length), String(outputLimitBytes)]);
}

/** One look as the program reads it. */
export function agentRequest(id: number, argv: Argv, timeoutMs: number): Buffer {
  const words = argv.map((word) => Buffer.from(word, 'utf8'));
  const head = [id, Math.ceil(timeoutMs / 1000), ...words.map((word) => word.length)].join(' ');
  return Buffer.concat([Buffer.from(`${head}\n`), ...words]);
}

/** Ends a look's command at once. */
export function agentKill(id: number): Buffer {
  return Buffer.from(`${id} k\n`);
}
