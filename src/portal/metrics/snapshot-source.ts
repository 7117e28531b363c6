// Fetches the cluster snapshot from the local realtime service.

import {httpRequest, isSuccess} from '../../base/system/http-request.ts';
import {decodeValue} from '../../base/text/json-codec.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {type InternalSnapshot, snapshotPath} from '../realtime/serve-internal.ts';
import {createTtlCache} from './ttl-cache.ts';

const cacheMs = 500;
const timeoutMs = 2_000;

export type SnapshotSource = () => Promise<InternalSnapshot>;

/** Fetches the snapshot at most twice a second. Rejects with `live-away` instead of serving a stale snapshot. */
export function createSnapshotSource(node: string, port: number, now: () => number): SnapshotSource {
  const cachedSnapshot = createTtlCache<InternalSnapshot>({ttlMs: cacheMs, maxEntries: 1, now});
  return () => cachedSnapshot('snapshot', () => fetchSnapshot(node, port));
}

async function fetchSnapshot(node: string, port: number): Promise<InternalSnapshot> {
  try {
    const response = await httpRequest(`http://127.0.0.1:${port}${snapshotPath}`, {
      timeoutMs,
      maxBytes: Number.POSITIVE_INFINITY,
    });
    if (!isSuccess(response)) throw new Error(`HTTP ${response.status}`);
    // The response comes from this same program on the local host.
    return decodeValue(response.body.toString()) as InternalSnapshot;
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new WebRefusal('live-away', {node, why}, {where: 'realtime', cause});
  }
}
