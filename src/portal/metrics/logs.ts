// The operator routes for the controllers' systemd journals and for the configuration without its secrets. The local
// journal is read through the act helper, and remote ones through the peer's metrics service.

import type {Agent} from 'node:https';
import * as z from 'zod';
import type {Text} from '../../base/core/message.ts';
import {httpRequest, isSuccess} from '../../base/system/http-request.ts';
import {publicConfigText, secretValues} from '../../engine/config/public-config.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {callActHelper} from '../helpers/operations/act-protocol.ts';
import {callerOf} from '../session/gate.ts';
import type {WebSettings} from '../settings.ts';
import {unexpected} from './action-routes.ts';
import {type Journal, type JournalLine, journalQuery, journalSchema, linesPerPage} from './journal-query.ts';
import {firstPage} from './time-pages.ts';

/** This exceeds the peer's own journal timeout. */
const peerMs = 30_000;
const maxResponseBytes = 8 * 2 ** 20;

/** `host` is a hostname or `all`. The default is the responding controller. */
export const logQuery = journalQuery.extend({host: z.string().max(64).optional()});
export type LogQuery = z.output<typeof logQuery>;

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
export function peerJournals(port: number, path: string, agent: Agent): FetchPeerJournal {
  return async ({hostname, address}, query, token, signal) => {
    const requested = Object.entries({...query, host: hostname}).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, String(value)]],
    );
    const response = await httpRequest(`https://${address}:${port}${path}/logs?${new URLSearchParams(requested)}`, {
      headers: {authorization: `Bearer ${token}`},
      agent,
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
  /** The `before` of the next page, or null if there is none. */
  readonly next: number | null;
  readonly hosts: readonly {readonly host: string; readonly why: Text | null}[];
} {
  const seen = parts.flatMap((part) => (part.kind === 'seen' ? [part] : []));
  // A journal that was cut has unread lines before its last one, so the page must end there at the latest.
  const ends = seen.flatMap(({cut, lines}) => (cut ? (lines.at(-1)?.at ?? []) : []));
  const end = Math.max(...ends);
  const merged = seen.flatMap(({lines}) => lines.filter(({at}) => at >= end)).sort((a, b) => b.at - a.at);
  const page = firstPage(merged, linesPerPage);
  const next = page.next ?? (ends.length === 0 ? null : end);
  return {
    lines: page.records,
    cut: next !== null,
    next,
    hosts: parts.map((part) => ({host: part.host, why: part.kind === 'lost' ? part.why : null})),
  };
}

export function serveLogsAndConfig(
  app: WebApp,
  context: WebContext,
  readConfig: () => Promise<ClusterConfig>,
  act: typeof callActHelper,
  askPeer: FetchPeerJournal,
): void {
  const {gate, settings} = context;
  app.get('/logs', {onRequest: gate.requireRole('operator'), schema: {querystring: logQuery}}, async (request) => {
    const {host = settings.node, ...query} = request.query;
    const chosen = settings.controllers.filter(({hostname}) => host === 'all' || hostname === host);
    if (chosen.length === 0) throw new WebRefusal('log-elsewhere', {node: settings.node, host});
    const {token} = callerOf(request);
    const ownJournal = async (): Promise<Journal> => {
      const response = await act({ask: 'journal', token, query});
      if (response.kind !== 'journal') throw unexpected();
      return response.journal;
    };
    const read = (one: (typeof chosen)[number]): Promise<Journal> =>
      one.hostname === settings.node ? ownJournal() : askPeer(one, query, token, context.signal);
    // If only the local journal was requested, its failure fails the request.
    const journals: readonly JournalOf[] =
      host === settings.node
        ? [{host, kind: 'seen', ...(await ownJournal())}]
        : await Promise.all(chosen.map((one) => journalOf(one.hostname, () => read(one))));
    return {host, span: query.span, ...mergeJournals(journals)};
  });
  app.get('/config', {onRequest: gate.requireRole('operator')}, async () => {
    const config = await readConfig();
    return {
      config: JSON.parse(publicConfigText(config)),
      // It is not known whether these are set, because the configuration file is not stored on the controllers.
      secretsLeftOut: [...secretNames],
      given: [...secretValues(config).keys()],
    };
  });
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
