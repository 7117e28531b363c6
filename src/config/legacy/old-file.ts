// Questions to a file of the replaced scripts that more than one rule asks.

import type {Text} from '../../core/message.ts';
import {Secret} from '../../core/secret.ts';
import {t} from '../../text/phrases.ts';
import type {LoadedConfig} from '../load.ts';
import type {KeyPath} from '../message.ts';
import {substitute, type Variables} from '../substitute.ts';
import type {YamlSource} from '../yaml-source.ts';
import type {Translation} from './translate.ts';

export const serviceNames = ['glusterfs', 'mariadb', 'redis', 'slurm', 'web', 'keepalived'] as const;
type ServiceName = (typeof serviceNames)[number];

export type OldMachine = {
  /** Its place in the list of the file. */
  readonly index: number;
  /** Empty where it is missing, which the schema refuses. */
  readonly name: string;
  readonly address: unknown;
  readonly type: unknown;
};

/** Where the old files switch a service off for all controllers. */
const switches: Readonly<Record<string, KeyPath>> = {
  mariadb: ['database', 'enabled'],
  redis: ['redis', 'enabled'],
  web: ['web_services', 'enabled'],
  keepalived: ['high_availability', 'keepalived', 'enabled'],
};

/** Keys of machines and those of today's section `ssh`. */
const loginKeys: Readonly<Record<string, string>> = {
  ssh_user: 'user',
  ssh_port: 'port',
  ssh_key_path: 'identity_file',
};

export class OldFile {
  readonly controllers: readonly OldMachine[];
  readonly computeNodes: readonly OldMachine[];
  readonly #tree: unknown;
  readonly #commonest = new Map<unknown, unknown>();

  constructor(tree: unknown) {
    this.#tree = tree;
    this.controllers = machines(this.at('nodes', 'controllers')).filter(
      ({index}) => truth(this.at('nodes', 'controllers', index, 'enabled')) !== false,
    );
    this.computeNodes = machines(this.at('nodes', 'compute_nodes'));
  }

  at(...path: KeyPath): unknown {
    return valueAt(this.#tree, path);
  }

  /** false: off on every controller, whatever stands there. */
  switchOf(service: unknown): boolean | undefined {
    const path = switches[String(service)];
    return path === undefined ? undefined : truth(this.at(...path));
  }

  /** How many controllers run it. A missing switch is off, as the old scripts read it. */
  members(service: ServiceName): number {
    if (this.switchOf(service) === false) return 0;
    return this.controllers.filter(
      ({index}) => truth(this.at('nodes', 'controllers', index, 'services', service)) === true,
    ).length;
  }

  /** The first owner of the VIP: of several the one with the highest priority. */
  owner(): OldMachine | undefined {
    const priority = ({index}: OldMachine): number => Number(this.at('nodes', 'controllers', index, 'priority') ?? 0);
    return this.controllers
      .filter(({index}) => truth(this.at('nodes', 'controllers', index, 'vip_owner')) === true)
      .toSorted((a, b) => priority(b) - priority(a))[0];
  }

  /** What holds for machines without that key: the section `ssh`, or the value that most of them have. */
  commonest(key: unknown): unknown {
    const shared = this.at('ssh', loginKeys[String(key)] ?? '');
    if (shared !== undefined) return shared;
    if (!this.#commonest.has(key)) {
      const counts = new Map<unknown, number>();
      for (const section of ['controllers', 'compute_nodes']) {
        for (const {index} of section === 'controllers' ? this.controllers : this.computeNodes) {
          const value = this.at('nodes', section, index, String(key));
          if (filled(value) !== undefined) counts.set(value, (counts.get(value) ?? 0) + 1);
        }
      }
      this.#commonest.set(key, [...counts].toSorted((a, b) => b[1] - a[1])[0]?.[0]);
    }
    return this.#commonest.get(key);
  }

  /** As the scripts chose it. */
  redisMode(): 'cluster' | 'sentinel' {
    return this.members('redis') >= 3 ? 'cluster' : 'sentinel';
  }

  mountPoint(): string {
    const own = this.at('storage', 'gluster', 'mount_point') ?? this.at('shared_storage', 'glusterfs', 'mount_point');
    return filled(own) ?? '/mnt/gluster';
  }
}

function machines(list: unknown): readonly OldMachine[] {
  if (!Array.isArray(list)) return [];
  return list.flatMap((entry: unknown, index) => {
    if (typeof entry !== 'object' || entry === null) return [];
    const name = filled(valueAt(entry, ['hostname'])) ?? '';
    return [{index, name, address: valueAt(entry, ['ip_address']), type: valueAt(entry, ['node_type'])}];
  });
}

export function valueAt(tree: unknown, path: KeyPath): unknown {
  return path.reduce<unknown>(
    (node, part) => (typeof node === 'object' && node !== null ? Reflect.get(node, part) : undefined),
    tree,
  );
}

/** The words that YAML 1.1, which the old scripts read, takes for truth values. undefined for anything else. */
export function truth(value: unknown): boolean | undefined {
  if (typeof value === 'boolean') return value;
  if (typeof value !== 'string') return undefined;
  const word = value.trim().toLowerCase();
  if (['yes', 'on', 'true'].includes(word)) return true;
  return ['no', 'off', 'false'].includes(word) ? false : undefined;
}

/** Empty text counts as missing: old files leave keys standing that they do not use. */
export function filled(value: unknown): string | undefined {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && value.trim() !== '' ? value.trim() : undefined;
}

// Sections that the replaced scripts also read under another name, moved to where the rules expect them.

export type UsualNames = {
  readonly tree: unknown;
  /** The path in the file itself. */
  readonly written: (path: KeyPath) => KeyPath;
};

/** One for the other, where the usual one is missing. A single controller is a list of one. */
const moves: readonly {readonly from: KeyPath; readonly to: KeyPath}[] = [
  {from: ['nodes', 'controller'], to: ['nodes', 'controllers', 0]},
  {from: ['controllers'], to: ['nodes', 'controllers']},
  {from: ['storage', 'glusterfs'], to: ['shared_storage', 'glusterfs']},
  {from: ['cache', 'redis'], to: ['redis', 'cluster']},
];

const computeNodes: KeyPath = ['nodes', 'compute_nodes'];
const vizNodes: KeyPath = ['nodes', 'viz_nodes'];

export function usualNames(file: object): UsualNames {
  const done: {readonly from: KeyPath; readonly to: KeyPath}[] = [];
  let tree: unknown = file;
  for (const {from, to} of moves) {
    const section = valueAt(tree, from);
    const list = typeof to.at(-1) === 'number' ? to.slice(0, -1) : to;
    if (section === undefined || valueAt(tree, list) !== undefined) continue;
    tree = withValue(withValue(tree, from, undefined), list, list === to ? section : [section]);
    done.push({from, to});
  }
  const viz = valueAt(tree, vizNodes);
  const others = valueAt(tree, computeNodes);
  const first = Array.isArray(others) ? others.length : 0;
  if (Array.isArray(viz)) {
    const marked = viz.map((node: unknown) => ({node_type: 'viz', ...(typeof node === 'object' ? node : {})}));
    tree = withValue(withValue(tree, vizNodes, undefined), computeNodes, [
      ...(first > 0 ? asList(others) : []),
      ...marked,
    ]);
  }
  return {
    tree,
    written: (path) => {
      const index = path[2];
      if (Array.isArray(viz) && startsWith(path, computeNodes) && typeof index === 'number' && index >= first) {
        return [...vizNodes, index - first, ...path.slice(3)];
      }
      const move = done.find(({to}) => startsWith(path, to));
      return move === undefined ? path : [...move.from, ...path.slice(move.to.length)];
    },
  };
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function startsWith(path: KeyPath, beginning: KeyPath): boolean {
  return beginning.every((part, index) => path[index] === part);
}

/** A copy with that value at a path; undefined takes the key away, and sections that are empty without it. */
function withValue(tree: unknown, [key, ...below]: KeyPath, value: unknown): unknown {
  if (key === undefined) return value;
  const section = typeof tree === 'object' && tree !== null ? tree : {};
  const inner = withValue(Reflect.get(section, key), below, value);
  const entries = Object.entries({...section, [key]: inner}).filter(([, each]) => each !== undefined);
  return value === undefined && entries.length === 0 ? undefined : Object.fromEntries(entries);
}

// What the replaced scripts did where their file said nothing: today's defaults would build another cluster.

type Missing = {
  readonly path: KeyPath;
  readonly value: unknown;
  /** The place in the old file that a message about it names. */
  readonly near: KeyPath;
  /** Where the default is hardly what anybody wants. */
  readonly warning?: {readonly what: Text; readonly hint: Text};
};

export function missingValues(old: OldFile): readonly Missing[] {
  const gluster = ['storage', 'gluster'];
  const glusterNear = ['shared_storage', 'glusterfs'];
  const copies = Math.max(1, Math.min(3, old.members('glusterfs')));
  return [
    // Nothing can stand for these: the message names the old key.
    {path: ['cluster', 'name'], value: null, near: ['cluster_info', 'cluster_name']},
    {path: ['network', 'vip'], value: null, near: ['network', 'vip', 'address']},
    ...old.controllers.flatMap(({index}) =>
      serviceNames.map((service) => {
        const path = ['nodes', 'controllers', index, 'services', service];
        return {path, value: false, near: path};
      }),
    ),
    ...old.computeNodes.flatMap(({index, name}) => {
      const node = ['nodes', 'compute_nodes', index];
      const what = t('cpus is not set, so Slurm uses only 1 CPU of {host}', {host: name});
      const warning = {what, hint: t('use the values that slurmd -C prints on that node')};
      return [
        {path: [...node, 'cpus'], value: 1, near: [...node, 'hardware', 'cpus'], ...(name === '' ? {} : {warning})},
        {path: [...node, 'memory'], value: 1024, near: [...node, 'hardware', 'memory_mb']},
      ];
    }),
    {path: [...gluster, 'volume_name'], value: 'shared_data', near: [...glusterNear, 'volume_name']},
    {path: [...gluster, 'brick_path'], value: '/srv/glusterfs/brick', near: [...glusterNear, 'brick_path']},
    {path: [...gluster, 'mount_point'], value: '/mnt/gluster', near: [...glusterNear, 'mount_point']},
    {path: [...gluster, 'replica_count'], value: copies, near: [...glusterNear, 'replica_count']},
    // A sentinel alone has nobody to agree with.
    ...(old.members('redis') === 1 ? [{path: ['redis', 'sentinel', 'quorum'], value: 1, near: ['redis', 'type']}] : []),
    {path: ['redis', 'mode'], value: old.redisMode(), near: ['redis', 'type']},
  ];
}

// The one password for all machines that files of the replaced scripts hold, for the first login where no key is installed yet.

/**
 * `cluster_info.ssh_password` of a loaded file, with its variables filled in; null where the file has none.
 * Only for a login: it belongs into no plan, no file and no import.
 */
export function sshPasswordOf(loaded: Pick<LoadedConfig, 'sshPassword'>): Secret | null {
  return loaded.sshPassword ?? null;
}

/** `source` is the file before its translation, `env` the real environment. */
export function readSshPassword({written}: Translation, source: YamlSource, env: Variables): Secret | undefined {
  const path = ['cluster_info', 'ssh_password'];
  const value = valueAt(written, path);
  // A password of digits is no number.
  const text = typeof value === 'number' ? source.written(path) : value;
  const filled = valueAt(substitute({environment: valueAt(written, ['environment']) ?? {}, text}, env).value, ['text']);
  return typeof filled === 'string' && filled !== '' ? new Secret(filled) : undefined;
}

// Patterns for key paths, as the table of rules writes them: `nodes.*[].{ssh_user,ssh_port}`.

/** `any`: one key, whatever its name; `names`: one of these; `index`: a place in a list; `rest`: everything below. */
type Segment =
  | {readonly kind: 'any' | 'index' | 'rest'}
  | {readonly kind: 'names'; readonly names: readonly string[]; readonly varies: boolean};

export type KeyPattern = readonly Segment[];

const piece = /"([^"]+)"|\{([^}]+)\}|\[\]|\*\*|\*|[^.[\]{}"]+/g;

/** Dots separate keys; a key with a dot of its own stands in quotation marks. `**` matches all keys below, also none. */
export function keyPattern(text: string): KeyPattern {
  return [...text.matchAll(piece)].map(([whole, quoted, names]): Segment => {
    if (whole === '[]') return {kind: 'index'};
    if (whole === '**') return {kind: 'rest'};
    if (whole === '*') return {kind: 'any'};
    if (names !== undefined) return {kind: 'names', names: names.split(','), varies: true};
    return {kind: 'names', names: [quoted ?? whole], varies: false};
  });
}

/** What stood for the parts that vary, in order; undefined where the path is another one. */
export function matchPath(pattern: KeyPattern, path: KeyPath): KeyPath | undefined {
  const found: (string | number)[] = [];
  for (const [index, segment] of pattern.entries()) {
    if (segment.kind === 'rest') return found;
    const part = path[index];
    if (part === undefined || (segment.kind === 'index') !== (typeof part === 'number')) return undefined;
    if (segment.kind === 'names') {
      if (!segment.names.includes(String(part))) return undefined;
      if (!segment.varies) continue;
    }
    found.push(part);
  }
  return path.length === pattern.length ? found : undefined;
}

/** The path that a target names: each `*` and `[]` takes the next key and the next place of what was found. */
export function targetPath(target: KeyPattern, found: KeyPath): KeyPath {
  const keys = found.filter((part) => typeof part === 'string').values();
  const indexes = found.filter((part) => typeof part === 'number').values();
  return target.map((segment) => {
    const part = segment.kind === 'names' ? segment.names[0] : (segment.kind === 'index' ? indexes : keys).next().value;
    if (part === undefined) throw new Error('a target has more holes than its pattern');
    return part;
  });
}

/** The same name for every element of a list: `nodes.controllers[].priority`. */
export function patternName(path: KeyPath): string {
  return path
    .map((part, index) => {
      if (typeof part === 'number') return '[]';
      return `${index === 0 ? '' : '.'}${part.includes('.') ? `"${part}"` : part}`;
    })
    .join('');
}
