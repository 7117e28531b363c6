// Step IDs have the form `stage/host/NAME`. NAME is derived from the step's operation and never from its title, so
// rewording a text changes no ID. Operations hold only references to secrets, and names leave those out too.

import {createHash} from 'node:crypto';
import {basename} from 'node:path';
import type {Check} from '../base/core/check.ts';
import type {Operation, RedisArgument, UnitOperation} from '../base/core/operation.ts';
import type {Plan} from '../base/core/plan.ts';
import {hasUniqueStepIds} from '../base/core/plan-packing.ts';
import {maskContent} from '../base/core/secret.ts';

const maxNameLength = 72;
const digestLength = 6;

/** The last part of a step's ID, such as `write-etc-hosts`. A long name is truncated and ends with a digest. */
export function stepName(operation: Operation, after: readonly Check[]): string {
  const name = describe(operation, after)
    .join('-')
    .replaceAll(/[^A-Za-z0-9.@_]+/g, '-')
    .replace(/-$/, '');
  if (name.length <= maxNameLength) return name;
  const digest = createHash('sha256').update(name).digest('hex').slice(0, digestLength);
  return `${name.slice(0, maxNameLength - digestLength - 1).replace(/-$/, '')}-${digest}`;
}

/**
 * Two steps of one stage and host can have the same name, for example when they differ only in their checks. The run
 * log identifies steps by ID, so each repetition gets a number: `NAME~2`, `NAME~3`. No name contains `~` otherwise.
 */
export function withUniqueStepIds(plan: Plan): Plan {
  if (hasUniqueStepIds(plan)) return plan;
  const occurrences = new Map<string, number>();
  const steps = plan.steps.map((step) => {
    const occurrence = (occurrences.get(step.id) ?? 0) + 1;
    occurrences.set(step.id, occurrence);
    return occurrence === 1 ? step : {...step, id: `${step.id}~${occurrence}`};
  });
  return {...plan, steps};
}

/** File contents are left out, so that a step keeps its ID when only the content changes. */
function describe(operation: Operation, after: readonly Check[]): readonly string[] {
  switch (operation.kind) {
    case 'file':
      return [operation.seed === true ? 'seed' : 'write', operation.path];
    case 'files':
      return ['write', ...operation.files.map(({path}) => path)];
    case 'block':
      return ['edit', operation.path, operation.name];
    case 'line':
      return ['edit', operation.path, operation.match];
    case 'directory':
      return ['mkdir', operation.path];
    case 'user':
      return ['user', operation.name];
    case 'package':
      return [operation.upgrade === true ? 'upgrade' : 'install', 'packages'];
    case 'unit':
      return [...unitVerbs(operation), operation.unit];
    case 'restart':
      return [operation.how, operation.unit];
    case 'mount':
      return ['mount', operation.path];
    case 'sql':
      return ['sql', ...operation.statements.map(maskContent)];
    case 'redis':
      return ['redis', String(operation.port), ...operation.commands.flat().map(redisArgument)];
    case 'exec':
      return describeCommand(operation.argv, after);
    case 'verify':
      return operation.act.via === 'exec'
        ? describeCommand(operation.act.argv, after)
        : ['redis', String(operation.act.port), ...operation.act.commands.flat()];
    case 'program':
      return ['install', operation.path];
    case 'upload':
      return ['upload', basename(operation.source), operation.path];
    case 'shell':
      return ['shell'];
    case 'power':
      return ['power', operation.state];
    case 'drill':
      return ['drill', operation.spec.drill];
  }
}

function unitVerbs({state, enabled, masked}: UnitOperation): readonly string[] {
  const verbs = {started: 'start', stopped: 'stop', reloaded: 'reload'};
  return [
    ...(masked === undefined ? [] : [masked === false ? 'unmask' : 'mask']),
    ...(enabled === undefined ? [] : [enabled ? 'enable' : 'disable']),
    ...(state === undefined ? [] : [verbs[state]]),
  ];
}

function redisArgument(argument: RedisArgument): string {
  if (typeof argument === 'string') return argument;
  return 'nodeIdOf' in argument ? argument.nodeIdOf : '';
}

/** A step that runs `true` only waits, so its checks name it. A shell script is named by its `$0` and its arguments. */
function describeCommand(argv: readonly string[], after: readonly Check[]): readonly string[] {
  if (argv.length === 1 && argv[0] === 'true') return ['wait', ...after.flatMap(({name, on = ''}) => [name, on])];
  const isShellPrefix = (index: number): boolean => argv[index] === 'sh' && argv[index + 1] === '-c';
  return ['run', ...argv.filter((_, index) => ![index, index - 1, index - 2].some(isShellPrefix))];
}
