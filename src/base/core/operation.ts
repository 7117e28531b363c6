// The operations that the steps of a plan can perform. Each describes a desired state, and changes only what differs
// from it.

import type {Argv} from './argv.ts';
import type {DrillSpec} from './drill/drill.ts';
import type {PowerState} from './power.ts';
import type {Content, SecretRef} from './secret.ts';

/**
 * The name of a restart marker. Before an operation with markers changes anything, it creates the durable file
 * `/var/lib/hpcha/pending/NAME` on the host. A `restart` operation acts only while its marker exists, and removes it
 * after its checks have passed. A run that dies between a change and its restart therefore cannot lose the restart.
 */
export type RestartMarkerName = string;

/** A file whose entire content hpcha-tui manages. */
export type ManagedFile = {
  readonly path: string;
  readonly content: Content;
  /** An octal string such as '0644'. */
  readonly mode: string;
  readonly owner: string;
  readonly group: string;
};

export type FileOperation = ManagedFile & {
  readonly kind: 'file';
  /**
   * The file is written only if it does not exist, because its daemon rewrites it, as with sentinel.conf. Later changes
   * go through the daemon's protocol.
   */
  readonly seed?: boolean;
  readonly marks?: readonly RestartMarkerName[];
};

/**
 * Several files that are compared and written together, which starts a tenth of the processes that separate operations
 * would. A file's restart markers are created only if that file differs.
 */
export type FilesOperation = {
  readonly kind: 'files';
  readonly files: readonly (ManagedFile & {readonly marks: readonly RestartMarkerName[]})[];
};

/** The lines between `# BEGIN hpcha NAME` and `# END hpcha NAME`. The rest of the file is left untouched. */
export type BlockOperation = {
  readonly kind: 'block';
  readonly path: string;
  readonly name: string;
  readonly content: Content;
  readonly marks?: readonly RestartMarkerName[];
};

/**
 * Replaces the first matching line of an existing file. If no line matches, `append` decides whether the line is added.
 */
export type LineOperation = {
  readonly kind: 'line';
  readonly path: string;
  /** The source of a JavaScript regular expression that finds the line. */
  readonly match: string;
  readonly line: string;
  readonly append: boolean;
  readonly marks?: readonly RestartMarkerName[];
};

export type DirectoryOperation = {
  readonly kind: 'directory';
  readonly path: string;
  readonly mode: string;
  readonly owner: string;
  readonly group: string;
  /** Sets `chattr +i` on the bare mount point, so that a failed mount is never mistaken for an empty directory. */
  readonly immutableWhenUnmounted?: boolean;
};

export type UserOperation = {
  readonly kind: 'user';
  readonly name: string;
  readonly uid?: number;
  readonly group: string;
  readonly gid?: number;
  readonly home: string;
  readonly shell: string;
  readonly system: boolean;
};

/** Installs packages without letting their maintainer scripts start services. Only `unit` operations start units. */
export type PackageOperation = {
  readonly kind: 'package';
  readonly names: readonly string[];
  /** The directory of an offline bundle on the Runner's host. If it is set, it is the only package source. */
  readonly bundle?: string;
  /** Upgrades all installed packages instead of installing `names`. */
  readonly upgrade?: true;
  /** With `upgrade`, the host's own apt settings decide whether newly recommended packages are installed. */
  readonly recommends?: true;
};

export type UnitOperation = {
  readonly kind: 'unit';
  readonly unit: string;
  /**
   * For a target, the units that it wants. Starting the target starts them too, so a start is needed while any of them
   * is not running.
   */
  readonly members?: readonly string[];
  readonly state?: 'started' | 'stopped' | 'reloaded';
  /** Whether the unit starts at boot. If it is absent, the setting is left as it is. */
  readonly enabled?: boolean;
  /**
   * 'runtime' masks the unit until the next boot, and false removes both kinds of mask. If it is absent, the setting is
   * left as it is.
   */
  readonly masked?: 'runtime' | 'persistent' | false;
  /** The pending restarts that a fresh start makes unnecessary. */
  readonly clears?: readonly RestartMarkerName[];
  /** The restarts of other units that a change of this one makes necessary. */
  readonly marks?: readonly RestartMarkerName[];
};

/** Restarts or reloads the unit if its restart marker exists, and otherwise does nothing. */
export type RestartOperation = {
  readonly kind: 'restart';
  readonly unit: string;
  /**
   * For a target, the units that it wants. Any that the restart leaves failed is started again, because systemd reports
   * the target as active regardless.
   */
  readonly members?: readonly string[];
  readonly mark: RestartMarkerName;
  readonly how: 'restart' | 'reload';
};

/** An fstab line and the mount itself. */
export type MountOperation = {
  readonly kind: 'mount';
  readonly path: string;
  readonly source: string;
  readonly fstype: string;
  readonly options: string;
  /** Other names and addresses of servers from which the same volume may already be mounted. */
  readonly servers: readonly string[];
  /** `options` replaces all options of an existing line, instead of keeping those that were added by hand. */
  readonly ownsOptions?: true;
};

/** SQL statements for the controller's own server, run as root over the Unix socket. */
export type SqlOperation = {
  readonly kind: 'sql';
  /** The statements are skipped if this query's rows, joined with tabs and newlines, equal `expect`. */
  readonly look: {readonly query: Content; readonly expect: Content};
  readonly statements: readonly Content[];
};

/** Commands for one Redis instance on the controller. Each command is a list of arguments. */
export type RedisOperation = {
  readonly kind: 'redis';
  readonly port: number;
  /** The commands are skipped if the text of this command's reply matches the regular expression. */
  readonly look: {readonly command: readonly string[]; readonly matches: string};
  readonly commands: readonly (readonly RedisArgument[])[];
};

/**
 * One argument of a Redis command. `nodeIdOf` is the `address:port` of a cluster node. Redis generates node IDs, so the
 * ID is read from this instance's CLUSTER NODES when the command is sent. Nodes flagged fail, noaddr or handshake are
 * ignored. `prefix` comes before a secret in the same argument.
 */
export type RedisArgument = string | (SecretRef & {readonly prefix?: string}) | {readonly nodeIdOf: string};

/** The result of the `unless` command that makes an `exec` unnecessary. */
export type Expectation =
  | {readonly kind: 'exit'; readonly codes: readonly number[]}
  | {readonly kind: 'stdout-is'; readonly text: string}
  | {readonly kind: 'stdout-matches'; readonly pattern: string};

/** Runs a command that no other operation covers. It is skipped if `unless` gives the expected result. */
export type ExecOperation = {
  readonly kind: 'exec';
  readonly argv: Argv;
  readonly stdin?: Content;
  /** The account that runs the command, such as 'mysql'. The default is root. */
  readonly user?: string;
  readonly unless: {readonly argv: Argv; readonly expect: Expectation};
  readonly marks?: readonly RestartMarkerName[];
  /**
   * The last lines of output are shown to the operator as the result. Without this flag they are shown only on failure.
   */
  readonly tells?: true;
};

/**
 * Tests a service by using it, for example by writing or deleting a canary. The Runner executes it in every run and
 * counts it as unchanged, because its phase leaves the cluster as it was. A dry run only lists it. The assertions are
 * the step's `after` checks.
 */
export type VerifyOperation = {
  readonly kind: 'verify';
  readonly act: /** Must end with exit code 0. */
    | {
        readonly via: 'exec';
        readonly argv: Argv;
        readonly user?: string;
        readonly stdin?: string;
        /** Each line that it prints is shown as the step's progress. */
        readonly showsProgress?: true;
      }
    /**
     * Error replies that match the regular expression `tolerates`, such as READONLY or MOVED, are accepted. They mean
     * that another instance owns the key.
     */
    | {
        readonly via: 'redis';
        readonly port: number;
        readonly commands: readonly (readonly string[])[];
        readonly tolerates: string;
      };
};

/**
 * Installs the single executable of the Runner's own build at `path`, as root with mode 0755, unless the SHA-256
 * already matches.
 */
export type ProgramOperation = {
  readonly kind: 'program';
  readonly path: string;
  readonly marks?: readonly RestartMarkerName[];
};

/**
 * Uploads a file or a directory tree from the Runner's host to `path`. A file is sent if its size, modification time or
 * mode differs. Nothing is deleted.
 */
export type UploadOperation = {
  readonly kind: 'upload';
  readonly source: string;
  readonly path: string;
  readonly mode: string;
  readonly optional: boolean;
};

/** Runs a whole drill, from the preflight check to the report (docs/development/services.md#drill-engine). */
export type DrillOperation = {readonly kind: 'drill'; readonly spec: DrillSpec};

/**
 * Switches the host's power through its BMC. With `unchanged`, the step only waits for its checks. Unlike the other
 * operations, it needs no connection to the host.
 */
export type PowerOperation = {readonly kind: 'power'; readonly state: PowerState | 'unchanged'};

/**
 * Runs an operator's own command line with bash. Its effect cannot be inspected, so only its exit code decides the
 * result, and its output is kept in the run log.
 */
export type ShellOperation = {readonly kind: 'shell'; readonly command: string; readonly user: string};

export type Operation =
  | FileOperation
  | FilesOperation
  | BlockOperation
  | LineOperation
  | DirectoryOperation
  | UserOperation
  | PackageOperation
  | UnitOperation
  | RestartOperation
  | MountOperation
  | SqlOperation
  | RedisOperation
  | ExecOperation
  | VerifyOperation
  | ProgramOperation
  | UploadOperation
  | PowerOperation
  | ShellOperation
  | DrillOperation;
