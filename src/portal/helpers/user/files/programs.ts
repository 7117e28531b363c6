// Runs cp, tar, find and their like as the user, and turns their failures into refusals.

import {lstatSync} from 'node:fs';
import {cleanText} from '../../../../base/core/clean-text.ts';
import {runProcess, streamProcess} from '../../../../base/system/run-process.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';

export type Program = {
  readonly argv: readonly string[];
  /** An exit code besides 0 that means success. */
  readonly alsoAccepts?: number;
};

/** Variables such as TAR_OPTIONS must not apply, and the messages must be in English to be recognized. */
export function inCleanEnvironment(argv: readonly string[]): readonly string[] {
  return ['env', '-i', 'PATH=/usr/bin:/bin', 'LC_ALL=C.UTF-8', ...argv];
}

const maxErrorLength = 8192;

/** Read `stdout` without delay, or its start is discarded. `stop` resolves when the program has exited. */
export function startProgram({argv, alsoAccepts}: Program) {
  const child = streamProcess(inCleanEnvironment(argv));
  child.stdin.end();
  let errors = '';
  child.stderr.on('data', (chunk: Buffer) => {
    if (errors.length < maxErrorLength) errors += chunk.toString('utf8');
  });
  return {
    pid: child.pid,
    stdout: child.stdout,
    /** Resolves to the refusal if the program failed. */
    failure: child.then(({exitCode}) => {
      const isDone = exitCode !== undefined && (exitCode === 0 || exitCode === alsoAccepts);
      return isDone ? undefined : programFailure(errors || `${argv[0]} was killed`);
    }),
    stop: async (): Promise<void> => {
      child.kill();
      child.stdout.destroy();
      await child;
    },
  };
}

export function programFailure(errors: string): WebRefusal {
  if (/No space left on device$/m.test(errors)) return new WebRefusal('storage-full');
  // Python prints its call stack before the cause, and tar prints its warnings.
  const cause = errors.split('\n').find((line) => /^\S/.test(line) && !/^Traceback|^tar: Removing leading/.test(line));
  return new WebRefusal('file-program-failed', {why: cleanText(cause ?? '').slice(0, 400)});
}

/** Deletes an entry with its contents, including read-only directories. Resolves to false if the time ran out. */
export async function removeTree(path: string, timeoutMs: number): Promise<boolean> {
  const remove = ['rm', '-rf', '--one-file-system', '--', path];
  const unlock = ['find', path, '-xdev', '-type', 'd', '!', '-perm', '-u=rwx', '-exec', 'chmod', 'u+rwx', '{}', ';'];
  let errors = '';
  for (const argv of [remove, unlock, remove]) {
    const {timedOut, stderr} = await runProcess(inCleanEnvironment(argv), {timeout: Math.max(1, Math.ceil(timeoutMs))});
    if (lstatSync(path, {throwIfNoEntry: false}) === undefined) return true;
    if (timedOut) return false;
    errors = stderr;
  }
  throw programFailure(errors);
}
