// Read access to a legacy configuration file, for the facts that several translation rules need.

import type {KeyPath} from '../message.ts';

export const serviceNames = ['glusterfs', 'mariadb', 'redis', 'slurm', 'web', 'keepalived'] as const;
type ServiceName = (typeof serviceNames)[number];

export type LegacyHost = {
  /** The host's index in the file's list. */
  readonly index: number;
  /** Empty if the name is missing, which the schema then rejects. */
  readonly name: string;
  readonly address: unknown;
  readonly type: unknown;
};

/** The keys with which a legacy file disables a service on all controllers. */
const switches: Readonly<Record<string, KeyPath>> = {
  mariadb: ['database', 'enabled'],
  redis: ['redis', 'enabled'],
  web: ['web_services', 'enabled'],
  keepalived: ['high_availability', 'keepalived', 'enabled'],
};

/** Maps the legacy SSH keys of a host to the keys of the `ssh` section. */
const loginKeys: Readonly<Record<string, string>> = {
  ssh_user: 'user',
  ssh_port: 'port',
  ssh_key_path: 'identity_file',
};

export class OldFile {
  readonly controllers: readonly LegacyHost[];
  readonly computeNodes: readonly LegacyHost[];
  readonly #tree: unknown;
  readonly #commonest = new Map<unknown, unknown>();

  constructor(tree: unknown) {
    this.#tree = tree;
    this.controllers = parseHosts(this.at('nodes', 'controllers')).filter(
      ({index}) => parseBoolean(this.at('nodes', 'controllers', index, 'enabled')) !== false,
    );
    this.computeNodes = parseHosts(this.at('nodes', 'compute_nodes'));
  }

  at(...path: KeyPath): unknown {
    return valueAt(this.#tree, path);
  }

  /** False means that the service is disabled on every controller, whatever the controller's entry says. */
  switchOf(service: unknown): boolean | undefined {
    const path = switches[String(service)];
    return path === undefined ? undefined : parseBoolean(this.at(...path));
  }

  /** The number of controllers that run a service. As in the legacy scripts, a missing switch means disabled. */
  members(service: ServiceName): number {
    if (this.switchOf(service) === false) return 0;
    return this.controllers.filter(
      ({index}) => parseBoolean(this.at('nodes', 'controllers', index, 'services', service)) === true,
    ).length;
  }

  /** The initial VIP owner. If several are marked, the one with the highest priority. */
  owner(): LegacyHost | undefined {
    const priority = ({index}: LegacyHost): number => Number(this.at('nodes', 'controllers', index, 'priority') ?? 0);
    return this.controllers
      .filter(({index}) => parseBoolean(this.at('nodes', 'controllers', index, 'vip_owner')) === true)
      .toSorted((a, b) => priority(b) - priority(a))[0];
  }

  /** The value for hosts that lack this key: the one in the `ssh` section, or else the most common one. */
  commonest(key: unknown): unknown {
    const shared = this.at('ssh', loginKeys[String(key)] ?? '');
    if (shared !== undefined) return shared;
    if (!this.#commonest.has(key)) {
      const counts = new Map<unknown, number>();
      for (const section of ['controllers', 'compute_nodes']) {
        for (const {index} of section === 'controllers' ? this.controllers : this.computeNodes) {
          const value = this.at('nodes', section, index, String(key));
          if (nonEmptyText(value) !== undefined) counts.set(value, (counts.get(value) ?? 0) + 1);
        }
      }
      this.#commonest.set(key, [...counts].toSorted((a, b) => b[1] - a[1])[0]?.[0]);
    }
    return this.#commonest.get(key);
  }

  /** The mode that the legacy scripts chose. */
  redisMode(): 'cluster' | 'sentinel' {
    return this.members('redis') >= 3 ? 'cluster' : 'sentinel';
  }

  mountPoint(): string {
    const own = this.at('storage', 'gluster', 'mount_point') ?? this.at('shared_storage', 'glusterfs', 'mount_point');
    return nonEmptyText(own) ?? '/mnt/gluster';
  }
}

function parseHosts(list: unknown): readonly LegacyHost[] {
  if (!Array.isArray(list)) return [];
  return list.flatMap((entry: unknown, index) => {
    if (typeof entry !== 'object' || entry === null) return [];
    const name = nonEmptyText(valueAt(entry, ['hostname'])) ?? '';
    return [{index, name, address: valueAt(entry, ['ip_address']), type: valueAt(entry, ['node_type'])}];
  });
}

export function valueAt(tree: unknown, path: KeyPath): unknown {
  return path.reduce<unknown>(
    (node, part) => (typeof node === 'object' && node !== null ? Reflect.get(node, part) : undefined),
    tree,
  );
}

/** Parses a boolean of YAML 1.1, which the legacy scripts used. Undefined for any other value. */
export function parseBoolean(value: unknown): boolean | undefined {
  if (typeof value === 'boolean') return value;
  if (typeof value !== 'string') return undefined;
  const word = value.trim().toLowerCase();
  if (['yes', 'on', 'true'].includes(word)) return true;
  return ['no', 'off', 'false'].includes(word) ? false : undefined;
}

/** Empty text counts as missing, because legacy files keep unused keys with empty values. */
export function nonEmptyText(value: unknown): string | undefined {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && value.trim() !== '' ? value.trim() : undefined;
}
