// Parses the output of the survey commands: packages, addresses, glusterd's volume files and the brick path.

import {HpchaError} from '../../base/core/error.ts';
import type {AccountIds, GrafanaStatus, SurveyFacts} from '../../base/core/facts/survey.ts';
import {t} from '../../base/text/phrases.ts';
import type {Output} from '../../engine/transport/host.ts';
import {linesByFile} from '../read-kit.ts';

/** Parses the `name version status` lines of `dpkg-query -W`, keeping only installed packages. */
export function parsePackages(text: string): Readonly<Record<string, string>> {
  const rows = text.split('\n').map((line) => line.split(' '));
  return Object.fromEntries(
    rows.flatMap(([name, version, status]): readonly (readonly [string, string])[] =>
      name !== undefined && version !== undefined && status === 'installed' ? [[name, version]] : [],
    ),
  );
}

/**
 * Parses `apt-cache policy NAMES` into the candidate version of each package. Returns null if the only source is dpkg's
 * status file, which means that the package lists have not been downloaded.
 */
export function parseOffered(text: string): Readonly<Record<string, string>> | null {
  if (!/^ +-?\d+ (?!\/var\/lib\/dpkg\/status)\S/m.test(text)) return null;
  const pairs = [...text.matchAll(/^(\S+):\n(?: .*\n)*? +Candidate: (\S+)/gm)];
  return Object.fromEntries(
    pairs.flatMap(([, name = '', version = '']) => (version === '(none)' ? [] : [[name, version]])),
  );
}

/** Parses `LINKS/2:NETWORK_FILE=/run/…` into the network file of each interface index. */
export function parseNetworkFiles(text: string): ReadonlyMap<number, string> {
  return new Map(
    [...text.matchAll(/^.*\/(\d+):NETWORK_FILE=(.+)$/gm)].map(([, index, file = '']) => [Number(index), file]),
  );
}

/** Parses `ip -j -4 addr show` into interfaces with CIDR addresses. Interfaces without an address are included. */
export function parseAddresses(
  text: string,
  where: string,
  networkFiles: ReadonlyMap<number, string> = new Map(),
): SurveyFacts['interfaces'] {
  const links: unknown = parseJson(text, where);
  if (!Array.isArray(links))
    throw new HpchaError({code: 'parse', where, what: t('ip addr: the output is not a JSON array')});
  return links.flatMap((link: unknown) => {
    const name = field(link, 'ifname');
    if (typeof name !== 'string') return [];
    const info = field(link, 'addr_info');
    const networkFile = networkFiles.get(Number(field(link, 'ifindex')));
    const entries: readonly unknown[] = Array.isArray(info) ? info : [];
    const leased = entries.some((entry) => field(entry, 'dynamic') === true);
    return [
      {
        name,
        addresses: entries.flatMap(cidrOf),
        ...(networkFile && {networkFile}),
        ...(leased && {leased: true as const}),
      },
    ];
  });
}

function cidrOf(entry: unknown): readonly string[] {
  const local = field(entry, 'local');
  const length = field(entry, 'prefixlen');
  return typeof local === 'string' ? [`${local}/${String(length)}`] : [];
}

function field(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;
}

function parseJson(text: string, where: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new HpchaError({code: 'parse', where, what: t('ip addr: the output is not valid JSON'), cause});
  }
}

/** The volume types by their number in glusterd's info files. */
const volumeTypes: Readonly<Record<string, string>> = {'0': 'Distribute', '2': 'Replicate', '4': 'Disperse'};

/** Parses the `vols/NAME/info` files into volumes and bricks. `brick-0=server1:-data-brick` writes `/` as `-`. */
export function parseVolumeFiles(text: string): SurveyFacts['glusterVolumes'] {
  return [...linesByFile(text)].flatMap(([file, lines]) => {
    const name = /\/vols\/([^/]+)\/info$/.exec(file)?.[1];
    if (name === undefined) return [];
    const values = new Map(lines.map(splitAtEquals));
    const bricks = lines.flatMap((line) => /^brick-\d+=(.*)$/.exec(line)?.[1] ?? []);
    const type = values.get('type') ?? '';
    return [
      {name, type: volumeTypes[type] ?? `type ${type}`, replica: Number(values.get('replica_count') ?? 0) || 0, bricks},
    ];
  });
}

function splitAtEquals(line: string): readonly [string, string] {
  const cut = line.indexOf('=');
  return cut < 0 ? [line, ''] : [line.slice(0, cut), line.slice(cut + 1)];
}

/** Parses the `peers/UUID` files into the host names of the other members. */
export function parsePeerFiles(text: string): readonly string[] {
  return [...linesByFile(text)].flatMap(([file, lines]) =>
    /\/peers\/[^/]+$/.test(file) ? lines.flatMap((line) => /^hostname1=(.*)$/.exec(line)?.[1] ?? []) : [],
  );
}

/** Classifies the brick path. `volume` means that a volume has marked or used it. A permission error throws. */
export function classifyBrickPath(
  listing: Output,
  mark: Output | null,
  path: string,
  where: string,
): SurveyFacts['brick'] {
  throwIfDenied(listing, where);
  if (/^trusted\.glusterfs\.volume-id=/m.test(mark?.stdout ?? '')) return 'volume';
  const entries = listing.stdout.split('\n').filter((line) => line !== '');
  if (entries.length === 0) return 'absent';
  if (entries.some((line) => line === `d ${path}/.glusterfs`)) return 'volume';
  return entries.length === 1 ? 'empty' : 'used';
}

/** `find` exits with 1 both for a missing path, which is a valid result, and for a permission error, which throws. */
export function throwIfDenied(output: Output, where: string): void {
  const denied = output.stderr.split('\n').find((line) => line !== '' && !/No such file or directory/.test(line));
  if (denied !== undefined) throw new HpchaError({code: 'command', where, what: denied.trim()});
}

/** Takes the output of `apt-cache policy grafana nginx`, the drop-in of phase 6, and `systemctl is-enabled`. */
export function parseGrafanaStatus(policy: string, dropIn: string, enabled: string): GrafanaStatus {
  if (dropIn.trim() !== '') return 'ours';
  if (/^enabled/m.test(enabled.trim())) return 'foreign';
  const candidate = (name: string): string | undefined =>
    new RegExp(`^${name}:\\n(?: .*\\n)*? +Candidate: (\\S+)`, 'm').exec(policy)?.[1];
  const offered = (name: string): boolean => !['(none)', undefined].includes(candidate(name));
  if (offered('grafana')) return 'offered';
  return offered('nginx') ? 'not-offered' : 'unread';
}

/** Parses `DIGEST FILE`. Returns null if the file does not exist. */
export function digestOf(text: string): string | null {
  return /^([0-9a-f]{64})\s/.exec(text.trim())?.[1] ?? null;
}

/** Parses `getent passwd` and `getent group` for the same names. The id is the third field of both. */
export function parseAccounts(passwd: string, group: string): Readonly<Record<string, AccountIds>> {
  const numbers = (text: string): ReadonlyMap<string, number> =>
    new Map(
      text.split('\n').flatMap((line) => {
        const [name = '', , number = ''] = line.split(':');
        return /^\d+$/.test(number) ? [[name, Number(number)] as const] : [];
      }),
    );
  const groups = numbers(group);
  return Object.fromEntries([...numbers(passwd)].map(([name, uid]) => [name, {uid, gid: groups.get(name) ?? null}]));
}
