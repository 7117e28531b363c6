// What the Redis instances and the Sentinel of one controller report.

import type {Text} from '../message.ts';
import type {UnitFacts} from './host.ts';

export type RedisInstanceFacts = {
  readonly port: number;
  readonly unit: UnitFacts | null;
  /** The fields of INFO, or null if the instance did not respond. */
  readonly info: Readonly<Record<string, string>> | null;
  /**
   * The settings that decide how much a failure can lose, never including passwords. It is null if they could not be
   * read.
   */
  readonly config: Readonly<Record<string, string>> | null;
  /** Why the instance did not respond, or null if it did. */
  readonly error: Text | null;
  /** CLUSTER INFO and CLUSTER NODES. They are null in Sentinel mode and if the instance did not respond. */
  readonly clusterInfo: Readonly<Record<string, string>> | null;
  readonly clusterNodes: readonly RedisClusterNodeFacts[] | null;
};

export type RedisClusterNodeFacts = {
  readonly id: string;
  readonly ip: string;
  readonly port: number;
  readonly flags: readonly string[];
  readonly masterId: string | null;
  readonly linkState: string;
  readonly epoch: number;
  /** The number of hash slots that it owns. */
  readonly slots: number;
  /** The same slots as ranges, such as `0-5460,6000`, for comparing the views of two nodes. It is '' without slots. */
  readonly slotRanges: string;
};

/** Another Sentinel or a replica, as one Sentinel sees it. */
export type SentinelPeerFacts = {
  readonly ip: string;
  readonly port: number;
  /** `sentinel`, `slave`, `s_down`, `o_down`, `disconnected` … */
  readonly flags: readonly string[];
  /** The age of the last valid PING reply, or null if it is not reported. */
  readonly lastOkPingMs: number | null;
};

export type SentinelFacts = {
  readonly unit: UnitFacts;
  /** The reply to SENTINEL MASTER, or null if the Sentinel did not respond or does not know the master. */
  readonly master: Readonly<Record<string, string>> | null;
  /** The other Sentinels and the replicas that it knows, including dead ones. They are null if it did not respond. */
  readonly sentinels: readonly SentinelPeerFacts[] | null;
  readonly replicas: readonly SentinelPeerFacts[] | null;
  /** The reply to SENTINEL CKQUORUM (`OK 3 usable Sentinels…` or `NOQUORUM …`), or null if it did not respond. */
  readonly quorumCheck: string | null;
  /** In TILT mode, a Sentinel distrusts its clock and takes no action. It is null if the Sentinel did not respond. */
  readonly tilt: boolean | null;
  readonly error: Text | null;
};

export type RedisFacts = {
  readonly instances: readonly RedisInstanceFacts[];
  /** null in cluster mode. */
  readonly sentinel: SentinelFacts | null;
};
