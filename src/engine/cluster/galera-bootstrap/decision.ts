// The possible outcomes of the bootstrap table (docs/development/services.md#galera-bootstrap).

import type {Finding} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import type {HostName} from '../../../base/core/service.ts';

/** The nodes that the plan leaves out, and the findings that the operator has overridden or must be warned of. */
type AcceptedRisks = {readonly without: readonly HostName[]; readonly accepted: readonly Finding[]};

export type BootstrapDecision =
  | {readonly kind: 'refuse'; readonly row: string; readonly findings: readonly Finding[]}
  /** B1: a Primary component exists. The missing servers are started one at a time. */
  | ({
      readonly kind: 'join';
      readonly row: 'B1';
      readonly primary: readonly HostName[];
      readonly missing: readonly HostName[];
    } & AcceptedRisks)
  /** B1a: these servers were voted out. They are restarted, and an SST replaces their data. */
  | {
      readonly kind: 'rebuild';
      readonly row: 'B1a';
      readonly on: readonly HostName[];
      readonly primary: readonly HostName[];
    }
  /** B1b: this server has stopped applying changes at `seqno`. It is killed and started again. */
  | {
      readonly kind: 'kill-stalled';
      readonly row: 'B1b';
      readonly on: HostName;
      readonly seqno: bigint;
      readonly primary: readonly HostName[];
    }
  /** B11: the positions of these nodes must be recovered before a decision is possible. */
  | {readonly kind: 'recover'; readonly row: 'B11'; readonly on: readonly HostName[]}
  /** These servers are running without serving. They are stopped so that all positions can be compared. */
  | {
      readonly kind: 'stop';
      readonly row: 'B3' | 'B4';
      readonly on: readonly HostName[];
      readonly why: Text;
      /**
       * The saved view with which all servers have waited together. Starting them together again (B10) would not help.
       */
      readonly viewTried?: string;
      /** The nodes whose positions row B11 would ask for next. The same plan recovers them, which saves a run. */
      readonly thenRecover?: readonly HostName[];
    }
  /** B3: servers that have just started either find a Primary component or give up within `startWindowSeconds`. */
  | {readonly kind: 'await-start'; readonly row: 'B3'; readonly on: readonly HostName[]}
  /** B4: Galera gets time to restore the Primary component automatically. */
  | {readonly kind: 'wait'; readonly row: 'B4'; readonly on: readonly HostName[]; readonly component: string}
  | ({
      readonly kind: 'pc-bootstrap';
      readonly row: 'B4';
      readonly on: HostName;
      readonly members: readonly HostName[];
      readonly stopped: readonly HostName[];
      /** Stopped nodes whose positions cannot be recovered. Their data directories are saved before they join. */
      readonly aside: readonly HostName[];
      readonly uuid: string;
      readonly seqno: bigint;
    } & AcceptedRisks)
  /** B10: every member of the saved view is available. Started together, they restore the Primary component. */
  | {readonly kind: 'pc-recovery'; readonly row: 'B10'; readonly hosts: readonly HostName[]; readonly view: string}
  | ({
      readonly kind: 'bootstrap';
      readonly row: 'B9' | 'B12' | 'B13' | 'B14';
      readonly on: HostName;
      readonly uuid: string;
      readonly seqno: bigint;
      /** The other nodes in the order in which they join, highest seqno first. */
      readonly others: readonly HostName[];
      readonly because: Text;
      /** The number of transactions by which the second-best node is behind, or 0 if there is none. */
      readonly gap: bigint;
      /** Nodes whose data directories are saved before they join, because an SST could destroy unique data. */
      readonly aside: readonly HostName[];
      /**
       * Whether the cluster starts with a new state UUID. An unreachable node may have newer commits. With the old UUID
       * it would rejoin by IST, keep its own commits and miss the new ones. A new UUID forces an SST.
       */
      readonly isNewHistory: boolean;
    } & AcceptedRisks);
