// Gives a login all of `ssh.connect_timeout` before a survey. A probe waits only a few seconds for one, so a deployment
// would skip every host whose PAM or DNS setup is slow.

import {isHpchaError, isNoResponse} from '../base/core/error.ts';
import {retry} from '../base/system/retry.ts';
import type {HostReader} from '../engine/transport/host.ts';

/** A login that fails sooner than this was refused, and is not merely slow. */
const slowAfterMs = 3500;
const retryMs = 250;

/** Returns when the host has responded, has failed, or the time is up. The probes that follow report any failure. */
export async function awaitLogin(reader: HostReader, connectTimeoutMs: number, signal: AbortSignal): Promise<void> {
  const startedAt = performance.now();
  const limit = AbortSignal.any([signal, AbortSignal.timeout(Math.ceil(connectTimeoutMs))]);
  const retryIf = (thrown: unknown): boolean =>
    isHpchaError(thrown) && isNoResponse(thrown.code) && performance.now() - startedAt >= slowAfterMs;
  await retry(() => reader.ping(limit), {retryIf, pauseMs: retryMs, signal: limit}).catch((thrown: unknown) => {
    if (!isHpchaError(thrown)) throw thrown;
  });
}
