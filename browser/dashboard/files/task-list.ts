// The copy, pack and unpack tasks of this window, which run one at a time. The list lives outside the pages, so tasks
// continue during navigation. Closing the window cancels them.

import {useSyncExternalStore} from 'react';
import * as z from 'zod/mini';
import {jsonOrUndefined} from '../../../src/base/core/json.ts';
import type {FileTask} from '../../../src/portal/files/requests.ts';
import {changeHeaders, renewSession} from '../../shared/api/call-api.ts';
import {type ApiResult, type Failure, serviceFailure} from '../../shared/api/failure.ts';
import {parentOf} from '../../shared/api/files.ts';
import {notePlaced} from './upload-list.ts';

const progressSchema = z.object({doneBytes: z.number(), totalBytes: z.nullable(z.number())});
const resultSchema = z.object({path: z.string()});

export type Task = {
  readonly id: number;
  readonly what: FileTask['task'];
  readonly subject: string;
  /** Null until the task starts. */
  readonly progress: z.infer<typeof progressSchema> | null;
  /** The path of the result, or the failure. Null until the task ends. */
  readonly result: ApiResult<string> | null;
  /** Cancels the task if it has not ended, and removes it from the list. */
  readonly dismiss: () => void;
};

/** A task reports every second. After this long without a report, its controller has probably failed. */
const silentMs = 60_000;

let tasks: readonly Task[] = [];
let nextId = 1;
let queue = Promise.resolve();
const listeners = new Set<() => void>();

export function addTask(request: FileTask, subject: string): void {
  const id = nextId++;
  const cancel = new AbortController();
  const change = (what: Partial<Task>): void => set(tasks.map((task) => (task.id === id ? {...task, ...what} : task)));
  const dismiss = (): void => {
    cancel.abort();
    set(tasks.filter((task) => task.id !== id));
  };
  set([...tasks, {id, what: request.task, subject, progress: null, result: null, dismiss}]);
  queue = queue.then(async () => {
    const result = await run(request, cancel, (progress) => change({progress}));
    change({result});
    if (result.kind === 'ok') notePlaced(parentOf(result.value));
  });
}

async function run(
  request: FileTask,
  cancel: AbortController,
  report: (progress: Task['progress']) => void,
): Promise<ApiResult<string>> {
  const failed = (failure: Failure): ApiResult<string> => ({kind: 'failed', failure});
  let watchdog = setTimeout(() => cancel.abort(), silentMs);
  try {
    let response = await post(request, cancel.signal);
    if (response.status === 401 && (await renewSession()).kind === 'renewed')
      response = await post(request, cancel.signal);
    if (!response.ok) return failed(serviceFailure(response.status, jsonOrUndefined(await response.text()), null));
    for await (const line of linesOf(response)) {
      clearTimeout(watchdog);
      watchdog = setTimeout(() => cancel.abort(), silentMs);
      const [progress, result] = [progressSchema.safeParse(line).data, resultSchema.safeParse(line).data];
      if (result !== undefined) return {kind: 'ok', value: result.path};
      if (progress === undefined) return failed(serviceFailure(500, line, null));
      report(progress);
    }
    return failed({kind: 'network'});
  } catch {
    // The connection broke or was cancelled. Either way the service stops the task.
    return failed({kind: 'network'});
  } finally {
    clearTimeout(watchdog);
  }
}

function post(request: FileTask, signal: AbortSignal): Promise<Response> {
  const headers = {
    ...changeHeaders(),
    'Content-Type': 'application/json',
    'Accept-Language': document.documentElement.lang,
  };
  return fetch('/api/files/tasks', {method: 'POST', headers, body: JSON.stringify(request), signal});
}

async function* linesOf({body}: Response): AsyncGenerator<unknown> {
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let read = await reader?.read(); read?.value !== undefined; read = await reader?.read()) {
    const lines = (rest + read.value).split('\n');
    rest = lines.pop() ?? '';
    yield* lines.map((line) => jsonOrUndefined(line));
  }
}

function set(next: readonly Task[]): void {
  tasks = next;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function useTasks(): readonly Task[] {
  return useSyncExternalStore(subscribe, () => tasks);
}

window.addEventListener('beforeunload', (event) => {
  if (tasks.some(({result}) => result === null)) event.preventDefault();
});
