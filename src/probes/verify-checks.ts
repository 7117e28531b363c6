// The checks of phase 7, which verify that data written on one controller is the same on the others.

import type {CheckResult} from '../base/core/check.ts';
import {isHpchaError} from '../base/core/error.ts';
import {t} from '../base/text/phrases.ts';
import type {CheckContext} from '../engine/transport/host.ts';
import {type CheckGroup, holds} from './check-group.ts';

type HostValue = {readonly host: string; readonly value: string | null};

/** Holds if every host has a value and all values are equal. */
function allEqual(found: readonly HostValue[]): CheckResult {
  const values = new Set(found.map(({value}) => value));
  const agreed = found.length > 0 && values.size === 1 && !values.has(null);
  const each = found.map(({host, value}) => `${host} ${value === null ? 'nothing' : value.slice(0, 8)}`);
  return holds(
    agreed,
    agreed ? t('identical on {hosts}', {hosts: found.map(({host}) => host).join(', ')}) : each.join(', '),
  );
}

/** Holds if the file has the same content on all hosts. */
async function sameFile(
  context: CheckContext,
  {path, hosts}: {path: string; hosts: readonly string[]},
  signal: AbortSignal,
) {
  const found = hosts.map(async (host): Promise<HostValue> => {
    const file = await context.inspector(host).readFile(path, signal);
    return {host, value: file === null || file.content.trim() === '' ? null : file.content.trim()};
  });
  return allEqual(await Promise.all(found));
}

/** Holds if the file exists on none of the hosts. */
async function noFile(context: CheckContext, args: {path: string; hosts: readonly string[]}, signal: AbortSignal) {
  const {path} = args;
  const found = await Promise.all(
    args.hosts.map(async (host) => ((await context.inspector(host).readFile(path, signal)) === null ? [] : [host])),
  );
  const remainingHosts = found.flat();
  return holds(
    remainingHosts.length === 0,
    remainingHosts.length === 0
      ? t('{path} was deleted', {path})
      : t('{path} still exists on {hosts}', {hosts: remainingHosts.join(', '), path}),
  );
}

/** Holds if the database exists on none of the hosts. */
async function noDatabase(
  context: CheckContext,
  args: {database: string; hosts: readonly string[]},
  signal: AbortSignal,
) {
  const {database} = args;
  const found = await Promise.all(
    args.hosts.map(async (host) => {
      const rows = await context.inspector(host).query(`SHOW DATABASES LIKE '${database}'`, signal);
      return rows.length === 0 ? [] : [host];
    }),
  );
  const remainingHosts = found.flat();
  const saw =
    remainingHosts.length === 0
      ? `no host has ${database}`
      : t('{path} still exists on {hosts}', {hosts: remainingHosts.join(', '), path: database});
  return holds(remainingHosts.length === 0, saw);
}

/** Arguments: `hosts`, and optionally `database` and `id`, which default to the row that phase 7 writes. */
async function sameRow(
  context: CheckContext,
  args: {hosts: readonly string[]; database?: string; id?: number},
  signal: AbortSignal,
) {
  const database = args.database ?? 'hpcha_verify';
  const id = args.id ?? 1;
  const query = `SELECT value FROM ${database}.proof WHERE id = ${id}`;
  const found = args.hosts.map(async (host): Promise<HostValue> => {
    const rows = await context.inspector(host).query(query, signal);
    return {host, value: rows[0]?.['value'] ?? null};
  });
  return allEqual(await Promise.all(found));
}

/** For Redis in sentinel mode, where every instance has every key. */
async function sameValue(
  context: CheckContext,
  {key, hosts}: {key: string; hosts: readonly string[]},
  signal: AbortSignal,
) {
  const found = hosts.map(async (host): Promise<HostValue> => {
    const reply = await context.inspector(host).redis(6379, ['GET', key], signal);
    return {host, value: typeof reply === 'string' ? reply : null};
  });
  return allEqual(await Promise.all(found));
}

/** For Redis Cluster, where one instance owns the key and the others reply MOVED. */
async function oneOwner(
  context: CheckContext,
  {key, hosts, ports}: {key: string; hosts: readonly string[]; ports: readonly string[]},
  signal: AbortSignal,
) {
  const instances = hosts.flatMap((host) => ports.map((port) => ({host, port: Number(port)})));
  const found = await Promise.all(
    instances.map(async ({host, port}) => {
      const owns = await ownsKey(context, host, port, key, signal);
      return owns ? [`${host}:${port}`] : [];
    }),
  );
  const owners = found.flat();
  return holds(
    owners.length === 1,
    owners.length === 0 ? `no Redis instance has ${key}` : `${owners.join(' and ')} has ${key}`,
  );
}

async function ownsKey(
  context: CheckContext,
  host: string,
  port: number,
  key: string,
  signal: AbortSignal,
): Promise<boolean> {
  try {
    return typeof (await context.inspector(host).redis(port, ['GET', key], signal)) === 'string';
  } catch (thrown) {
    if (isHpchaError(thrown) && thrown.programCode === 'MOVED') return false;
    throw thrown;
  }
}

export const verifyChecks = {
  'verify-same-file': sameFile,
  'verify-no-file': noFile,
  'verify-no-database': noDatabase,
  'verify-same-row': sameRow,
  'verify-same-value': sameValue,
  'verify-one-owner': oneOwner,
} satisfies CheckGroup;
