// The possible outcomes of the bootstrap table (docs/services.md#galera-bootstrap).

import type {Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {HostName} from '../../core/service.ts';

/** A node that was not seen, or whose position is not known, and that the operator has attested not to matter. */
type Attested = {readonly without: readonly HostName[]; readonly accepted: readonly Finding[]};

export type BootstrapDecision =
  | {readonly kind: 'refuse'; readonly row: string; readonly findings: readonly Finding[]}
  /** B1: a Primary component exists; only what is missing is started, one by one. */
  | ({
      readonly kind: 'join';
      readonly row: 'B1';
      readonly primary: readonly HostName[];
      readonly missing: readonly HostName[];
    } & Attested)
  /** B11: positions that only a recovery can tell. */
  | {readonly kind: 'recover'; readonly row: 'B11'; readonly on: readonly HostName[]}
  /** What runs serves nobody and keeps the others from leading: it is stopped, and all are compared at rest. */
  | {
      readonly kind: 'stop';
      readonly row: 'B3' | 'B4';
      readonly on: readonly HostName[];
      readonly why: Text;
      /** The saved view with which all servers have waited together. Starting them together again (B10) would not help. */
      readonly viewTried?: string;
    }
  /** B3: servers that have just started either find a Primary component or give up within `startWindowSeconds`. */
  | {readonly kind: 'await-start'; readonly row: 'B3'; readonly on: readonly HostName[]}
  /** Give Galera the time in which it re-forms by itself. */
  | {readonly kind: 'wait'; readonly row: 'B4'; readonly on: readonly HostName[]; readonly component: string}
  | ({
      readonly kind: 'pc-bootstrap';
      readonly row: 'B4';
      readonly on: HostName;
      readonly members: readonly HostName[];
      readonly stopped: readonly HostName[];
      /** Of the stopped: their positions cannot be recovered, and their data are put aside before they join. */
      readonly aside: readonly HostName[];
      readonly uuid: string;
      readonly seqno: bigint;
    } & Attested)
  /** B10: all of the saved view are there; started together they re-form it themselves. */
  | {readonly kind: 'pc-recovery'; readonly row: 'B10'; readonly hosts: readonly HostName[]; readonly view: string}
  | ({
      readonly kind: 'bootstrap';
      readonly row: 'B9' | 'B12' | 'B13' | 'B14';
      readonly on: HostName;
      readonly uuid: string;
      readonly seqno: bigint;
      /** The others in the order in which they join: furthest first. */
      readonly others: readonly HostName[];
      readonly because: Text;
      /** How far the next best is behind, where that is known. */
      readonly gap: bigint;
      /** Their positions cannot be recovered: their data are put aside before they join. */
      readonly aside: readonly HostName[];
      /**
       * Somebody who was not seen may have gone further. With the history that he knows he would come back by an incremental transfer, keep
       * his own commits and lack the new ones; of a new one he can only take a full copy.
       */
      readonly isNewHistory: boolean;
    } & Attested);
