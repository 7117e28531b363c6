// The service Metrics with its routes for status, findings and history.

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
import {askAct} from '../helpers/act/act-protocol.ts';
import {lookClient, lookSocketPath} from '../helpers/look/look-client.ts';
import {publicConfig} from '../helpers/this-controller.ts';
import {type InternalSnapshot, snapshotPath} from '../realtime/serve-internal.ts';
import {statusOf} from '../realtime/status-channel.ts';
import {askerOf} from '../session/gate.ts';
import {redisAcknowledgements, serveAcknowledgements} from './acknowledgements.ts';
import {askHistory, historyQuery, historyQuestion} from './ask-history.ts';
import {type AskPeerJournal, serveInside} from './logs.ts';
import {metrics} from './metric-table.ts';
import {type AskPeerRun, serveActions, serveRuns} from './runs.ts';
import {createTtlCache} from './ttl-cache.ts';
import {metricsText} from './write-metrics.ts';

// Answers that are made of one snapshot: written once for all who ask while it is the newest, not once a request.

/** Keeps what was made of `from` under a key; forgotten with `from`. The keys must be few: languages, views, levels. */
export function madeOnce<From extends object, Made>(): (from: From, key: string, make: () => Made) => Made {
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

export function serveStatus(app: WebApp, context: WebContext, ask: AskRealtime): void {
  const {gate, settings, now} = context;
  // Everybody's page shows the same judgement: it is put into words once for each kind of reader.
  const once = madeOnce<Judgement, Buffer>();
  app.get('/status', {onRequest: gate.requireUser}, async (request, reply) => {
    const view = askerOf(request).claims.role === 'user' ? 'plain' : 'full';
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
      evidence: askerOf(request).claims.role !== 'user',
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

/** Answers of Prometheus that are remembered: a chart of many series is some megabytes. */
const mostCharts = 16;
/** A third of what passes between two of its readings. */
const chartMs = 5_000;

function serveHistory(app: WebApp, {gate, settings, now}: Pick<WebContext, 'gate' | 'settings' | 'now'>): void {
  const cachedChart = createTtlCache<Buffer>({ttlMs: chartMs, maxEntries: mostCharts, now});
  app.get('/history', {onRequest: gate.requireUser, schema: {querystring: historyQuery}}, async (request, reply) => {
    if (settings.prometheus === null) throw new WebRefusal('history-off');
    const {url} = settings.prometheus;
    const question = historyQuestion(request.query);
    const answer = await cachedChart(JSON.stringify(question), async () =>
      jsonBytes(await askHistory(question, {url, node: settings.node})),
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

/** Prometheus of this controller asks without a token, from 127.0.0.1 and not through nginx; everybody else is an operator. */
function servePrometheus(app: WebApp, {gate, now}: Pick<WebContext, 'gate' | 'now'>, ask: AskRealtime): void {
  const asOperator = gate.requireRole('operator');
  const once = madeOnce<InternalSnapshot, ReturnType<typeof metricsText>>();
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
      // A realtime that is away is a figure too: hpcha_up 0.
      const newest = await ask().catch(() => undefined);
      const {text, type} = await (newest === undefined
        ? metricsText(undefined, now())
        : once(newest, 'text', () => metricsText(newest, now())));
      return reply.header('content-type', type).send(Buffer.from(text));
    },
  );
}

// The snapshot of this controller's own realtime: asked at most twice a second, whoever wants it.

const trustMs = 500;
const timeoutMs = 2_000;

export type AskRealtime = () => Promise<InternalSnapshot>;

/** Rejects with `live-away` where it does not answer; an old answer is never given for a new one. */
export function realtimeAsker(node: string, port: number, now: () => number): AskRealtime {
  const cachedSnapshot = createTtlCache<InternalSnapshot>({ttlMs: trustMs, maxEntries: 1, now});
  return () => cachedSnapshot('snapshot', () => fetchSnapshot(node, port));
}

async function fetchSnapshot(node: string, port: number): Promise<InternalSnapshot> {
  try {
    const response = await fetch(`http://127.0.0.1:${port}${snapshotPath}`, {signal: AbortSignal.timeout(timeoutMs)});
    const text = await response.text();
    if (!response.ok) throw new Error(`it answered ${response.status}`);
    // Written by this program itself, on this machine.
    return decodeValue(text) as InternalSnapshot;
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new WebRefusal('live-away', {node, why}, {where: 'realtime', cause});
  }
}

// The service Metrics: status, findings, history and metrics of the cluster, and what operators and administrators do from the pages.

/** What tests replace: everything that is not in this process. */
export type MetricsSources = {
  readonly config: ClusterConfig;
  /** Logs and the audit journal alone are asked here, everything else comes from realtime. */
  readonly reader: HostReader;
  readonly ask: AskRealtime;
  readonly act: typeof askAct;
  /** Other controllers; their metrics services are asked where it is left out. */
  readonly peers?: {readonly journal: AskPeerJournal; readonly run: AskPeerRun};
};

export const registerMetrics: RegisterService = async (app, context) => {
  const {settings, now} = context;
  const config = await publicConfig();
  const own = config.nodes.controllers.find(({hostname}) => hostname === settings.node);
  const realtime = webServices.find(({name}) => name === 'realtime');
  if (own === undefined || realtime === undefined) {
    const what = `${settings.node} is no controller of the configuration`;
    throw new HpchaError({code: 'config', where: 'metrics', what});
  }
  // Connects with the first question.
  const helper = lookClient(own.hostname, own.ip_address, lookSocketPath);
  app.addHook('onClose', async () => helper.close());
  const ask = realtimeAsker(settings.node, realtime.port, now);
  await registerMetricsWith({config, reader: helper.reader, ask, act: askAct})(app, context);
};

export function registerMetricsWith({config, reader, ask, act, peers}: MetricsSources): RegisterService {
  return async (app, context) => {
    context.health.add('realtime', {essential: true, check: async () => void (await ask())});
    serveStatus(app, context, ask);
    serveActions(app, context, act);
    serveRuns(app, context, reader, {act, ...(peers === undefined ? {} : {askPeer: peers.run})});
    serveInside(app, context, config, reader, peers?.journal);
    serveAcknowledgements(app, context, redisAcknowledgements(context.redis));
  };
}
