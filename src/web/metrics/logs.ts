// What operators look into: logs of the controllers, and the configuration without a single secret.

import * as z from 'zod';
import {publicConfigText, secretValues} from '../../config/public-config.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Text} from '../../core/message.ts';
import {logCommand, parseLogLine} from '../../probes/streams.ts';
import {expects} from '../../text/web/field-rules.ts';
import type {HostReader} from '../../transport/host.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {askerOf} from '../session/gate.ts';
import type {WebSettings} from '../settings.ts';

// Lines of the journals: this controller's through its look helper, another one's by asking its metrics service as the same person.

export const mostLines = 2_000;
/** Longer than a journal takes to answer there. */
const peerMs = 15_000;
const longestAnswer = 8 * 2 ** 20;

export const logQuery = z.object({
  /** One controller; `all`; left out: the one that answers. */
  host: z.string().max(64).optional(),
  span: z.enum(['recent', '10min', '1h', '6h', '1d']).default('recent'),
  unit: z
    .string()
    .regex(/^[\w@.-]{1,80}$/, expects('unit'))
    .optional(),
  /** Syslog severity: this one and worse. */
  priority: z.coerce.number().int().min(0).max(7).optional(),
  text: z.string().max(200).optional(),
});
export type LogQuery = z.output<typeof logQuery>;

const lineSchema = z.object({
  at: z.number(),
  host: z.string(),
  unit: z.string(),
  priority: z.number(),
  text: z.string(),
});
export type JournalLine = z.output<typeof lineSchema>;

const journalSchema = z.object({lines: z.array(lineSchema), cut: z.boolean()});
export type Journal = z.output<typeof journalSchema>;

/** One controller's part. `why`: it could not be read; its lines are then missing, which is said and never shown as a quiet journal. */
export type JournalOf = {readonly host: string} & (
  | ({readonly kind: 'seen'} & Journal)
  | {readonly kind: 'lost'; readonly why: Text}
);

export type AskPeerJournal = (
  peer: WebSettings['controllers'][number],
  query: LogQuery,
  token: string,
  signal: AbortSignal,
) => Promise<Journal>;

/**
 * The person's own token goes along, as it does where nginx passes a request on to another controller: that one verifies it, the role
 * and the session by itself. Rejects with an Error that says why.
 */
export function peerJournals(port: number, path: string): AskPeerJournal {
  return async ({hostname, address}, query, token, signal) => {
    const asked = Object.entries({...query, host: hostname}).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, String(value)]],
    );
    const answer = await fetch(`http://${address}:${port}${path}/logs?${new URLSearchParams(asked)}`, {
      headers: {authorization: `Bearer ${token}`},
      redirect: 'error',
      signal: AbortSignal.any([signal, AbortSignal.timeout(peerMs)]),
    });
    if (!answer.ok) throw new Error(`it answered ${answer.status}`);
    return journalSchema.parse(JSON.parse(await boundedText(answer)));
  };
}

async function boundedText(answer: Response): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of answer.body ?? []) {
    length += chunk.length;
    if (length > longestAnswer) throw new Error('its answer is too long');
    chunks.push(Buffer.from(chunk));
  }
  return Buffer.concat(chunks).toString('utf8');
}

/** Never rejects: one that cannot be asked must not take the others' lines away. */
export async function journalOf(host: string, ask: () => Promise<Journal>): Promise<JournalOf> {
  try {
    return {host, kind: 'seen', ...(await ask())};
  } catch (thrown) {
    const isLate = thrown instanceof Error && thrown.name === 'TimeoutError';
    const cause = thrown instanceof Error && thrown.cause instanceof Error ? `: ${thrown.cause.message}` : '';
    const message = thrown instanceof Error ? `${thrown.message}${cause}` : String(thrown);
    return {host, kind: 'lost', why: isLate ? 'it did not answer in time' : message.slice(0, 300)};
  }
}

/** The newest of all first; who could not be read is named beside them. */
export function mergeJournals(parts: readonly JournalOf[]): {
  readonly lines: readonly JournalLine[];
  readonly cut: boolean;
  readonly hosts: readonly {readonly host: string; readonly why: Text | null}[];
} {
  const seen = parts.flatMap((part) => (part.kind === 'seen' ? [part] : []));
  const lines = seen.flatMap((part) => part.lines).sort((a, b) => b.at - a.at);
  return {
    lines: lines.slice(0, mostLines),
    cut: lines.length > mostLines || seen.some(({cut}) => cut),
    hosts: parts.map((part) => ({host: part.host, why: part.kind === 'lost' ? part.why : null})),
  };
}

const logMs = 12_000;

export function serveInside(
  app: WebApp,
  context: WebContext,
  config: ClusterConfig,
  reader: HostReader,
  askPeer: AskPeerJournal = peerJournals(context.service.port, context.service.path),
): void {
  const {gate, settings} = context;
  app.get('/logs', {onRequest: gate.requireRole('operator'), schema: {querystring: logQuery}}, async (request) => {
    const {query} = request;
    const {host = settings.node, span} = query;
    const chosen = settings.controllers.filter(({hostname}) => host === 'all' || hostname === host);
    if (chosen.length === 0) throw new WebRefusal('log-elsewhere', {node: settings.node, host});
    const {token} = askerOf(request);
    const ask = (one: (typeof chosen)[number]): Promise<Journal> =>
      one.hostname === settings.node
        ? ownJournal(reader, settings.node, query)
        : askPeer(one, query, token, context.signal);
    const [only] = chosen;
    // Of one alone a failure is the answer; of several it is a part of it.
    if (only?.hostname === settings.node && chosen.length === 1) {
      return {host, span, ...(await ownJournal(reader, host, query)), hosts: [{host, why: null}]};
    }
    const parts = await Promise.all(chosen.map((one) => journalOf(one.hostname, () => ask(one))));
    return {host, span, ...mergeJournals(parts)};
  });
  app.get('/config', {onRequest: gate.requireRole('operator')}, async () => ({
    config: JSON.parse(publicConfigText(config)),
    // Whether they are set is not known here either: the file with them is not on any controller.
    secretsLeftOut: [...secretNames],
    given: [...secretValues(config).keys()],
  }));
}

async function ownJournal(reader: HostReader, node: string, query: LogQuery): Promise<Journal> {
  const {span, unit, priority, text} = query;
  const output = await reader.read(logCommand(span, false), AbortSignal.timeout(logMs));
  const wanted = text?.toLowerCase();
  const lines = output.stdout.split('\n').flatMap((raw) => {
    const line = parseLogLine(raw, node)?.line;
    if (line === undefined) return [];
    if (unit !== undefined && line.unit !== unit) return [];
    if (priority !== undefined && line.priority > priority) return [];
    return wanted === undefined || line.text.toLowerCase().includes(wanted) ? [line] : [];
  });
  return {cut: output.truncated || lines.length > mostLines, lines: lines.slice(0, mostLines)};
}

const secretNames = [
  'database.password',
  'database.auth_password',
  'slurm.db_password',
  'redis.password',
  'web.session_secret',
  'web.jwt_secret',
  'web.grafana_password',
] as const;
