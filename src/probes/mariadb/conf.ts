// Parses MariaDB's option files as the server does (mysys/my_default.c): includes, groups, comments and quotes. The
// last setting wins.

import {posix} from 'node:path';
import {unquoted, withoutComment} from '../../base/core/config-syntax.ts';
import type {OptionFiles, OptionLine} from '../option-files.ts';
import {inReadingOrder} from '../option-files.ts';
import {linesByFile} from '../read-kit.ts';

export type GaleraFileSettings = {
  readonly on: boolean | null;
  readonly address: string | null;
  readonly name: string | null;
  /** `file: line` for every wsrep_new_cluster option that would turn a start into a bootstrap. */
  readonly newCluster: readonly string[];
  readonly addressFile?: string;
  readonly datadir?: string;
};

const entryFiles = ['/etc/my.cnf', '/etc/mysql/my.cnf'];

export function mariadbInclude({text}: OptionLine): string | undefined {
  const [, isDirectory, path] = /^!include(dir)?\s(.*)/.exec(text.trim()) ?? [];
  return path === undefined ? undefined : posix.resolve('/', path.trim(), isDirectory === undefined ? '' : '*.cnf');
}

/** `version` selects groups such as `[mariadb-10.11]`. If it is unknown, every such group applies. */
export function galeraSettings(files: OptionFiles, version?: string): GaleraFileSettings {
  let settings: GaleraFileSettings = {on: null, address: null, name: null, newCluster: []};
  const groups = new Map<string, string>();
  for (const {file, text} of entryFiles.flatMap((entry) => inReadingOrder(files, entry, mariadbInclude))) {
    const line = withoutComment(text, '#').trim();
    if (line.startsWith('[')) groups.set(file, line.slice(1, line.indexOf(']')).trim().toLowerCase());
    else if (isServerGroup(groups.get(file) ?? '', version)) settings = withOption(settings, file, line);
  }
  return settings;
}

function isServerGroup(group: string, version: string | undefined): boolean {
  const series = /^(?:mysqld|mariadbd?)-(\d+\.\d+)$/.exec(group)?.[1];
  if (series !== undefined) return version?.startsWith(`${series}.`) ?? true;
  return ['mysqld', 'server', 'mariadb', 'mariadbd', 'client-server', 'galera'].includes(group);
}

function withOption(settings: GaleraFileSettings, file: string, line: string): GaleraFileSettings {
  const [key = '', ...rest] = line.split('=');
  const value = unquoted(rest.join('=').trim());
  const name = key
    .trim()
    .toLowerCase()
    .replaceAll('-', '_')
    .replace(/^(loose_)?(enable_)?/, '');
  const isOn = !/^(0|off|false)$/i.test(value);
  if (name === 'datadir') return {...settings, datadir: value.replace(/\/$/, '')};
  if (name === 'wsrep_on') return {...settings, on: isOn};
  if (name === 'skip_wsrep_on' || name === 'disable_wsrep_on') return {...settings, on: false};
  if (name === 'wsrep_cluster_address') return {...settings, address: value, addressFile: file};
  if (name === 'wsrep_cluster_name') return {...settings, name: value};
  return name === 'wsrep_new_cluster' && isOn
    ? {...settings, newCluster: [...settings.newCluster, `${file}: ${line}`]}
    : settings;
}

/**
 * The fallback for an account that may run only `galera-lines`, which has no groups or includes. Assumes Debian's
 * layout.
 */
export function parseGaleraConfig(text: string): GaleraFileSettings {
  const files = new Map([...linesByFile(text)].map(([file, lines]) => [file, ['[mysqld]', ...lines]]));
  const includes = ['!includedir /etc/mysql/conf.d', '!includedir /etc/mysql/mariadb.conf.d'];
  return galeraSettings(files.set('/etc/mysql/my.cnf', [...(files.get('/etc/mysql/my.cnf') ?? []), ...includes]));
}
