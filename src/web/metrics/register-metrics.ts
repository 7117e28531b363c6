// The metrics service. It registers the routes for status, history, actions, runs, logs and acknowledgements.

import type {FastifyReply} from 'fastify';
import * as z from 'zod';
import type {ClusterConfig} from '../../config/schema.ts';
import {HpchaError} from '../../core/error.ts';
import {storedJson} from '../../core/json.ts';
import type {Language} from '../../core/message.ts';
import type {Judgement} from '../../core/verdict.ts';
import {webServices} from '../../core/web/services.ts';
import {decodeValue} from '../../state/json-codec.ts';
import {findingText} from '../../text/findings.ts';
import type {HostReader} from '../../transport/host.ts';
import {languageOf} from '../app/error-body.ts';
import type {RegisterService, WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {callActHelper} from '../helpers/act/act-protocol.ts';
import {lookClient, lookSocketPath} from '../helpers/look/look-client.ts';
import {publicConfig} from '../helpers/this-controller.ts';
import {type InternalSnapshot, snapshotPath} from '../realtime/serve-internal.ts';
import {statusOf} from '../realtime/status-channel.ts';
import {callerOf} from '../session/gate.ts';
import {redisAcknowledgements, serveAcknowledgements} from './acknowledgements.ts';
import {historyQuery, queryHistory, toRangeQuery} from './ask-history.ts';
import {type FetchPeerJournal, serveLogsAndConfig} from './logs.ts';
import {metrics} from './metric-table.ts';
import {type FetchPeerRun, serveActions, serveRuns} from './runs.ts';
import {createTtlCache} from './ttl-cache.ts';
import {metricsText} from './write-metrics.ts';

/** Memoizes values per source object and key, for as long as the source object lives. The set of keys must be small. */
export function createMemo<From extends object, Made>(): (from: From, key: string, make: () => Made) => Made {
  const cache = new WeakMap<From, Map<string, Made>>();
  return (from, key, make) => {
    const made = cache.get(from) ?? new Map<string, Made>();
    cache.set(from, made);
    const known = made.get(key);
    if (known !== undefined) return known;
    const fresh = make();
    made.set(key, fresh);
    return fresh;
  };
}

export function serveStatus(app: WebApp, context: WebContext, ask: SnapshotSource): void {
  const {gate, settings, now} = context;
  // All clients share one assessment, so it is serialized once for each view and language.
  const once = createMemo<Judgement, Buffer>();
  app.get('/status', {onRequest: gate.requireUser}, async (request, reply) => {
    const view = callerOf(request).claims.role === 'user' ? 'plain' : 'full';
    const {judgement} = await ask();
    return sendJson(
      reply,
      once(judgement, `status ${view}`, () => jsonBytes(statusOf(judgement, view))),
    );
  });
  const level = z.object({level: z.enum(['warning', 'critical', 'unknown', 'info']).optional()});
  app.get('/findings', {onRequest: gate.requireUser, schema: {querystring: level}}, async (request, reply) => {
    const asked = {
      level: request.query.level,
      language: languageOf(request),
      evidence: callerOf(request).claims.role !== 'user',
    };
    const {judgement} = await ask();
    return sendJson(
      reply,
      once(judgement, `findings ${JSON.stringify(asked)}`, () => jsonBytes(findingsOf(judgement, asked))),
    );
  });
  serveHistory(app, {gate, settings, now});
  servePrometheus(app, {gate, now}, ask);
}

function findingsOf(
  judgement: Judgement,
  asked: {readonly level: string | undefined; readonly language: Language; readonly evidence: boolean},
): object {
  const findings = judgement.findings
    .filter((finding) => asked.level === undefined || finding.level === asked.level)
    .map(({evidence, ...finding}) => ({
      ...finding,
      what: findingText(finding, asked.language),
      ...(asked.evidence && evidence !== undefined ? {evidence} : {}),
    }));
  return {at: new Date(judgement.at).toISOString(), verdict: judgement.level, findings};
}

/** The number of cached Prometheus responses. A chart with many series takes several megabytes. */
const maxCharts = 16;
/** This is a third of the scrape interval. */
const chartMs = 5_000;

function serveHistory(app: WebApp, {gate, settings, now}: Pick<WebContext, 'gate' | 'settings' | 'now'>): void {
  const cachedChart = createTtlCache<Buffer>({ttlMs: chartMs, maxEntries: maxCharts, now});
  app.get('/history', {onRequest: gate.requireUser, schema: {querystring: historyQuery}}, async (request, reply) => {
    if (settings.prometheus === null) throw new WebRefusal('history-off');
    const {url} = settings.prometheus;
    const question = toRangeQuery(request.query);
    const answer = await cachedChart(JSON.stringify(question), async () =>
      jsonBytes(await queryHistory(question, {url, node: settings.node})),
    );
    return sendJson(reply, answer);
  });
  app.get('/history/metrics', {onRequest: gate.requireUser}, async () => ({
    kept: settings.prometheus !== null,
    metrics: metrics.map(({name, help, type, labels}) => ({name, help, type, labels})),
  }));
}

function jsonBytes(value: unknown): Buffer {
  return Buffer.from(storedJson(value));
}

function sendJson(reply: FastifyReply, bytes: Buffer): FastifyReply {
  return reply.header('content-type', 'application/json; charset=utf-8').send(bytes);
}

/** The local Prometheus scrapes without a token, directly over loopback. Any other client needs the operator role. */
function servePrometheus(app: WebApp, {gate, now}: Pick<WebContext, 'gate' | 'now'>, ask: SnapshotSource): void {
  const asOperator = gate.requireRole('operator');
  const once = createMemo<InternalSnapshot, ReturnType<typeof metricsText>>();
  app.get(
    '/metrics',
    {
      config: {rateLimit: false},
      onRequest: async (request) => {
        const from = request.socket.remoteAddress ?? '';
        const isOwn = (from === '127.0.0.1' || from === '::1') && request.headers['x-forwarded-for'] === undefined;
        if (!isOwn) await asOperator(request);
      },
    },
    async (_request, reply) => {
      // An unreachable realtime service is reported as hpcha_up 0.
      const newest = await ask().catch(() => undefined);
      const {text, type} = await (newest === undefined
        ? metricsText(undefined, now())
        : once(newest, 'text', () => metricsText(newest, now())));
      return reply.header('content-type', type).send(Buffer.from(text));
    },
  );
}

const cacheMs = 500;
const timeoutMs = 2_000;

export type SnapshotSource = () => Promise<InternalSnapshot>;

/** Fetches the snapshot at most twice a second. Rejects with `live-away` instead of serving a stale snapshot. */
export function createSnapshotSource(node: string, port: number, now: () => number): SnapshotSource {
  const cachedSnapshot = createTtlCache<InternalSnapshot>({ttlMs: cacheMs, maxEntries: 1, now});
  return () => cachedSnapshot('snapshot', () => fetchSnapshot(node, port));
}

async function fetchSnapshot(node: string, port: number): Promise<InternalSnapshot> {
  try {
    const response = await fetch(`http://127.0.0.1:${port}${snapshotPath}`, {signal: AbortSignal.timeout(timeoutMs)});
    const text = await response.text();
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    // The response comes from this same program on the local host.
    return decodeValue(text) as InternalSnapshot;
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new WebRefusal('live-away', {node, why}, {where: 'realtime', cause});
  }
}

/** The external dependencies, which tests replace. */
export type MetricsSources = {
  readonly config: ClusterConfig;
  /** Used only for the systemd journal and the audit log. All other data comes from the realtime service. */
  readonly reader: HostReader;
  readonly ask: SnapshotSource;
  readonly act: typeof callActHelper;
  /** Access to the other controllers. The default is to query their metrics services. */
  readonly peers?: {readonly journal: FetchPeerJournal; readonly run: FetchPeerRun};
};

export const registerMetrics: RegisterService = async (app, context) => {
  const {settings, now} = context;
  const config = await publicConfig();
  const own = config.nodes.controllers.find(({hostname}) => hostname === settings.node);
  const realtime = webServices.find(({name}) => name === 'realtime');
  if (own === undefined || realtime === undefined) {
    const what = `${settings.node} is not a controller in the configuration`;
    throw new HpchaError({code: 'config', where: 'metrics', what});
  }
  // The client connects on its first request.
  const helper = lookClient(own.hostname, own.ip_address, lookSocketPath);
  app.addHook('onClose', async () => helper.close());
  const ask = createSnapshotSource(settings.node, realtime.port, now);
  await registerMetricsWith({config, reader: helper.reader, ask, act: callActHelper})(app, context);
};

export function registerMetricsWith({config, reader, ask, act, peers}: MetricsSources): RegisterService {
  return async (app, context) => {
    context.health.add('realtime', {essential: true, check: async () => void (await ask())});
    serveStatus(app, context, ask);
    serveActions(app, context, act);
    serveRuns(app, context, reader, {act, ...(peers === undefined ? {} : {askPeer: peers.run})});
    serveLogsAndConfig(app, context, config, reader, peers?.journal);
    serveAcknowledgements(app, context, redisAcknowledgements(context.redis));
  };
}
