// Writes the results of the user checks (format 2), and remembers across restarts which have ever passed.

import {rm} from 'node:fs/promises';
import * as z from 'zod';
import {userCheckStateDirectory} from '../../base/core/user-check-settings.ts';
import {type UserCheckName, userChecksDirectory} from '../../base/core/user-checks.ts';
import {writeDurably} from '../../base/system/write-durably.ts';
import type {Entry} from './standings.ts';
import {textOf} from './this-host.ts';

/** A result has the fields of format 1, and then JSON in place of the error. */
export function resultLines(entries: readonly Entry[]): {readonly results: string; readonly logs: string} {
  const results = entries.map(
    ({at, outcome}) => `2 ${Math.floor(at / 1000)} ${outcome.failures} ${JSON.stringify(outcome)}\n`,
  );
  const logs = entries.flatMap(({attempt: {place}, explanation}) =>
    explanation === undefined ? [] : `2 ${JSON.stringify({place, ...explanation})}\n`,
  );
  return {results: results.join(''), logs: logs.join('')};
}

const written = new Map<string, string>();

/** The explanation comes first, so that no reader sees a confirmed failure without it. */
export async function writeResults(check: UserCheckName, entries: readonly Entry[]): Promise<void> {
  const {results, logs} = resultLines(entries);
  for (const [name, text, mode] of [
    [`logs/${check}`, logs, 0o600],
    [check, results, 0o644],
  ] as const) {
    const path = `${userChecksDirectory}/${name}`;
    if (written.get(path) === text) continue;
    await (text === '' ? rm(path, {force: true}) : writeDurably(path, text, {mode}));
    written.set(path, text);
  }
}

const passedPath = `${userCheckStateDirectory}/passed.json`;
const passedSchema = z.object({format: z.literal(1), policy: z.string(), passed: z.array(z.string())});

export function readPassed(policy: string, text = textOf(passedPath)): Set<string> {
  const stored = text === '' ? undefined : passedSchema.parse(JSON.parse(text));
  return new Set(stored?.policy === policy ? stored.passed : []);
}

export function writePassed(policy: string, passed: ReadonlySet<string>): Promise<void> {
  return writeDurably(passedPath, `${JSON.stringify({format: 1, policy, passed: [...passed]})}\n`);
}
