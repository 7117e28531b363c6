// Lists the restic snapshots before planning, so that an operator confirms a restore by the snapshot's ID and time.

import {posix} from 'node:path';
import {archiveProgram} from '../../actions/archive/deploy.ts';
import type {ActionInput} from '../../base/core/action-form.ts';
import type {Argv} from '../../base/core/argv.ts';
import {mapConcurrently} from '../../base/core/concurrency.ts';
import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import {
  parseResticEntry,
  parseResticSnapshots,
  type ResticListing,
  type ResticSnapshot,
} from '../../base/core/restic-snapshot.ts';
import type {HostInspector} from '../transport/host.ts';

/** A repository that is slower than this can still be used, because the run itself waits much longer. */
const listTimeoutMs = 60_000;

/** Each restic process loads the repository's index into memory. */
const concurrentSearches = 3;

/** `ls` prints the snapshot, the entry and then its children. `find` would walk the entry's whole tree. */
const printEntry = 'set -o pipefail; "$0" restic --no-lock ls --json "$1" "$2" | sed -n 2p';

/** With `path` in the input, each snapshot that `from` admits also gets its entry for that path. */
export async function listResticSnapshots(
  inspector: HostInspector,
  signal: AbortSignal,
  {path, from}: ActionInput = {},
): Promise<ResticListing> {
  const output = async (argv: Argv): Promise<string> => {
    const {exitCode, stdout, stderr} = await inspector.inspect(argv, {timeoutMs: listTimeoutMs}, signal);
    if (exitCode === 0) return stdout;
    throw new HpchaError({code: 'command', where: inspector.host, what: stderr.trim().split('\n').at(-1) ?? ''});
  };
  const withEntry = async (snapshot: ResticSnapshot): Promise<ResticSnapshot> => {
    if (!path || (from && from !== 'latest' && from !== snapshot.id)) return snapshot;
    const wanted = posix.resolve('/', String(path));
    const printed = await output(['bash', '-c', printEntry, archiveProgram, snapshot.id, wanted]);
    return {...snapshot, entry: parseResticEntry(printed, wanted)};
  };
  try {
    const snapshots = parseResticSnapshots(await output([archiveProgram, 'list']));
    return {kind: 'listed', oldestFirst: await mapConcurrently(snapshots, withEntry, concurrentSearches)};
  } catch (thrown) {
    return {kind: 'unreadable', why: toHpchaError(thrown, inspector.host).text};
  }
}
