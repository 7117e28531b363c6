// Runs a local program. Loading this module takes about 90 ms, so commands that rarely need it import it on demand.

import {execa, type Options} from 'execa';

export type ProcessOptions = Pick<
  Options,
  | 'cancelSignal'
  | 'cwd'
  | 'env'
  | 'extendEnv'
  | 'forceKillAfterDelay'
  | 'gid'
  | 'killSignal'
  | 'maxBuffer'
  | 'reject'
  | 'timeout'
  | 'uid'
> & {
  readonly input?: string | Uint8Array;
  readonly encoding?: 'utf8' | 'latin1';
  readonly stripFinalNewline?: boolean;
};

/** Resolves when the program has finished, also if it failed, unless `reject` is set. The options are execa's. */
export function runProcess([program = '', ...args]: readonly string[], options: ProcessOptions = {}) {
  return execa(program, args, {reject: false, stdin: options.input === undefined ? 'ignore' : 'pipe', ...options});
}

/** For a caller that feeds the program and reads its output while it runs. It does not outlive this process. */
export function streamProcess([program = '', ...args]: readonly string[]) {
  return execa(program, args, {reject: false, buffer: false, encoding: 'buffer', forceKillAfterDelay: 1000});
}

/** Gives the terminal to the program, and resolves to whether it has succeeded. */
export async function runOnTerminal([program = '', ...args]: readonly string[]): Promise<boolean> {
  return !(await execa(program, args, {reject: false, stdio: 'inherit'})).failed;
}
