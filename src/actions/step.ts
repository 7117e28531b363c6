// Makes steps and checks: fills in what most of them share, and gives each an id that two plans of one state agree on.

import {programText} from '../assets.ts';
import type {Argv} from '../core/argv.ts';
import {script} from '../core/argv.ts';
import {type Text, translate} from '../core/message.ts';
import type {Check, ExecOperation, Operation} from '../core/operation.ts';
import {isSame, type Step} from '../core/plan.ts';
import type {Content} from '../core/secret.ts';
import type {HostName} from '../core/service.ts';
import {t} from '../text/phrases.ts';
import {stepName} from './step-id.ts';

/** Milliseconds; generous, because a step that is given up too early ends as `unknown`. */
export const timeouts = {
  /** Writing a file, a directory, an account. */
  quick: 30_000,
  /** Starting or stopping a daemon that answers soon. */
  unit: 120_000,
  /** Fetching and unpacking packages over a slow line. */
  packages: 1_800_000,
  /** A state transfer of a database (MariaDB's own unit waits 900 s). */
  transfer: 900_000,
} as const;

/** Of a step that starts a database node which may receive a full copy. */
export const awaitsTransfer = {timeoutMs: timeouts.transfer, receives: '/var/lib/mysql'} as const;

/** The `unless` of a command that every run needs: nothing that is there already does instead. */
export const never = {argv: ['false'], expect: {kind: 'exit', codes: [0]}} as const satisfies ExecOperation['unless'];

const noChecks: readonly Check[] = [];

export type StepSpec = {
  readonly stage: string;
  readonly on: HostName;
  readonly title: Text;
  readonly operation: Operation;
  readonly before?: readonly Check[];
  readonly after?: readonly Check[];
  readonly undo?: Operation;
  readonly undoAfter?: readonly Check[];
  readonly timeoutMs?: number;
  readonly receives?: string;
};

/** Builds a step. Its ID is `stage/host/NAME`, where NAME comes from the operation (step-id.ts). */
export function step(spec: StepSpec): Step {
  const {title, name, operation, after} = sharedParts(spec);
  const {stage, on, before = noChecks, undo, undoAfter, receives, timeoutMs = defaultTimeout(operation)} = spec;
  const id = [stage, on, name].join('/');
  // Nearly all of a large plan's steps; spreading would leave garbage behind each.
  if (undo === undefined && undoAfter === undefined && receives === undefined)
    return {id, stage, on, title, operation, before, after, timeoutMs};
  return {
    ...{id, stage, on, title, operation, before, after},
    ...(undo === undefined ? {} : {undo}),
    ...(undoAfter === undefined ? {} : {undoAfter}),
    timeoutMs,
    ...(receives === undefined ? {} : {receives}),
  };
}

type SharedParts = Pick<Step, 'title' | 'operation' | 'after'> & {readonly name: string};
const lastByTitle = new Map<string, SharedParts>();

/** What ten thousand machines get alike is held in memory once. */
function sharedParts({title, operation, after = noChecks}: StepSpec): SharedParts {
  const english = translate(title, 'en');
  const last = lastByTitle.get(english);
  if (last !== undefined && isSame(last.operation, operation) && isSame(last.after, after)) return last;
  if (lastByTitle.size > 1000) lastByTitle.clear();
  const parts = {title, operation, after, name: stepName(operation, after)};
  lastByTitle.set(english, parts);
  return parts;
}

/** A check on the step's own host. */
export function check(name: string, args: Check['args'] = {}): Check {
  return {name, args};
}

/** A check on a named host. */
export function checkOn(on: HostName, name: string, args: Check['args'] = {}): Check {
  return {name, on, args};
}

function defaultTimeout(operation: Operation): number {
  switch (operation.kind) {
    case 'package':
      return timeouts.packages;
    case 'unit':
    case 'restart':
    case 'mount':
    case 'exec':
      return timeouts.unit;
    default:
      return timeouts.quick;
  }
}

// The step that installs packages, and the merging of all such steps of a plan into one a host.

/** Installs the packages on a host; proven by dpkg's own list. */
export function packageStep(stage: string, on: HostName, names: readonly string[]): Step {
  const sorted = [...new Set(names)].sort();
  return step({
    stage,
    on,
    title: t('install packages'),
    operation: {kind: 'package', names: sorted},
    after: [check('packages-installed', {names: sorted})],
  });
}

/**
 * One installation a host, at the place of its first: dpkg's lock makes several slower, never faster (the budget is a multiple of the raw
 * parallel installation). Nothing needs its packages to come late.
 */
export function mergePackageSteps(steps: readonly Step[]): readonly Step[] {
  const namesByHost = new Map<HostName, string[]>();
  for (const {on, operation} of steps) {
    if (operation.kind === 'package') namesByHost.set(on, [...(namesByHost.get(on) ?? []), ...operation.names]);
  }
  const served = new Set<HostName>();
  return steps.flatMap((given) => {
    if (given.operation.kind !== 'package') return [given];
    if (served.has(given.on)) return [];
    served.add(given.on);
    return [packageStep(given.stage, given.on, namesByHost.get(given.on) ?? [])];
  });
}

/** `programs/NAME.sh` with its arguments. */
export function shellProgram(name: string, ...args: readonly string[]): Argv {
  return script(`hpcha-${name.replace('/', '-')}`, programText(`${name}.sh`), ...args);
}

/** The `unless` of a command that is not needed where this one ends with 0. */
export function succeeds(argv: Argv): ExecOperation['unless'] {
  return {argv, expect: {kind: 'exit', codes: [0]}};
}

/** Writes a file of root's that everybody may read. */
export function writeStep(
  stage: string,
  on: HostName,
  path: string,
  content: Content,
  marks: readonly string[] = [],
  mode = '0644',
): Step {
  return step({
    stage,
    on,
    title: t('write {path}', {path}),
    operation: {kind: 'file', path, content, mode, owner: 'root', group: 'root', marks},
  });
}

/** `programs/NAME.sh` whose first word is `check` for its look and `verb` for its work. */
export function converge(name: string, verb: string, ...args: readonly string[]): ExecOperation {
  return {
    kind: 'exec',
    argv: shellProgram(name, verb, ...args),
    unless: succeeds(shellProgram(name, 'check', ...args)),
  };
}
