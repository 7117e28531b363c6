// Converts values of a legacy file to the current format. A conversion returns undefined if nothing should be written.

import {t} from '../../../base/text/phrases.ts';
import type {Context} from './context.ts';
import {nonEmptyText, parseBoolean} from './old-file.ts';
import {nodesOfPartition} from './partition-nodes.ts';

export type Convert = (value: unknown, context: Context) => unknown;

export const same: Convert = (value) => value;
export const textOrNone: Convert = (value) => nonEmptyText(value);

/**
 * The name that the legacy scripts wrote into slurm.conf. It must match, because state saved under another name is
 * refused. A non-ASCII name has no such form.
 */
export const slurmName: Convert = (value) => {
  const name = nonEmptyText(value);
  return name === undefined || !/^[\x21-\x7e]+$/.test(name) || name.includes('${')
    ? undefined
    : name.replaceAll('-', '_');
};

export const domainUnlessNamed: Convert = (value, {old}) => {
  const named = nonEmptyText(old.at('web', 'ssl', 'domain')) ?? hostOfUrl(old.at('web', 'public_url'));
  return named === undefined || isAddress(named) ? nonEmptyText(value) : undefined;
};
export const emailUnlessNamed: Convert = (value, {old}) =>
  nonEmptyText(old.at('web', 'ssl', 'email')) === undefined ? nonEmptyText(value) : undefined;
export const timezoneUnlessNamed: Convert = (value, {old}) =>
  nonEmptyText(old.at('time_synchronization', 'timezone')) === undefined ? nonEmptyText(value) : undefined;

export const serviceSwitch: Convert = (value, {old, path}) => {
  const service = path.at(-1);
  const everywhere = old.switchOf(service);
  return everywhere === false ? false : (parseBoolean(value) ?? value);
};

/** Legacy files often mark two owners. The scripts started both as MASTER, so the priority decided. */
export const oneOwner: Convert = (value, {old, path, warn}) => {
  if (parseBoolean(value) !== true) return parseBoolean(value) ?? value;
  const owner = old.owner();
  if (owner === undefined || owner.index === path[2]) return true;
  warn(
    t('only one controller can be the initial VIP owner; {host} is used because it has the highest priority', {
      host: owner.name,
    }),
    t('set vip_owner: false here, or change the priorities'),
  );
  return false;
};

export const commonest: Convert = (value, {old, path}) => (old.commonest(path.at(-1)) === value ? value : undefined);
export const unlessCommonest: Convert = (value, {old, path}) =>
  old.commonest(path.at(-1)) === value ? undefined : nonEmptyText(value);

/** The legacy scripts skipped a controller with `enabled: false`. */
export const checkEnabled: Convert = (value, {leaveOut}) => {
  if (parseBoolean(value) === false) leaveOut();
};
export const checkCores: Convert = (cores, {old, path, warn}) => {
  const of = (key: string): number => Number(old.at(...path.slice(0, -1), key) ?? 1);
  const product = of('sockets') * Number(cores) * of('threads_per_core');
  if (product === of('cpus')) return;
  const what = t('sockets, cores and threads multiply to {product} CPUs, but cpus is {cpus}', {
    product,
    cpus: of('cpus'),
  });
  warn(what, t('use the values that slurmd -C prints on that node'));
};

export const choose =
  (whenTrue: string, whenFalse: string): Convert =>
  (value) => {
    const on = parseBoolean(value);
    return on === undefined ? value : on ? whenTrue : whenFalse;
  };

export const checkOnly =
  (word: string): Convert =>
  (value, {refuse}) => {
    if (nonEmptyText(value) === undefined || value === word) return;
    refuse(t('only {word} is supported here', {word}), t('use {word}, or remove the key', {word}));
  };

/** For a key that has no effect. `option` is the current key that changes the value, if there is one. */
export const checkSameAs =
  (ours: string, option?: string): Convert =>
  (value, {warn}) => {
    if (String(value).trim() === '' || String(value) === ours) return;
    const hint = option === undefined ? t('remove this setting') : t('set {key} instead', {key: option});
    warn(t('this value has no effect; hpcha-tui uses {value}', {value: ours}), hint);
  };

/** `auto` means one replica per controller with GlusterFS, up to three. */
export const replicas: Convert = (value, {old}) =>
  value === 'auto' ? Math.max(1, Math.min(3, old.members('glusterfs'))) : value;

export const pingTimeout: Convert = (value, {warn}) => {
  const seconds = Number(value);
  if (seconds > 3) {
    warn(t('file access blocks for {seconds} s when a controller fails', {seconds}), t('use the current default, 3'));
  }
  return value;
};

export const disableIfFalse: Convert = (value) => (parseBoolean(value) === false ? false : undefined);

/** Converts a cron schedule or a time of day to the time of the nightly backup. */
export const timeOfDay: Convert = (value, {old, path, warn}) => {
  if (parseBoolean(old.at('shared_storage', 'backup', 'enabled')) === false && path[0] === 'shared_storage')
    return undefined;
  const text = nonEmptyText(value) ?? '';
  const [, minute, hour, rest] = /^(\d{1,2})\s+(\d{1,2})\s+(.*)$/.exec(text) ?? [];
  const [, clock] = /\b(\d{1,2}:\d{2})\b/.exec(text) ?? [];
  const time = minute === undefined ? clock : `${hour}:${minute.padStart(2, '0')}`;
  if (text !== '' && (time === undefined || (rest !== undefined && rest.trim() !== '* * *'))) {
    warn(
      t('this schedule is not supported; backups run once every night'),
      t('set backup.at: "02:30", or false to disable nightly backups'),
    );
  }
  return time?.padStart(5, '0');
};

const knownDatabases = ['slurm_acct_db', 'auth_portal'];

export const passwordOf =
  (database: string): Convert =>
  (value, {old, path}) =>
    old.at(...path.slice(0, -1), 'name') === database ? value : undefined;

export const checkDatabase: Convert = (value, {warn}) => {
  const name = nonEmptyText(value);
  if (name === undefined || knownDatabases.includes(name)) return;
  warn(
    t('hpcha-tui does not create the database {name}', {name}),
    t('create it manually if one of your applications needs it'),
  );
};

export const administratorPassword: Convert = (value, {old}) =>
  nonEmptyText(old.at('database', 'username')) === undefined ? value : undefined;
export const slurmPassword: Convert = (value, {old}) =>
  nonEmptyText(old.at('database', 'username')) === undefined ? undefined : value;

/** `8G`, `8GB`, `512m`. */
export const megaOrGiga: Convert = (value) =>
  typeof value === 'string'
    ? value.trim().replace(/^(\d+)\s*([mg])b?$/i, (_, size, unit) => size + unit.toUpperCase())
    : value;
export const redisMemory: Convert = (value) =>
  typeof value === 'string'
    ? value.trim().replace(/^(\d+)\s*([mg])b?$/i, (_, size, unit) => `${size}${unit.toLowerCase()}b`)
    : value;

/**
 * Uses the mode that the legacy scripts chose, whatever the file says, because a change of the running mode is refused.
 */
export const redisMode: Convert = (_value, {old}) => old.redisMode();

export const checkInstallation: Convert = (value, {old, warn}) => {
  const path = nonEmptyText(value);
  if (path === undefined || path === '/usr' || old.at('slurm', 'prefix') !== undefined) return;
  const hint = t('set slurm.prefix: {path} only if slurmctld runs from that directory (ps -C slurmctld -o cmd)', {
    path,
  });
  warn(t("the distribution's Slurm packages are used, as with the legacy scripts"), hint);
};

export const checkStateLocation: Convert = (value, {old, refuse}) => {
  const given = nonEmptyText(value);
  const expected = `${old.mountPoint().replace(/\/+$/, '')}/slurm/state`;
  if (given === undefined || given.replace(/\/+$/, '') === expected) return;
  refuse(
    t('the Slurm state directory must be {path}, on the shared volume', {path: expected}),
    t('move the state files to {path} first, then set this key to that path', {path: expected}),
  );
};

export const accounting: Convert = (value) => (/\/none$/.test(String(value)) ? false : undefined);

export const partitionNodes: Convert = (value, context) => nodesOfPartition(value, context);

/** Takes the domain from the public URL, unless the URL has an IP address or a domain is set explicitly. */
export const nameOfUrl: Convert = (value, {old}) => {
  const host = hostOfUrl(value);
  return host === undefined || isAddress(host) || nonEmptyText(old.at('web', 'ssl', 'domain')) !== undefined
    ? undefined
    : host;
};

export const addressOfUrl: Convert = (value, {old}) => {
  const host = hostOfUrl(value) ?? '';
  const own = [
    old.at('network', 'vip', 'address'),
    ...old.controllers.map(({address}) => address),
    '127.0.0.1',
    'localhost',
  ];
  return isAddress(host) && !own.includes(host) ? [host] : undefined;
};

function hostOfUrl(value: unknown): string | undefined {
  return nonEmptyText(value)
    ?.replace(/^\w+:\/\//, '')
    .replace(/[:/].*$/, '');
}

function isAddress(host: string): boolean {
  return /^([\d.]+|localhost)$/.test(host);
}

const tlsModes: Readonly<Record<string, string>> = {self_signed: 'self-signed', letsencrypt: 'acme'};

export const tlsMode: Convert = (value, {refuse}) => {
  const mode = nonEmptyText(value);
  if (mode === 'none')
    refuse(
      t('TLS cannot be disabled; the portal always uses HTTPS'),
      t('use self_signed, or letsencrypt with a domain'),
    );
  return mode === undefined ? undefined : (tlsModes[mode] ?? mode);
};

/** Ignores the values unless single sign-on with OIDC is enabled. */
export const ifOidc: Convert = (value, {old}) =>
  parseBoolean(old.at('sso', 'enabled')) === true && old.at('sso', 'type') === 'oidc'
    ? Array.isArray(value)
      ? value
      : nonEmptyText(value)
    : undefined;

/**
 * Whether a conversion keeps the value, apart from its spelling. `config get` can then use the result for the legacy
 * key.
 */
export function keepsValue(convert: Convert): boolean {
  return sameValue.has(convert);
}

const sameValue: ReadonlySet<Convert> = new Set([
  same,
  textOrNone,
  commonest,
  unlessCommonest,
  domainUnlessNamed,
  emailUnlessNamed,
  timezoneUnlessNamed,
  megaOrGiga,
  redisMemory,
  serviceSwitch,
  oneOwner,
  replicas,
]);

export const ifOffline: Convert = (value, {old}) =>
  parseBoolean(old.at('installation', 'offline_mode')) === false ? undefined : nonEmptyText(value);
