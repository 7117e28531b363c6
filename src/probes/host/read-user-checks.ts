// Reads the results that the user checks have recorded on a controller. The probe itself runs none of them.

import {isRecord, jsonOrUndefined} from '../../base/core/json.ts';
import {
  type Explanation,
  needsExplanation,
  type UserCheckResult,
  userCheckNames,
  userChecksDirectory,
} from '../../base/core/user-checks.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {completeStdout} from '../option-files.ts';
import {linesByFile} from '../read-kit.ts';
import {userCheckLogsCommand} from './commands.ts';

/** A line that was cut off has no fields. Its count of failures is still valid. */
function fieldsOf(json: string): Readonly<Record<string, unknown>> {
  const parsed = jsonOrUndefined(json);
  return isRecord(parsed) ? parsed : {};
}

type Kinds = {string: string; number: number; boolean: boolean};

/** The fields that are present with the expected type. A schema library would add to the start of `status`. */
function pick<const Shape extends Record<string, keyof Kinds>>(
  fields: Readonly<Record<string, unknown>>,
  shape: Shape,
) {
  const valid = Object.entries(fields).filter(
    ([key, value]) => Object.hasOwn(shape, key) && typeof value === shape[key],
  );
  return Object.fromEntries(valid) as {readonly [Key in keyof Shape]?: Kinds[Shape[Key]]};
}

const outcomeShape = {
  error: 'string',
  place: 'string',
  stage: 'string',
  untried: 'string',
  hasPassed: 'boolean',
  ms: 'number',
  usualMs: 'number',
  lastedSeconds: 'number',
  users: 'string',
  share: 'number',
} as const;

/**
 * A result is one line: the format, the uptime in seconds, the number of failures in a row, and the error. Format 2 has
 * a line for each place, and JSON instead of the error.
 */
export function parseUserChecks(text: string, uptimeSeconds: number): readonly UserCheckResult[] {
  const files = linesByFile(text);
  return userCheckNames.flatMap((name) =>
    (files.get(`${userChecksDirectory}/${name}`) ?? []).flatMap((line) => {
      const [, format, at, failures, rest = ''] = /^([12]) (\d+) (\d+) (.*)/s.exec(line) ?? [];
      if (at === undefined) return [];
      const ageSeconds = Math.max(0, Math.round(uptimeSeconds - Number(at)));
      const details = format === '1' ? {error: rest.trim()} : {error: '', ...pick(fieldsOf(rest), outcomeShape)};
      return {name, ageSeconds, failures: Number(failures), ...details, logs: []};
    }),
  );
}

/** In format 1, the file has plain log lines. */
export function parseExplanation(lines: readonly string[], {place, ms}: UserCheckResult): Explanation {
  if (ms === undefined) return {logs: lines};
  const fields = lines.map((line) => fieldsOf(line.slice('2 '.length))).find((each) => each['place'] === place) ?? {};
  const listOf = (key: string): readonly unknown[] => (Array.isArray(fields[key]) ? fields[key] : []);
  const changeShape = {host: 'string', item: 'string', before: 'string', after: 'string'} as const;
  return {
    ...pick(fields, {quote: 'string', worksForRoot: 'boolean'}),
    logs: listOf('logs').map(String),
    changes: listOf('changes').map((change) => ({host: '', item: '', ...pick({...Object(change)}, changeShape)})),
  };
}

/** An account that may not read the explanations still gets the results. */
export async function withLogs(
  results: readonly UserCheckResult[],
  reader: HostReader,
  signal: AbortSignal,
): Promise<readonly UserCheckResult[]> {
  if (!results.some(needsExplanation)) return results;
  const files = linesByFile(completeStdout((await reader.readAll([userCheckLogsCommand], signal))[0]) ?? '');
  return results.map((result) => {
    const lines = files.get(`${userChecksDirectory}/logs/${result.name}`) ?? [];
    return needsExplanation(result) ? {...result, ...parseExplanation(lines, result)} : result;
  });
}
