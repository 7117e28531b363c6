// Describes an operation, in one line and in full.

import {quoteArgv} from '../base/core/argv.ts';
import type {Operation, RedisArgument} from '../base/core/operation.ts';
import {maskContent} from '../base/core/secret.ts';

/** The kind of the operation and its target, in one line. */
export function operationLine(operation: Operation): string {
  switch (operation.kind) {
    case 'file':
      return `file ${operation.path}  ${operation.mode} ${operation.owner}:${operation.group}${operation.seed ? '  (only if absent)' : ''}`;
    case 'files':
      return `files ${operation.files.map(({path}) => path).join(' ')}`;
    case 'block':
      return `block "${operation.name}" of ${operation.path}`;
    case 'line':
      return `line of ${operation.path}: ${operation.line}`;
    case 'directory':
      return `directory ${operation.path}  ${operation.mode} ${operation.owner}:${operation.group}`;
    case 'user':
      return `user ${operation.name}`;
    case 'package':
      return `packages ${operation.names.join(' ')}`;
    case 'unit':
      return `unit ${operation.unit}  ${unitText(operation)}`;
    case 'restart':
      return `${operation.how} ${operation.unit} if "${operation.mark}" is pending`;
    case 'mount':
      return `mount ${operation.source} on ${operation.path}  ${operation.fstype} ${operation.options}`;
    case 'sql':
      return `sql, ${operation.statements.length} statements`;
    case 'redis':
      return `redis ${operation.port}, ${operation.commands.length} commands`;
    case 'exec':
      return `exec ${quoteArgv(operation.argv)}`;
    case 'verify':
      return operation.act.via === 'exec'
        ? `verify by exec ${quoteArgv(operation.act.argv)}`
        : `verify by redis ${operation.act.port}, ${operation.act.commands.length} commands`;
    case 'upload':
      return `upload ${operation.source} to ${operation.path}`;
    case 'shell':
      return `run as ${operation.user}: ${operation.command}`;
    case 'power':
      return `power ${operation.state}`;
    case 'program':
      return `program ${operation.path}`;
    case 'drill':
      return `drill ${operation.spec.drill} on ${operation.spec.target}, ${operation.spec.streams.length} canaries`;
  }
}

function unitText(operation: Extract<Operation, {kind: 'unit'}>): string {
  return [
    operation.state ?? '',
    operation.enabled === undefined ? '' : operation.enabled ? 'enabled' : 'disabled',
    operation.masked === undefined ? '' : operation.masked === false ? 'unmasked' : `masked (${operation.masked})`,
  ]
    .filter((word) => word !== '')
    .join(', ');
}

/**
 * The body of an operation: file content, statements, commands, or the check that makes it unnecessary. Secrets are
 * references, and are shown as •••.
 */
export function operationDetail(operation: Operation): string {
  switch (operation.kind) {
    case 'file':
    case 'block':
      return maskContent(operation.content);
    case 'files':
      return operation.files
        .map(({path, mode, owner, group, content}) => `${path}  ${mode} ${owner}:${group}\n${maskContent(content)}`)
        .join('\n');
    case 'sql':
      return operation.statements.map((statement) => maskContent(statement)).join('\n');
    case 'redis':
      return operation.commands.map((command) => command.map(redisWord).join(' ')).join('\n');
    case 'exec':
      return `unless ${quoteArgv(operation.unless.argv)}\n${operation.stdin === undefined ? '' : maskContent(operation.stdin)}`.trim();
    case 'drill':
      return drillText(operation.spec);
    default:
      return '';
  }
}

/** The faults that a drill injects, and the script that reverts them. */
function drillText({injections, restore, ttlSeconds}: Extract<Operation, {kind: 'drill'}>['spec']): string {
  const done = injections.map((each) =>
    each.via === 'power' ? `${each.on}: power off` : `${each.on}:\n${each.script}`,
  );
  return [...done, restore === '' ? '' : `restore, automatically after ${ttlSeconds} s:\n${restore}`].join('\n').trim();
}

function redisWord(word: RedisArgument): string {
  if (typeof word === 'string') return word;
  return 'nodeIdOf' in word ? `<id of ${word.nodeIdOf}>` : '•••';
}
