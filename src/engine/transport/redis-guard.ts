// Allows only read-only commands on a reader's Redis connection. Redis has no read-only session, so this is an allow
// list.

import {HpchaError} from '../../base/core/error.ts';

/** The allowed subcommands of each command, or `any` if all its forms are read-only. */
const readOnlyCommands: Readonly<Record<string, 'any' | readonly string[]>> = {
  PING: 'any',
  INFO: 'any',
  ROLE: 'any',
  DBSIZE: 'any',
  LASTSAVE: 'any',
  TIME: 'any',
  EXISTS: 'any',
  GET: 'any',
  TTL: 'any',
  TYPE: 'any',
  STRLEN: 'any',
  CONFIG: ['GET'],
  ACL: ['LIST', 'USERS', 'GETUSER', 'WHOAMI'],
  CLIENT: ['LIST', 'INFO', 'ID'],
  CLUSTER: [
    'INFO',
    'NODES',
    'SHARDS',
    'SLOTS',
    'MYID',
    'MYSHARDID',
    'KEYSLOT',
    'COUNTKEYSINSLOT',
    'REPLICAS',
    'SLAVES',
    'LINKS',
  ],
  SENTINEL: [
    'MASTERS',
    'MASTER',
    'REPLICAS',
    'SLAVES',
    'SENTINELS',
    'CKQUORUM',
    'GET-MASTER-ADDR-BY-NAME',
    'MYID',
    'INFO-CACHE',
    'PENDING-SCRIPTS',
  ],
  LATENCY: ['LATEST', 'HISTORY'],
  SLOWLOG: ['GET', 'LEN'],
  MEMORY: ['STATS', 'USAGE'],
};

/** Throws `refused` for a command that is not on the list. */
export function assertReadOnlyRedis(command: readonly [string, ...string[]], where: string): void {
  const [name, sub] = command;
  const rule = readOnlyCommands[name.toUpperCase()];
  if (rule === 'any' || rule?.includes((sub ?? '').toUpperCase()) === true) return;
  const shown = Array.isArray(rule) ? `${name} ${sub ?? ''}` : name;
  throw new HpchaError({
    code: 'refused',
    where,
    what: `${shown.trim()} is not allowed on a read-only Redis connection`,
  });
}
