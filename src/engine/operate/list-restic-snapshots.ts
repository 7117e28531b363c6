// Lists the restic snapshots before planning, so that an operator confirms a restore by the snapshot's ID and time.

import {archiveProgram} from '../../actions/archive/deploy.ts';
import {toHpchaError} from '../../base/core/error.ts';
import {concat} from '../../base/core/message.ts';
import {parseResticSnapshots, type ResticListing} from '../../base/core/restic-snapshot.ts';
import type {HostInspector} from '../transport/host.ts';

/** A repository that is slower than this can still be used, because the run itself waits much longer. */
const listTimeoutMs = 60_000;

export async function listResticSnapshots(inspector: HostInspector, signal: AbortSignal): Promise<ResticListing> {
  try {
    const {exitCode, stdout, stderr} = await inspector.inspect(
      [archiveProgram, 'list'],
      {timeoutMs: listTimeoutMs},
      signal,
    );
    if (exitCode === 0) return {kind: 'listed', oldestFirst: parseResticSnapshots(stdout)};
    return {kind: 'unreadable', why: concat`${inspector.host}: ${stderr.trim().split('\n').at(-1) ?? ''}`};
  } catch (thrown) {
    return {kind: 'unreadable', why: toHpchaError(thrown, inspector.host).text};
  }
}
