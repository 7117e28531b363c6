// What the console stores between sessions: the command history, incidents, and alerts with their acknowledgements.

import {join} from 'node:path';
import * as z from 'zod';
import {toHpchaError} from '../../../base/core/error.ts';
import type {Incident} from '../../../base/core/incident.ts';
import {mergeIncidents, retainedIncidents} from '../../../base/core/incident.ts';
import {jsonOrUndefined, storedJson} from '../../../base/core/json.ts';
import {services} from '../../../base/core/service.ts';
import {storedFinding, storedIncident, storedLevel} from '../../../base/core/stored-incident.ts';
import {parseAnyStored} from '../../../base/text/stored.ts';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import type {Alert, AlertRecord} from '../../state/alert.ts';
import {alertLimit, foldAlerts} from '../../state/alerts.ts';
import type {ConsoleDeps} from '../../state/console-deps.ts';
import {historyLimit} from '../../state/prompt.ts';
import {storedLines} from './stored-lines.ts';

const acknowledgement = z.object({by: z.string(), at: z.number(), comment: z.string()});
const subject = z.enum(['cluster', ...services]);
const alert = z.object({
  id: z.string(),
  subject,
  at: z.number(),
  latestAt: z.number(),
  times: z.number(),
  from: z.enum(['ok', 'warning', 'critical', 'unknown', 'none']),
  level: storedLevel,
  finding: storedFinding.nullable(),
  acknowledged: acknowledgement.nullable(),
});
const record = z.discriminatedUnion('kind', [
  z.object({kind: z.literal('raised'), alert}),
  z.object({kind: z.literal('acknowledged'), subject, by: acknowledgement}),
]);

export type ConsoleMemory = ConsoleDeps['memory'] & {
  readonly history: readonly string[];
  readonly alerts: readonly Alert[];
  readonly incidents: readonly Incident[];
};

/**
 * The console opens even if nothing can be stored (no HOME, or a full disk). Each later write then reports the error.
 */
export async function openMemory(
  cluster: string,
  env: Readonly<Record<string, string | undefined>>,
): Promise<ConsoleMemory> {
  try {
    return await readMemory(cluster, env);
  } catch (thrown) {
    const reject = (): Promise<never> => Promise.reject(toHpchaError(thrown, 'state directory'));
    return {history: [], alerts: [], keepLine: reject, incidents: [], keepIncident: reject, keepAlert: reject};
  }
}

/** Skips corrupt lines, which a console leaves if it is killed while writing. */
async function readMemory(cluster: string, env: Readonly<Record<string, string | undefined>>): Promise<ConsoleMemory> {
  const state = stateDirectory(env);
  const lines = storedLines(join(state, 'command-history'), historyLimit);
  const alerts = storedLines(join(state, 'alerts', `${fileName(cluster)}.jsonl`), alertLimit);
  const incidents = incidentLog(cluster, env);
  const records = (await alerts.read()).flatMap((line): readonly AlertRecord[] => {
    const parsed = record.safeParse(jsonOrUndefined(line, parseAnyStored));
    return parsed.success ? [parsed.data] : [];
  });
  return {
    history: [...new Set([...(await lines.read())].reverse())],
    alerts: foldAlerts(records),
    incidents: await incidents.read(),
    keepIncident: incidents.keep,
    keepLine: (line) => lines.append(line),
    keepAlert: (stored) => alerts.append(storedJson(stored)),
  };
}

/** Encodes a cluster name, which is free text, as a safe file name. */
function fileName(cluster: string): string {
  return encodeURIComponent(cluster).replaceAll('.', '%2E').slice(0, 100);
}

const incidentLine = storedIncident.extend({schema: z.literal(1)});

/** Appends a line whenever an incident changes. The last line of each ID is current (docs/development/formats.md). */
export function incidentLog(cluster: string, env: Readonly<Record<string, string | undefined>>) {
  const lines = storedLines(
    join(stateDirectory(env), 'incidents', `${fileName(cluster)}.jsonl`),
    5 * retainedIncidents,
  );
  return {
    read: async (): Promise<readonly Incident[]> =>
      mergeIncidents(
        [],
        (await lines.read()).flatMap(
          (line) => incidentLine.safeParse(jsonOrUndefined(line, parseAnyStored)).data ?? [],
        ),
      ),
    keep: (incident: Incident): Promise<void> => lines.append(storedJson({schema: 1, ...incident})),
  };
}
