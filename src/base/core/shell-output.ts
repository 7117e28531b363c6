// How the run log stores the result of a `shell` operation, and how `exec` folds equal results.

import {type Language, translate} from './message.ts';
import type {RunProgress, StepProgress} from './run-progress.ts';
import type {HostName} from './service.ts';

/** The text of a step whose command exited with a code other than 0. */
export function failedShellText(exitCode: number, output: string): string {
  return `exit code ${exitCode}\n${output}`;
}

export type ShellResult = {
  readonly hosts: readonly HostName[];
  /** `unknown` means that the command timed out or that the connection failed. */
  readonly result: 'done' | 'failed' | 'unknown' | 'skipped';
  /** Null if the command did not finish. `output` is then the reason. */
  readonly exitCode: number | null;
  readonly output: string;
};

function resultOf({state, saw}: StepProgress, language: Language): Omit<ShellResult, 'hosts'> {
  const text = translate(saw ?? '', language);
  if (state === 'changed' || state === 'unchanged') return {result: 'done', exitCode: 0, output: text};
  if (state !== 'failed') return {result: state === 'skipped' ? 'skipped' : 'unknown', exitCode: null, output: text};
  const [prefix = '', code] = /^exit code (\d+)\n?/.exec(text) ?? [];
  return {result: 'failed', exitCode: code === undefined ? null : Number(code), output: text.slice(prefix.length)};
}

/** Groups the hosts with equal results. The largest group comes first, so that the exceptions end up on the screen. */
export function foldShellResults({started, steps}: RunProgress, language: Language): readonly ShellResult[] {
  const groups = new Map<string, ShellResult & {readonly hosts: HostName[]}>();
  for (const {id, on} of started?.plan.steps ?? []) {
    const step = steps[id];
    if (step === undefined) continue;
    const result = resultOf(step, language);
    const key = JSON.stringify(result);
    const group = groups.get(key) ?? {hosts: [], ...result};
    group.hosts.push(on);
    groups.set(key, group);
  }
  return [...groups.values()].sort((a, b) => b.hosts.length - a.hosts.length);
}
