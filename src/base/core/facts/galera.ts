// What the probes read about MariaDB and Galera on one controller.

import type {GaleraComparison} from '../galera-comparison.ts';
import type {Text} from '../message.ts';
import type {HostName} from '../service.ts';
import type {UnitFacts} from './host.ts';

export type GrastateFacts = {
  readonly uuid: string;
  readonly seqno: bigint;
  readonly safeToBootstrap: boolean | null;
};

/** With `optional`, a member uses TLS where it can, and still accepts plaintext connections (socket.dynamic). */
export type GaleraTlsMode = 'off' | 'optional' | 'required';

export type GaleraFacts = {
  readonly unit: UnitFacts;
  readonly process: 'none' | 'running' | 'sst' | 'unknown';
  /**
   * The results of `SHOW GLOBAL STATUS LIKE 'wsrep_%'` and of the variables query. They are null if the SQL query
   * failed.
   */
  readonly status: Readonly<Record<string, string>> | null;
  readonly variables: Readonly<Record<string, string>> | null;
  /** Why the SQL query failed. */
  readonly sqlError: Text | null;
  /** grastate.dat. It is null if the file does not exist, and 'malformed' if it cannot be parsed. */
  readonly grastate: GrastateFacts | 'malformed' | null;
  readonly gvwstate: 'none' | 'empty' | 'present';
  /**
   * `wsrep_cluster_address` from the option files, so it is also known for a stopped server. It is null if no file sets
   * it.
   */
  readonly configuredAddress: string | null;
  readonly configuredName: string | null;
  /** The option file whose value of `configuredAddress` takes effect. */
  readonly addressFile?: string;
  /** The TLS mode of the running server. It is absent unless the option files show that hpcha-tui configured it. */
  readonly managedTls?: GaleraTlsMode;
  /** The datadir if it is not /var/lib/mysql. The facts that are read from the data files are then meaningless. */
  readonly otherDatadir?: string;
  /** Leftovers that would turn the next start into a bootstrap (docs/development/services.md#galera-facts). */
  readonly bootstrapLeftovers: readonly string[];
  /**
   * 'absent' means that there is no datadir, 'fresh' that it has only system databases and never joined a cluster, and
   * 'data' anything else.
   */
  readonly datadir: 'absent' | 'fresh' | 'data';
  /** All databases except mysql, sys, information_schema and performance_schema. */
  readonly databases: readonly string[] | null;
  /** The arbitrator (garbd), on a controller without a MariaDB server. */
  readonly arbitrator: UnitFacts | null;
  /** The last comparison of the servers' tables. Only the controller that runs it has one. */
  readonly comparison?: GaleraComparison | 'unreadable';
  /** When the nightly comparison was set up, if it has no result yet. In milliseconds since the epoch. */
  readonly awaitsComparisonSince?: number;
};

/**
 * What only a Galera recovery needs to know about a controller. It is read on demand for planning and is never polled.
 */
export type GaleraRecoveryFacts = {
  /**
   * The result of the last `mariadbd --wsrep-recover` that hpcha-tui ran here, if the data has not changed since. With
   * `error`, the node's seqno is unknown.
   */
  readonly recovered:
    | {readonly kind: 'position'; readonly uuid: string; readonly seqno: bigint}
    | {readonly kind: 'error'; readonly why: Text}
    | null;
  /** The ID and the members of the view in gvwstate.dat. It is null if the file is missing or unreadable. */
  readonly savedView: {readonly id: string; readonly members: readonly string[]} | null;
  /** The saved view with which all nodes were already started together without becoming Primary, or null. */
  readonly viewTried: string | null;
  /** The node that the last orderly shutdown recorded as stopping last, or null if there is no record. */
  readonly lastOut: HostName | null;
  /**
   * The component that remained non-Primary for a whole waiting period, and the time since that period ended, by this
   * host's clock.
   */
  readonly waited: {readonly component: string; readonly agoSeconds: number} | null;
  /**
   * Whether each other controller's database port responds from this host. If it does, a server is running there, even
   * if SSH cannot reach that controller.
   */
  readonly answers: Readonly<Record<HostName, boolean | null>>;
  /** The age of the server process. It is absent if no server runs or the process table was not read. */
  readonly serverAgeSeconds?: number;
  /** The state that the automatic recovery must respect on this host. It is absent if it was not read. */
  readonly automatic?: {
    /** The automatic recovery itself stopped or masked the server, so that state is not an operator's decision. */
    readonly isHeld: boolean;
    /** The candidate of an automatic bootstrap, if this server has not started since that bootstrap began. */
    readonly candidate: HostName | null;
    /** An upgrade or a restore that takes several runs has begun and is not finished. */
    readonly hasUnfinishedWork: boolean;
    /** `maintenance on` keeps this server stopped, also after a reboot. */
    readonly isInMaintenance?: true;
  };
};
