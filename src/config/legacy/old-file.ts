// Read access to a legacy configuration file, for the facts that several translation rules need.

import type {KeyPath} from '../message.ts';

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
