// Reads the results that the user checks have recorded on a controller. The probe itself runs none of them.

import {
  failuresToConfirm,
  type UserCheckResult,
  userCheckNames,
  userChecksDirectory,
} from '../../base/core/user-checks.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {completeStdout} from '../option-files.ts';
import {linesByFile} from '../read-kit.ts';
import {userCheckLogsCommand} from './commands.ts';

/** A result is one line: the format, the uptime in seconds, the number of failures in a row, and the error. */
export function parseUserChecks(text: string, uptimeSeconds: number): readonly UserCheckResult[] {
  const files = linesByFile(text);
  return userCheckNames.flatMap((name) => {
    const [line = ''] = files.get(`${userChecksDirectory}/${name}`) ?? [];
    const [, at, failures, error = ''] = /^1 (\d+) (\d+) (.*)/s.exec(line) ?? [];
    if (at === undefined) return [];
    const ageSeconds = Math.max(0, Math.round(uptimeSeconds - Number(at)));
    return {name, ageSeconds, failures: Number(failures), error: error.trim(), logs: []};
  });
}

/** An account that may not read the log excerpts still gets the results. */
export async function withLogs(
  results: readonly UserCheckResult[],
  reader: HostReader,
  signal: AbortSignal,
): Promise<readonly UserCheckResult[]> {
  const isConfirmed = ({failures}: UserCheckResult): boolean => failures >= failuresToConfirm;
  if (!results.some(isConfirmed)) return results;
  const files = linesByFile(completeStdout((await reader.readAll([userCheckLogsCommand], signal))[0]) ?? '');
  return results.map((result) =>
    isConfirmed(result) ? {...result, logs: files.get(`${userChecksDirectory}/logs/${result.name}`) ?? []} : result,
  );
}
