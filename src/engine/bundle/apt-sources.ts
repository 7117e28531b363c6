// Generates the apt sources for a release. For Debian, it uses the mirror that is configured on this host.

import {readdir, readFile} from 'node:fs/promises';
import {join} from 'node:path';
import {systemCode} from '../../base/core/system-code.ts';

export type AptEntry = {
  readonly uri: string;
  readonly suites: readonly string[];
  readonly components: readonly string[];
};

export type Mirrors = {readonly main: string; readonly security: string};

const DEFAULT_MIRRORS: Mirrors = {
  main: 'http://deb.debian.org/debian',
  security: 'http://deb.debian.org/debian-security',
};

/** Parses one-line entries (sources.list(5)); options in brackets and comments are skipped, deb-src too. */
export function parseOneLine(text: string): readonly AptEntry[] {
  return text.split('\n').flatMap((line) => {
    const match = /^\s*deb\s+(?:\[[^\]]*\]\s+)?(\S+)\s+(\S+)\s*([^#]*)/.exec(line);
    if (match === null) return [];
    const [, uri = '', suite = '', components = ''] = match;
    return [{uri, suites: [suite], components: words(components)}];
  });
}

/** Parses deb822 stanzas (sources.list(5)): Enabled, Types, URIs, Suites, Components, with continued lines. */
export function parseDeb822(text: string): readonly AptEntry[] {
  return text.split(/\n\s*\n/).flatMap((stanza) => {
    const fields = stanzaFields(stanza);
    const enabled = !/^(no|false|off|0)$/i.test(fields.get('enabled') ?? 'yes');
    if (!enabled || !words(fields.get('types') ?? '').includes('deb')) return [];
    const suites = words(fields.get('suites') ?? '');
    const components = words(fields.get('components') ?? '');
    return words(fields.get('uris') ?? '').map((uri) => ({uri, suites, components}));
  });
}

/** The fields of a stanza, by their lower-case names. */
export function stanzaFields(stanza: string): ReadonlyMap<string, string> {
  const fields = new Map<string, string>();
  let last = '';
  for (const line of stanza.split('\n')) {
    if (line.startsWith('#')) continue;
    const field = /^([A-Za-z0-9-]+):\s*(.*)$/.exec(line);
    if (field !== null) {
      last = (field[1] ?? '').toLowerCase();
      fields.set(last, field[2] ?? '');
    } else if (/^\s/.test(line)) {
      fields.set(last, `${fields.get(last) ?? ''} ${line.trim()}`);
    }
  }
  return fields;
}

function words(text: string): readonly string[] {
  return text.split(/\s+/).filter((word) => word !== '');
}

/**
 * Finds the Debian archive and security mirrors in a host's apt entries. A host that has none, such as Ubuntu, gets
 * deb.debian.org. A private security mirror is used only if the entries list it.
 */
export function findMirrors(entries: readonly AptEntry[]): Mirrors {
  const usable = entries.filter((entry) => /^https?:/.test(entry.uri) && entry.components.includes('main'));
  const strip = (uri: string): string => uri.replace(/\/+$/, '');
  const security = usable.find(
    (entry) => entry.suites.some((suite) => /^[a-z]+(-security|\/updates)$/.test(suite)) && /debian/i.test(entry.uri),
  );
  const main = usable.find(
    (entry) =>
      /debian/i.test(entry.uri) && !/security/i.test(entry.uri) && entry.suites.some((suite) => /^[a-z]+$/.test(suite)),
  );
  return {
    main: main === undefined ? DEFAULT_MIRRORS.main : strip(main.uri),
    security: security === undefined ? DEFAULT_MIRRORS.security : strip(security.uri),
  };
}

/** The host's mirrors, from /etc/apt. */
export async function hostMirrors(etc = '/etc/apt'): Promise<Mirrors> {
  const parts = await readdir(join(etc, 'sources.list.d')).catch(fallbackIfMissing<string[]>([]));
  const texts = await Promise.all(
    parts.sort().map(async (name) => ({name, text: await readFile(join(etc, 'sources.list.d', name), 'utf8')})),
  );
  const list = await readFile(join(etc, 'sources.list'), 'utf8').catch(fallbackIfMissing(''));
  return findMirrors([
    ...parseOneLine(list),
    ...texts.flatMap(({name, text}) =>
      name.endsWith('.sources') ? parseDeb822(text) : name.endsWith('.list') ? parseOneLine(text) : [],
    ),
  ]);
}

function fallbackIfMissing<T>(value: T): (error: unknown) => T {
  return (error) => {
    if (systemCode(error) === 'ENOENT') return value;
    throw error;
  };
}

/** The path at which debian-archive-keyring or ubuntu-keyring installs the keyring. */
export function archiveKeyring(family: string): string {
  return `/usr/share/keyrings/${family}-archive-keyring.gpg`;
}

export function debianSources(mirrors: Mirrors, codename: string): string {
  const line = (mirror: string, suite: string): string =>
    `deb [signed-by=${archiveKeyring('debian')}] ${mirror} ${suite} main\n`;
  // The security archive of Debian 11 lists packages that it no longer has (mariadb-backup: 404).
  const security = codename === 'bullseye' ? '' : line(mirrors.security, `${codename}-security`);
  return line(mirrors.main, codename) + line(mirrors.main, `${codename}-updates`) + security;
}

export function ubuntuSources(codename: string, architecture: string, mirror?: string): string {
  const archive =
    mirror ?? (architecture === 'amd64' ? 'http://archive.ubuntu.com/ubuntu' : 'http://ports.ubuntu.com/ubuntu-ports');
  return ['', '-updates', '-security']
    .map((pocket) => `deb [signed-by=${archiveKeyring('ubuntu')}] ${archive} ${codename}${pocket} main universe\n`)
    .join('');
}
