// Runs the supervisor's programs from a second process, the launcher.
//
// Node's event loop stands still from the fork of a child until its exec. On an overloaded host that can take longer
// than the lease lasts, because the child needs kernel locks that a process of low priority may hold.

import {spawn} from 'node:child_process';
import {runProcess} from '../../../base/system/run-process.ts';
import type {RunOptions, RunResult, System} from './system.ts';

type Request = {readonly id: number} & (
  | {readonly argv: readonly string[]; readonly options: Omit<RunOptions, 'cancelSignal'>}
  | {readonly isCancelled: true}
);

type Outcome = {readonly result: RunResult} | {readonly error: string};
type Response = Outcome & {readonly id: number};

type Launcher = {readonly send: (request: Request) => void; readonly waiting: Map<number, (outcome: Outcome) => void>};

export const runHere: System['run'] = (program, args, options = {}) =>
  runProcess([program, ...args], {reject: true, ...options});

/** `command` starts a process that calls `serveLaunches`. If that process dies, the next run starts another. */
export function runThroughLauncher([argv0, ...commandArgs]: readonly [string, ...string[]]): System['run'] {
  let lastId = 0;
  let current: Launcher | null = start();

  function start(): Launcher {
    // An upgrade may have replaced the executable's file by then.
    const child = spawn('/proc/self/exe', commandArgs, {argv0, stdio: ['ignore', 'inherit', 'inherit', 'ipc']});
    const launcher: Launcher = {send: (request) => void child.send(request), waiting: new Map()};
    const fail = (why: string): void => {
      if (current === launcher) current = null;
      for (const settle of launcher.waiting.values()) settle({error: `the launcher of programs has failed: ${why}`});
    };
    child.on('message', (response: Response) => launcher.waiting.get(response.id)?.(response));
    child.on('error', ({message}) => fail(message));
    child.on('exit', (code, signal) => fail(signal ?? `exit code ${code}`));
    return launcher;
  }

  return async (program, args, {cancelSignal, ...options} = {}) => {
    cancelSignal?.throwIfAborted();
    current ??= start();
    const {send, waiting} = current;
    lastId += 1;
    const id = lastId;
    const cancel = (): void => send({id, isCancelled: true});
    cancelSignal?.addEventListener('abort', cancel);
    const outcome = await new Promise<Outcome>((resolve) => {
      waiting.set(id, resolve);
      send({id, argv: [program, ...args], options});
    });
    waiting.delete(id);
    cancelSignal?.removeEventListener('abort', cancel);
    if ('result' in outcome) return outcome.result;
    if (options.reject === false) return {stdout: '', stderr: outcome.error, failed: true};
    throw new Error(outcome.error);
  };
}

/** The main function of the launcher. It resolves when the supervisor has gone. */
export function serveLaunches(): Promise<number> {
  const running = new Map<number, AbortController>();
  process.on('message', async (request: Request) => {
    const {id} = request;
    if ('isCancelled' in request) return running.get(id)?.abort();
    const [program = '', ...args] = request.argv;
    const cancellation = new AbortController();
    running.set(id, cancellation);
    const outcome: Outcome = await runHere(program, args, {...request.options, cancelSignal: cancellation.signal}).then(
      ({stdout, stderr, failed}) => ({result: {stdout, stderr, failed}}),
      (thrown: unknown) => ({error: thrown instanceof Error ? thrown.message : String(thrown)}),
    );
    running.delete(id);
    if (process.connected) process.send?.({id, ...outcome} satisfies Response);
  });
  return new Promise((resolve) => (process.connected ? process.once('disconnect', () => resolve(0)) : resolve(0)));
}
