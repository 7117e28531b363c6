// The configuration of a cluster that was set up by other means, as far as `discover` and `adopt` need it. It never
// contains a password.

export type InventoryFacts = {
  /** The regular files in the directories where other deployment tools leave their files. */
  readonly files: readonly string[];
  /** The command line of each unit that is running or enabled, keyed by the unit's name without `.service`. */
  readonly units: Readonly<Record<string, readonly string[]>>;
  /** In `conf`, the included files are already expanded. */
  readonly slurm: {readonly prefix: string | null; readonly conf: string; readonly accountingConf: string};
  readonly vrrp: readonly {
    readonly instance: string;
    readonly addresses: readonly string[];
    readonly device: string | undefined;
    /** The interfaces of the addresses that are not on `device`. */
    readonly otherDevices?: Readonly<Record<string, string>>;
    readonly routerId: number;
    readonly unicastPeers: readonly string[];
  }[];
  readonly redis: RedisFile | null;
  readonly sentinel: RedisFile | null;
  /** The listening ports, each with its systemd unit if it has one. */
  readonly listening: readonly {readonly port: number; readonly unit: string}[];
  readonly connections: readonly {readonly port: number; readonly peer: string; readonly peerPort: number}[];
  /** null if no database server responded. */
  readonly accounts: readonly {readonly user: string; readonly host: string}[] | null;
  /** The lines of /etc/hosts, each as an address followed by its names. */
  readonly hosts: readonly (readonly string[])[];
};

/** For a directive that contains a password, only the directive's name is kept. */
export type RedisFile = {
  readonly unit: string;
  readonly path: string;
  readonly directives: readonly (readonly string[])[];
};

/**
 * On each host, this directory holds the settings from before `adopt` and one marker file for each completed part of
 * it.
 */
export const adoptionDirectory = '/var/lib/hpcha/adopt';

/** The arguments of the last directive that begins with `name`. */
export function redisDirective(
  file: RedisFile | null | undefined,
  ...name: readonly string[]
): readonly string[] | undefined {
  return redisDirectives(file, ...name).at(-1);
}

/** The arguments of each directive that begins with `name`. */
export function redisDirectives(
  file: RedisFile | null | undefined,
  ...name: readonly string[]
): readonly (readonly string[])[] {
  return (file?.directives ?? [])
    .filter((directive) => name.every((word, index) => directive[index]?.toLowerCase() === word))
    .map((directive) => directive.slice(name.length));
}
