// `hpcha-tui helper act` plans and starts operations for portal users, with the same evidence, planners and Runner as
// the CLI. systemd starts it for each connection. It handles one request and exits while the Runner continues.

import type {Duplex} from 'node:stream';
import {jobIds} from '../../../actions/slurm/jobs.ts';
import {HpchaError, toHpchaError} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import type {EvidenceTable, PlanResult} from '../../../base/core/plan.ts';
import {planHash} from '../../../base/core/plan-hash.ts';
import type {Actor} from '../../../base/core/run-event.ts';
import {foldRunEvent, noProgress, type RunProgress, runJson} from '../../../base/core/run-progress.ts';
import {Secret, type SecretValues} from '../../../base/core/secret.ts';
import {systemClock} from '../../../base/system/clock.ts';
import {JsonLines, stdioStream, writeLine} from '../../../base/system/json-lines.ts';
import {t} from '../../../base/text/phrases.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {probeAndPlanWithSnapshot} from '../../../engine/operate/plan-action.ts';
import {startRun} from '../../../engine/operate/start-run.ts';
import type {ReportDocument} from '../../../engine/report/tables.ts';
import {actorText} from '../../../engine/runner/actor.ts';
import {readAudit} from '../../../engine/runner/audit/replicas.ts';
import {lockHolders, readLocks} from '../../../engine/runner/lock/read-locks.ts';
import {requestCancel} from '../../../engine/runner/record/cancel-request.ts';
import {followJournal} from '../../../engine/runner/record/follow-journal.ts';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import {findRun, listMetas, runState} from '../../../engine/runner/record/run-meta.ts';
import type {Transport} from '../../../engine/transport/host.ts';
import {openTransport} from '../../../engine/transport/open-transport.ts';
import {
  localController,
  publicConfig,
  readPeerKey,
  readRedisSecret,
} from '../../../engine/transport/this-controller.ts';
import {onAnyController} from '../../../engine/workload/slurm-client.ts';
import {reportTimeoutMs} from '../../app/report-query.ts';
import {type AuditPage, auditPage} from '../../metrics/audit-entries.ts';
import {type Claims, verifyOperator} from '../../session/verify-token.ts';
import {
  type ActRequest,
  type ActResponse,
  actRequestSchema,
  maxActRequestBytes,
  type PlanResponse,
} from './act-protocol.ts';
import {plannedJobs} from './planned-jobs.ts';
import {readJournal} from './read-journal.ts';
import {checkConfirmation, confirmationOf, whyNotFromWeb} from './web-confirmation.ts';

export type ActDeps = {
  readonly config: ClusterConfig;
  /** The local controller. */
  readonly node: string;
  /** The secrets stored on the controllers. A plan that needs any others is refused. */
  readonly secrets: SecretValues;
  readonly peerKey: Secret;
  /** XDG_STATE_HOME and HOME determine where the runs of portal users are stored. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Rejects unless the token currently belongs to an operator or an admin. */
  readonly verify: (token: string) => Promise<Claims>;
};

type RequestOf<Kind extends ActRequest['ask']> = Extract<ActRequest, {ask: Kind}>;

const planMs = 60_000;
const lookUpMs = 30_000;

/** Rejects with the HpchaError `auth`, `refused`, `usage`, `locked` or `missing`. */
export async function handleActRequest(request: ActRequest, deps: ActDeps): Promise<ActResponse> {
  const claims = await deps.verify(request.token);
  switch (request.ask) {
    case 'plan':
      return {kind: 'planned', answer: await plan(request, deps)};
    case 'run':
      return {kind: 'started', runId: await run(request, claims, deps)};
    case 'runs': {
      const metas = await listMetas(stateDirectory(deps.env));
      const runs = await Promise.all(metas.map(async (meta) => ({...meta, state: await runState(meta)})));
      return {kind: 'runs', runs};
    }
    case 'show':
      return {kind: 'shown', run: await show(request.runId, deps)};
    case 'cancel':
      await cancel(request.runId, claims, deps);
      return {kind: 'cancelling', runId: request.runId};
    case 'journal':
      return {kind: 'journal', journal: await readJournal(deps.node, request.query)};
    case 'audit':
      return {kind: 'audit', page: await audit(request, deps)};
    case 'report':
      return {kind: 'report', document: await report(request, deps)};
  }
}

async function plan(request: RequestOf<'plan'>, deps: ActDeps): Promise<PlanResponse> {
  const {result, lockedBy} = await planWithLocks(request, deps);
  if (result.kind === 'refusal') return result;
  const names = new Set(deps.secrets.keys());
  return {
    kind: result.kind,
    // The hash covers only the plan, because the state of a job may change before it is confirmed.
    plan: request.action === 'slurm-job' ? {...result.plan, evidence: await jobsOf(request, deps)} : result.plan,
    planHash: planHash(result.plan),
    confirmation: confirmationOf(result.plan, names),
    why: whyNotFromWeb(result.plan, names) ?? (result.kind === 'needs-evidence' ? result.why : null),
    lockedBy,
  };
}

async function jobsOf({token, input}: RequestOf<'plan'>, deps: ActDeps): Promise<EvidenceTable> {
  const transport = openPeerTransport(deps, token);
  const [job, mode] = [String(input['job']), String(input['mode'])];
  return onAnyController({config: deps.config, transport, maySudo: true}, AbortSignal.timeout(lookUpMs), (slurm) =>
    plannedJobs(slurm, jobIds({job, mode}), mode),
  ).finally(() => transport.close());
}

/** Reads every replica, because one lacks the operations during which its controller was down. */
async function audit(request: RequestOf<'audit'>, deps: ActDeps): Promise<AuditPage> {
  const {config, env} = deps;
  const transport = openPeerTransport(deps, request.token);
  const controllers = config.nodes.controllers.map(({hostname}) => transport.connection(hostname));
  const replicas = readAudit(stateDirectory(env), config.cluster.name, controllers, AbortSignal.timeout(planMs));
  return auditPage(await replicas.finally(() => transport.close()), request);
}

/** Plans again, and starts a Runner only if the plan matches the one shown and has been confirmed properly. */
async function run(request: RequestOf<'run'>, claims: Claims, deps: ActDeps): Promise<string> {
  const {result, lockedBy} = await planWithLocks(request, deps);
  if (result.kind === 'refusal') {
    const what = `refused: ${result.findings.map(({code, where}) => `${code} (${where})`).join(', ')}`;
    throw new HpchaError({code: 'refused', where: request.action, what, hint: t('request the plan again')});
  }
  if (planHash(result.plan) !== request.planHash) {
    const what = t('the cluster has changed since the plan was shown; nothing was started');
    throw new HpchaError({code: 'refused', where: request.action, what, hint: t('review the new plan')});
  }
  checkConfirmation(result.plan, new Set(deps.secrets.keys()), request);
  const [holder] = lockedBy;
  if (holder !== undefined) {
    const what = t('{who} is running an operation: {title}', {who: holder.operator, title: holder.title});
    throw new HpchaError({code: 'locked', where: holder.hosts.join(', '), what, hint: t('wait until it finishes')});
  }
  // No first administrator password is needed: a signed-in user proves that the account exists.
  const {runId} = await startRun({
    loaded: {config: deps.config, secrets: deps.secrets},
    answers: new Map(),
    request: {action: request.action, input: request.input, overrides: []},
    plan: result.plan,
    ...(request.reason === undefined ? {} : {reason: request.reason}),
    actor: actorOf(claims, deps),
    peers: {key: deps.peerKey, token: new Secret(request.token)},
    env: deps.env,
  });
  return runId;
}

type Planned = {
  readonly result: PlanResult;
  readonly lockedBy: Extract<PlanResponse, {kind: 'plan' | 'needs-evidence'}>['lockedBy'];
};

function openPeerTransport({config, secrets, peerKey}: ActDeps, token: string): Transport {
  return openTransport(config, {secrets, peers: {key: peerKey, token: new Secret(token)}});
}

async function planWithLocks(
  {token, action, input}: RequestOf<'plan'> | RequestOf<'run'>,
  deps: ActDeps,
): Promise<Planned> {
  const {config, env} = deps;
  const transport = openPeerTransport(deps, token);
  const signal = AbortSignal.timeout(planMs);
  const inspectors = config.nodes.controllers.map(({hostname}) => transport.connection(hostname).inspector);
  try {
    // The peer helpers take longer to start than the evidence timeouts allow, so they are started first.
    await Promise.allSettled(inspectors.map((each) => each.inspect(['true'], {timeoutMs: 15_000}, signal)));
    const [requested, locks] = await Promise.all([
      probeAndPlanWithSnapshot({action, input, overrides: []}, {config, transport, state: stateDirectory(env)}, signal),
      readLocks(inspectors, signal),
    ]);
    const lockedBy = lockHolders(locks).map(({lock, hosts}) => ({
      hosts,
      operator: lock.record?.operator ?? 'unknown operator',
      title: lock.record?.title ?? 'unknown operation',
    }));
    return {result: requested.answer, lockedBy};
  } finally {
    await transport.close();
  }
}

async function report({token, from, to, language}: RequestOf<'report'>, deps: ActDeps): Promise<ReportDocument> {
  // A helper starts for each request, and pages poll the other requests.
  const {readReport} = await import('../../../engine/report/read-report.ts');
  const {documentOf} = await import('../../../engine/report/document.ts');
  const {config, env} = deps;
  const transport = openPeerTransport(deps, token);
  const limit = new AbortController();
  const what = t('the portal waits {seconds} s at most; choose a shorter period, or run hpcha-tui report', {
    seconds: reportTimeoutMs / 1000,
  });
  const timer = setTimeout(
    () => limit.abort(new HpchaError({code: 'timeout', where: 'report', what})),
    reportTimeoutMs,
  );
  try {
    const source = {config, transport, maySudo: true, state: stateDirectory(env)};
    return documentOf(await readReport(source, {from, to}, limit.signal), language);
  } finally {
    clearTimeout(timer);
    await transport.close();
  }
}

async function show(runId: string, {env}: ActDeps): Promise<object> {
  const state = stateDirectory(env);
  let meta = await findRun(state, runId);
  let now = await runState(meta);
  if (now === 'gone') {
    // The run may have finished between the two reads. Its Runner is lost only if the record still has no result.
    meta = await findRun(state, meta.runId);
    now = await runState(meta);
  }
  let progress: RunProgress = noProgress;
  // With an aborted signal, this yields the existing events without waiting for more.
  for await (const followed of followJournal(state, meta.runId, systemClock, AbortSignal.abort())) {
    if (followed.kind === 'event') progress = foldRunEvent(progress, followed.event);
  }
  return {...runJson(meta.runId, progress, now === 'gone'), state: now, meta};
}

async function cancel(runId: string, claims: Claims, deps: ActDeps): Promise<void> {
  const state = stateDirectory(deps.env);
  const meta = await findRun(state, runId);
  if ((await runState(meta)) !== 'running') {
    throw new HpchaError({code: 'refused', where: 'runs', what: t('run {run} is no longer running', {run: runId})});
  }
  await requestCancel(state, runId, actorText(actorOf(claims, deps)));
}

/** Identifies the portal user and the controller that received the request. */
function actorOf({name}: Claims, {node}: ActDeps): Actor {
  return {user: name, console: `web.${node}`};
}

const requestTimeoutMs = 5_000;
/** Holds the run logs of operations started from the portal. Only root can read it. */
const stateHome = '/var/lib/hpcha/web';

/** Resolves to 0 once it has responded, even with a refusal. */
export async function runActHelper(): Promise<number> {
  const stream = stdioStream();
  const response = await serveRequest(stream).catch((thrown: unknown): ActResponse => {
    const {code, where, what, hint} = toHpchaError(thrown, 'act');
    return {kind: 'error', error: {code, where, what, ...(hint === undefined ? {} : {hint})}};
  });
  writeLine(stream, response);
  const {promise, resolve} = Promise.withResolvers<void>();
  stream.once('close', resolve);
  stream.end(resolve);
  await promise;
  stream.destroy();
  return 0;
}

async function serveRequest(stream: Duplex): Promise<ActResponse> {
  const request = await readRequest(stream);
  const config = await publicConfig();
  const {hostname: node} = localController(config);
  const env = {...process.env, HOME: '/root', XDG_STATE_HOME: stateHome};
  return handleActRequest(request, {
    config,
    node,
    secrets: await knownSecrets(),
    peerKey: await readPeerKey(),
    env,
    verify: verifyOperator,
  });
}

function readRequest(stream: Duplex): Promise<ActRequest> {
  const lines = new JsonLines(maxActRequestBytes);
  const {promise, resolve, reject} = Promise.withResolvers<ActRequest>();
  const wrong = (what: Text): void => reject(new HpchaError({code: 'parse', where: 'act', what}));
  const timer = setTimeout(() => wrong('no request received'), requestTimeoutMs);
  stream.on('data', (chunk: Buffer) => {
    try {
      const [value] = lines.read(chunk);
      if (value === undefined) return;
      const read = actRequestSchema.safeParse(value);
      if (read.success) resolve(read.data);
      else wrong(`invalid request: ${read.error.issues[0]?.message ?? ''}`);
    } catch (thrown) {
      reject(toHpchaError(thrown, 'act'));
    }
  });
  stream.on('error', (error) => reject(toHpchaError(error, 'act')));
  stream.once('end', () => wrong('no request received'));
  return promise.finally(() => clearTimeout(timer));
}

/** Returns the secrets stored on the controllers, which exclude most passwords of the configuration file. */
async function knownSecrets(): Promise<SecretValues> {
  const redis = await readRedisSecret();
  return redis === undefined ? new Map() : new Map([['redis.password', redis]]);
}
