// The configuration of a cluster that was set up by other means, as far as `discover` and `adopt` need it. It never
// contains a password.

export type InventoryFacts = {
  /** Regular files in the folders where other tools leave theirs. */
  readonly files: readonly string[];
  /** Units that run or start at boot, without `.service`: the words of their command. */
  readonly units: Readonly<Record<string, readonly string[]>>;
  /** `conf` with its includes in their places. */
  readonly slurm: {readonly prefix: string | null; readonly conf: string; readonly accountingConf: string};
  readonly vrrp: readonly {
    readonly instance: string;
    readonly addresses: readonly string[];
    readonly device: string | undefined;
    readonly routerId: number;
    readonly unicastPeers: readonly string[];
  }[];
  readonly redis: RedisFile | null;
  readonly sentinel: RedisFile | null;
  readonly listening: readonly {readonly port: number /** Its unit, where it has one. */; readonly unit: string}[];
  readonly connections: readonly {readonly port: number; readonly peer: string; readonly peerPort: number}[];
  /** null: no database server answered. */
  readonly accounts: readonly {readonly user: string; readonly host: string}[] | null;
  /** Lines of /etc/hosts: an address and its names. */
  readonly hosts: readonly (readonly string[])[];
};

/** Of a directive that holds a password only the name is kept. */
export type RedisFile = {
  readonly unit: string;
  readonly path: string;
  readonly directives: readonly (readonly string[])[];
};

/** On each machine: its settings from before a takeover, and one empty file for each part of it that is done. */
export const takeoverFolder = '/var/lib/hpcha/adopt';

/** The words after the last directive that begins with `name`. */
export function redisDirective(
  file: RedisFile | null | undefined,
  ...name: readonly string[]
): readonly string[] | undefined {
  return file?.directives
    .findLast((words) => name.every((word, index) => words[index]?.toLowerCase() === word))
    ?.slice(name.length);
}
