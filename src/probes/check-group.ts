// Building blocks for the checks that plan steps wait for: result constructors and argument accessors.

import type {Check, CheckResult} from '../base/core/check.ts';
import type {Text} from '../base/core/message.ts';
import type {RunCheck} from '../engine/transport/host.ts';

export type CheckGroup = Readonly<Record<string, RunCheck>>;

export function yes(saw: Text): CheckResult {
  return {holds: 'yes', saw};
}

export function no(saw: Text): CheckResult {
  return {holds: 'no', saw};
}

export function unknown(saw: Text): CheckResult {
  return {holds: 'unknown', saw};
}

/** Returns `yes` or `no` according to the condition. `saw` describes what was observed in either case. */
export function holds(condition: boolean, saw: Text): CheckResult {
  return condition ? yes(saw) : no(saw);
}

/** Returns a text argument. A missing argument is a bug in the plan, so it throws. */
export function textArg(args: Check['args'], name: string): string {
  const value = args[name];
  if (typeof value === 'string') return value;
  if (typeof value === 'number') return String(value);
  throw new Error(`the check needs the argument ${name}`);
}

export function numberArg(args: Check['args'], name: string): number {
  const value = args[name];
  if (typeof value === 'number') return value;
  throw new Error(`the check needs the number ${name}`);
}

export function listArg(args: Check['args'], name: string): readonly string[] {
  const value = args[name];
  if (Array.isArray(value)) return value;
  throw new Error(`the check needs the list ${name}`);
}

export function flagArg(args: Check['args'], name: string): boolean {
  return args[name] === true;
}
