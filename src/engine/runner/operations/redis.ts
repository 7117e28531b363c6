// The `redis` operation sends commands to one instance, unless the reply to a read command already matches.

import {HpchaError} from '../../../base/core/error.ts';
import type {RedisArgument, RedisOperation} from '../../../base/core/operation.ts';
import {revealContent} from '../../../base/core/secret.ts';
import {t} from '../../../base/text/phrases.ts';
import type {RedisReply} from '../../transport/host.ts';
import type {ApplyContext, OperationKind} from './contract.ts';

type Args = readonly [string, ...string[]];

export const redisKind: OperationKind<RedisOperation> = {
  async inspect(operation, {inspector}, signal) {
    const command = requireCommand(operation.look.command, inspector.host);
    const reply = await inspector.redis(operation.port, command, signal);
    if (new RegExp(operation.look.matches, 'm').test(replyText(reply))) return {needed: false};
    const lines = operation.commands.map((each) => each.map((argument) => displayArgument(argument)).join(' '));
    return {needed: true, diff: lines.map((line) => `redis ${operation.port}: ${line}\n`).join('')};
  },

  async apply(operation, context, signal) {
    for (const command of operation.commands) {
      const revealed: string[] = [];
      for (const argument of command) revealed.push(await resolveArgument(argument, operation.port, context, signal));
      await context.writer.redis(operation.port, requireCommand(revealed, context.writer.host), context.permit, signal);
    }
    return {};
  },
};

/** Flattens a reply into lines of text. */
export function replyText(reply: RedisReply): string {
  if (reply === null) return '';
  return typeof reply === 'object' ? reply.map(replyText).join('\n') : String(reply);
}

async function resolveArgument(
  argument: RedisArgument,
  port: number,
  context: ApplyContext,
  signal: AbortSignal,
): Promise<string> {
  if (typeof argument === 'string') return argument;
  if ('secret' in argument) return revealContent([argument.prefix ?? '', argument], context.secrets);
  const reply = replyText(await context.inspector.redis(port, ['CLUSTER', 'NODES'], signal));
  const id = nodeId(reply, argument.nodeIdOf);
  if (id !== null) return id;
  const what = t('CLUSTER NODES of the Redis instance on port {port} lists no usable node at {address}', {
    port,
    address: argument.nodeIdOf,
  });
  throw new HpchaError({code: 'missing', where: context.writer.host, what});
}

/** `CLUSTER NODES` lines begin with `<id> <ip:port@cport[,hostname]> <flags> …` (Redis manual, CLUSTER NODES). */
function nodeId(nodes: string, address: string): string | null {
  for (const line of nodes.split('\n')) {
    const [id, where = '', flags = ''] = line.split(' ');
    const usable = !flags.split(',').some((flag) => ['fail', 'fail?', 'noaddr', 'handshake'].includes(flag));
    if (id !== undefined && usable && where.split('@')[0] === address) return id;
  }
  return null;
}

function displayArgument(argument: RedisArgument): string {
  if (typeof argument === 'string') return argument;
  return 'secret' in argument ? '•••' : `<id of ${argument.nodeIdOf}>`;
}

function requireCommand(given: readonly string[], host: string): Args {
  const [first, ...rest] = given;
  if (first !== undefined) return [first, ...rest];
  throw new HpchaError({code: 'bug', where: host, what: 'an empty Redis command in a plan'});
}
