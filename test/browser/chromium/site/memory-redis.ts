// The few commands of Redis that the services themselves ask (sessions that were ended, acknowledged alerts), over stores in memory.

import type {EventStore} from '../../../../src/portal/realtime/event-store.ts';
import type {WebRedis} from '../../../../src/portal/redis.ts';
import {epochKey, revokedKey} from '../../../../src/portal/session/verify-token.ts';
import type {MemorySessions} from '../../../portal/support/memory-stores.ts';

/** Rejects everything while `sessions.away`. A command that is missing here is a TypeError that names it. */
export function memoryRedis(sessions: MemorySessions, events: EventStore): WebRedis {
  const hashes = new Map<string, Map<string, string>>();
  const hash = (key: string): Map<string, string> => {
    const found = hashes.get(key) ?? new Map<string, string>();
    hashes.set(key, found);
    return found;
  };
  const commands = {
    exists: (key: string) => ([...sessions.revoked].some((sid) => revokedKey(sid) === key) ? 1 : 0),
    get: (key: string) => {
      const found = [...sessions.epochs].find(([userId]) => epochKey(userId) === key);
      return found === undefined ? null : String(found[1]);
    },
    hgetall: (key: string) => Object.fromEntries(hash(key)),
    hkeys: (key: string) => [...hash(key).keys()],
    hget: (key: string, field: string) => hash(key).get(field) ?? null,
    hsetnx: (key: string, field: string, value: string) => {
      if (hash(key).has(field)) return 0;
      hash(key).set(field, value);
      return 1;
    },
    hdel: (key: string, ...fields: string[]) => fields.filter((field) => hash(key).delete(field)).length,
    lrange: async () =>
      ((await events.after('0-0', 10_000)) ?? [])
        .filter(({event}) => event.kind === 'alert' && event.level !== null)
        .map(({id, event}) => `${id} ${JSON.stringify(event)}`)
        .reverse(),
    expire: () => 1,
  };
  const answering = Object.entries(commands).map(([name, command]) => [
    name,
    async (...words: [string, string, string]) => {
      if (sessions.away) throw new Error('Connection is closed.');
      return command(...words);
    },
  ]);
  return Object.fromEntries(answering);
}
