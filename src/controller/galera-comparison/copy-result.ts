// `hpcha-tui helper copy-galera-comparison`: keeps a copy of the last comparison on another database controller, so that
// `status` still reports a difference while the comparing host is down. Only the Runner may write to another host, so
// each controller fetches its own copy.

import {readFile, rm} from 'node:fs/promises';
import {isHpchaError} from '../../base/core/error.ts';
import {comparisonExitCodes, comparisonFile} from '../../base/core/galera-comparison.ts';
import {unlessMissing} from '../../base/core/system-code.ts';
import {writeDurably} from '../../base/system/write-durably.ts';
import {comparingHost} from '../../engine/cluster/galera-comparison.ts';
import type {HostInspector} from '../../engine/transport/host.ts';
import {openTransport} from '../../engine/transport/open-transport.ts';
import {readRecoverySettings, recoveryPeers} from '../galera-recovery/recovery-settings.ts';

const timeoutMs = 30_000;

export async function runCopyComparison(): Promise<number> {
  const {config, key} = await readRecoverySettings();
  const host = comparingHost(config);
  if (host === undefined) return 0;
  const transport = openTransport(config, {secrets: new Map(), peers: recoveryPeers(key)});
  return copyComparison(transport.connection(host).inspector, comparisonFile).finally(() => transport.close());
}

/** Makes the file at `path` equal to that of the source. It stays as it is if the source cannot be read. */
export async function copyComparison(source: Pick<HostInspector, 'readFile'>, path: string): Promise<number> {
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    const original = await source.readFile(comparisonFile, signal);
    if (original === null) await rm(path, {force: true});
    else if (original.content !== (await unlessMissing(readFile(path, 'utf8'))))
      await writeDurably(path, original.content);
    return 0;
  } catch (thrown) {
    if (!isHpchaError(thrown) && !signal.aborted) throw thrown;
    process.stdout.write(`The result was not copied: ${String(thrown)}\n`);
    return comparisonExitCodes.clusterIncomplete;
  }
}
