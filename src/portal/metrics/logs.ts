// The operator routes for the controllers' systemd journals and for the configuration without its secrets. The local
// journal is read through the look helper, and remote ones through the peer's metrics service.

import * as z from 'zod';
import type {Text} from '../../base/core/message.ts';
import {httpRequest, isSuccess} from '../../base/system/http-request.ts';
import {expects} from '../../base/text/web/field-rules.ts';
import {publicConfigText, secretValues} from '../../engine/config/public-config.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {parseLogLine} from '../../probes/parse-log-line.ts';
import {logCommand} from '../../probes/streams.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {callerOf} from '../session/gate.ts';
import type {WebSettings} from '../settings.ts';

export const maxLines = 2_000;
/** This exceeds the peer's own journal timeout. */
const peerMs = 15_000;
const maxResponseBytes = 8 * 2 ** 20;

export const logQuery = z.object({
  /** A hostname or `all`. The default is the responding controller. */
  host: z.string().max(64).optional(),
  span: z.enum(['recent', '10min', '1h', '6h', '1d']).default('recent'),
  unit: z
    .string()
    .regex(/^[\w@.-]{1,80}$/, expects('unit'))
    .optional(),
  /** The lowest syslog severity to include. */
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

/** One controller's journal, or why it could not be read. An unreadable journal is never shown as an empty one. */
export type JournalOf = {readonly host: string} & (
  | ({readonly kind: 'seen'} & Journal)
  | {readonly kind: 'lost'; readonly why: Text}
);

export type FetchPeerJournal = (
  peer: WebSettings['controllers'][number],
  query: LogQuery,
  token: string,
  signal: AbortSignal,
) => Promise<Journal>;

/**
 * Forwards the user's token, as nginx does when it proxies to another controller. The peer verifies the token, role and
 * session itself. Rejects with a descriptive Error.
 */
export function peerJournals(port: number, path: string): FetchPeerJournal {
  return async ({hostname, address}, query, token, signal) => {
    const requested = Object.entries({...query, host: hostname}).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, String(value)]],
    );
    const response = await httpRequest(`http://${address}:${port}${path}/logs?${new URLSearchParams(requested)}`, {
      headers: {authorization: `Bearer ${token}`},
      timeoutMs: peerMs,
      maxBytes: maxResponseBytes,
      signal,
    });
    if (!isSuccess(response)) throw new Error(`HTTP ${response.status}`);
    return journalSchema.parse(JSON.parse(response.body.toString()));
  };
}

/** Never rejects, so that an unreachable controller does not hide the other controllers' lines. */
export async function journalOf(host: string, ask: () => Promise<Journal>): Promise<JournalOf> {
  try {
    return {host, kind: 'seen', ...(await ask())};
  } catch (thrown) {
    const isLate = thrown instanceof Error && thrown.name === 'TimeoutError';
    const cause = thrown instanceof Error && thrown.cause instanceof Error ? `: ${thrown.cause.message}` : '';
    const message = thrown instanceof Error ? `${thrown.message}${cause}` : String(thrown);
    return {host, kind: 'lost', why: isLate ? 'no response in time' : message.slice(0, 300)};
  }
}

/** Merges the lines, newest first, and lists the hosts that could not be read. */
export function mergeJournals(parts: readonly JournalOf[]): {
  readonly lines: readonly JournalLine[];
  readonly cut: boolean;
  readonly hosts: readonly {readonly host: string; readonly why: Text | null}[];
} {
  const seen = parts.flatMap((part) => (part.kind === 'seen' ? [part] : []));
  const lines = seen.flatMap((part) => part.lines).sort((a, b) => b.at - a.at);
  return {
    lines: lines.slice(0, maxLines),
    cut: lines.length > maxLines || seen.some(({cut}) => cut),
    hosts: parts.map((part) => ({host: part.host, why: part.kind === 'lost' ? part.why : null})),
  };
}

const logMs = 12_000;

export function serveLogsAndConfig(
  app: WebApp,
  context: WebContext,
  config: ClusterConfig,
  reader: HostReader,
  askPeer: FetchPeerJournal = peerJournals(context.service.port, context.service.path),
): void {
  const {gate, settings} = context;
  app.get('/logs', {onRequest: gate.requireRole('operator'), schema: {querystring: logQuery}}, async (request) => {
    const {query} = request;
    const {host = settings.node, span} = query;
    const chosen = settings.controllers.filter(({hostname}) => host === 'all' || hostname === host);
    if (chosen.length === 0) throw new WebRefusal('log-elsewhere', {node: settings.node, host});
    const {token} = callerOf(request);
    const ask = (one: (typeof chosen)[number]): Promise<Journal> =>
      one.hostname === settings.node
        ? ownJournal(reader, settings.node, query)
        : askPeer(one, query, token, context.signal);
    const [only] = chosen;
    // If only the local journal was requested, its failure fails the request.
    if (only?.hostname === settings.node && chosen.length === 1) {
      return {host, span, ...(await ownJournal(reader, host, query)), hosts: [{host, why: null}]};
    }
    const parts = await Promise.all(chosen.map((one) => journalOf(one.hostname, () => ask(one))));
    return {host, span, ...mergeJournals(parts)};
  });
  app.get('/config', {onRequest: gate.requireRole('operator')}, async () => ({
    config: JSON.parse(publicConfigText(config)),
    // It is not known whether these are set, because the configuration file is not stored on the controllers.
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
  return {cut: output.truncated || lines.length > maxLines, lines: lines.slice(0, maxLines)};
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
