// `hpcha-tui helper act`: systemd hands it one connection with one question of a web service; it answers and ends, its Runner goes on.

import type {Duplex} from 'node:stream';
import type {ClusterConfig} from '../../../config/schema.ts';
import {HpchaError, toHpchaError} from '../../../core/error.ts';
import type {Text} from '../../../core/message.ts';
import {type PlanResult, planHash} from '../../../core/plan.ts';
import {type Actor, foldRunEvent, noProgress, type RunProgress, runJson} from '../../../core/run-event.ts';
import {Secret, type SecretValues} from '../../../core/secret.ts';
import {askWithEvidence} from '../../../operate/plan-action.ts';
import {startRun} from '../../../operate/start-run.ts';
import {systemClock} from '../../../runner/clock.ts';
import {holders, seeLocks} from '../../../runner/lock/see-locks.ts';
import {followJournal} from '../../../runner/record/journal.ts';
import {findRun, listMetas, requestCancel, runState, stateDirectory} from '../../../runner/record/run-directory.ts';
import {actorText} from '../../../runner/run-request.ts';
import {t} from '../../../text/phrases.ts';
import {openTransport} from '../../../transport/open-transport.ts';
import {type Claims, verifyOperator} from '../../session/verify-token.ts';
import {JsonLines, stdioStream, writeLine} from '../json-lines.ts';
import {localController, publicConfig, readPeerKey, readRedisSecret} from '../this-controller.ts';
import {
  type ActAnswer,
  type ActQuestion,
  actQuestionSchema,
  longestActQuestion,
  type PlanAnswer,
} from './act-protocol.ts';
import {checkConfirmation, confirmationOf, whyNotFromWeb} from './web-confirmation.ts';

// Plans and starts what a web user asks for, as the terminal does: fresh evidence, the ordinary planners, the ordinary Runner.

export type ActDeps = {
  readonly config: ClusterConfig;
  /** This controller. */
  readonly node: string;
  /** Those that lie on the controllers; a plan that wants others is refused. */
  readonly secrets: SecretValues;
  readonly peerKey: Secret;
  /** Where the runs of this controller's web users are kept: XDG_STATE_HOME and HOME. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Rejects unless the token is that of an operator or admin, now. */
  readonly verify: (token: string) => Promise<Claims>;
};

type Asked<Kind extends ActQuestion['ask']> = Extract<ActQuestion, {ask: Kind}>;

const planMs = 60_000;

/** Rejects with HpchaError: `auth`, `refused`, `usage`, `locked`, `missing`. */
export async function answerAct(question: ActQuestion, deps: ActDeps): Promise<ActAnswer> {
  const claims = await deps.verify(question.token);
  switch (question.ask) {
    case 'plan':
      return {kind: 'planned', answer: await plan(question, deps)};
    case 'run':
      return {kind: 'started', runId: await run(question, claims, deps)};
    case 'runs': {
      const metas = await listMetas(stateDirectory(deps.env));
      const runs = await Promise.all(metas.map(async (meta) => ({...meta, state: await runState(meta)})));
      return {kind: 'runs', runs};
    }
    case 'show':
      return {kind: 'shown', run: await show(question.runId, deps)};
    case 'cancel':
      await cancel(question.runId, claims, deps);
      return {kind: 'cancelling', runId: question.runId};
  }
}

async function plan(question: Asked<'plan'>, deps: ActDeps): Promise<PlanAnswer> {
  const {result, lockedBy} = await ask(question, deps);
  if (result.kind === 'refusal') return result;
  const names = new Set(deps.secrets.keys());
  return {
    kind: result.kind,
    plan: result.plan,
    planHash: planHash(result.plan),
    confirmation: confirmationOf(result.plan, names),
    why: whyNotFromWeb(result.plan, names) ?? (result.kind === 'needs-evidence' ? result.why : null),
    lockedBy,
  };
}

/** The plan is made anew here; only if it is the one that was shown, and confirmed as it has to be, a Runner gets it. */
async function run(question: Asked<'run'>, claims: Claims, deps: ActDeps): Promise<string> {
  const {result, lockedBy} = await ask(question, deps);
  if (result.kind === 'refusal') {
    const what = `it is refused: ${result.findings.map(({code, where}) => `${code} (${where})`).join(', ')}`;
    throw new HpchaError({code: 'refused', where: question.action, what, hint: t('ask for the plan again')});
  }
  if (planHash(result.plan) !== question.planHash) {
    const what = 'the cluster has changed since the plan was shown; nothing was begun';
    throw new HpchaError({code: 'refused', where: question.action, what, hint: t('look at the new plan')});
  }
  checkConfirmation(result.plan, new Set(deps.secrets.keys()), question);
  const [holder] = lockedBy;
  if (holder !== undefined) {
    const what = t('{who} is at work: {title}', {who: holder.operator, title: holder.title});
    throw new HpchaError({code: 'locked', where: holder.hosts.join(', '), what, hint: t('wait until it has ended')});
  }
  // Whoever is signed in has no use for a first administrator's password: that account is there.
  const {runId} = await startRun({
    loaded: {config: deps.config, secrets: deps.secrets},
    answers: new Map(),
    request: {action: question.action, input: question.input, overrides: []},
    plan: result.plan,
    ...(question.reason === undefined ? {} : {reason: question.reason}),
    actor: actorOf(claims, deps),
    peers: {key: deps.peerKey, token: new Secret(question.token)},
    env: deps.env,
  });
  return runId;
}

type Answered = {
  readonly result: PlanResult;
  readonly lockedBy: Extract<PlanAnswer, {kind: 'plan' | 'needs-evidence'}>['lockedBy'];
};

async function ask({token, action, input}: Asked<'plan'> | Asked<'run'>, deps: ActDeps): Promise<Answered> {
  const {config, secrets, peerKey, env} = deps;
  const transport = openTransport(config, {secrets, peers: {key: peerKey, token: new Secret(token)}});
  const signal = AbortSignal.timeout(planMs);
  const inspectors = config.nodes.controllers.map(({hostname}) => transport.connection(hostname).inspector);
  try {
    // Helpers of the others take a moment to start; evidence is collected against shorter limits than that.
    await Promise.allSettled(inspectors.map((each) => each.inspect(['true'], {timeoutMs: 15_000}, signal)));
    const [asked, locks] = await Promise.all([
      askWithEvidence({action, input, overrides: []}, {config, transport, state: stateDirectory(env)}, signal),
      seeLocks(inspectors, signal),
    ]);
    const lockedBy = holders(locks).map(({lock, hosts}) => ({
      hosts,
      operator: lock.record?.operator ?? 'somebody',
      title: lock.record?.title ?? 'an operation that does not say what it is',
    }));
    return {result: asked.answer, lockedBy};
  } finally {
    await transport.close();
  }
}

async function show(runId: string, {env}: ActDeps): Promise<object> {
  const state = stateDirectory(env);
  let meta = await findRun(state, runId);
  let now = await runState(meta);
  if (now === 'gone') {
    // It may have ended between the two looks: its record then says how, and only else is its Runner gone.
    meta = await findRun(state, meta.runId);
    now = await runState(meta);
  }
  let progress: RunProgress = noProgress;
  // Aborted from the start: it yields what is there and does not wait for more.
  for await (const followed of followJournal(state, meta.runId, systemClock, AbortSignal.abort())) {
    if (followed.kind === 'event') progress = foldRunEvent(progress, followed.event);
  }
  return {...runJson(meta.runId, progress, now === 'gone'), state: now, meta};
}

async function cancel(runId: string, claims: Claims, deps: ActDeps): Promise<void> {
  const state = stateDirectory(deps.env);
  const meta = await findRun(state, runId);
  if ((await runState(meta)) !== 'running') {
    throw new HpchaError({code: 'refused', where: 'runs', what: t('run {run} does not run any more', {run: runId})});
  }
  await requestCancel(state, runId, actorText(actorOf(claims, deps)));
}

/** The web user's name; the place says that it came from the web and over which controller. */
function actorOf({name}: Claims, {node}: ActDeps): Actor {
  return {user: name, console: `web.${node}`};
}

const questionMs = 5_000;
/** Journals of what web users started here; root's alone. */
const stateHome = '/var/lib/hpcha/web';

/** Resolves to 0 when it has answered, also where the answer is no. */
export async function runActHelper(): Promise<number> {
  const stream = stdioStream();
  const answer = await answered(stream).catch((thrown: unknown): ActAnswer => {
    const {code, where, what, hint} = toHpchaError(thrown, 'act');
    return {kind: 'error', error: {code, where, what, ...(hint === undefined ? {} : {hint})}};
  });
  writeLine(stream, answer);
  const {promise, resolve} = Promise.withResolvers<void>();
  stream.once('close', resolve);
  stream.end(resolve);
  await promise;
  stream.destroy();
  return 0;
}

async function answered(stream: Duplex): Promise<ActAnswer> {
  const question = await readQuestion(stream);
  const config = await publicConfig();
  const {hostname: node} = localController(config);
  const env = {...process.env, HOME: '/root', XDG_STATE_HOME: stateHome};
  return answerAct(question, {
    config,
    node,
    secrets: await knownSecrets(),
    peerKey: await readPeerKey(),
    env,
    verify: verifyOperator,
  });
}

function readQuestion(stream: Duplex): Promise<ActQuestion> {
  const lines = new JsonLines(longestActQuestion);
  const {promise, resolve, reject} = Promise.withResolvers<ActQuestion>();
  const wrong = (what: Text): void => reject(new HpchaError({code: 'parse', where: 'act', what}));
  const timer = setTimeout(() => wrong('nothing was asked'), questionMs);
  stream.on('data', (chunk: Buffer) => {
    try {
      const [value] = lines.read(chunk);
      if (value === undefined) return;
      const read = actQuestionSchema.safeParse(value);
      if (read.success) resolve(read.data);
      else wrong(`this is no question: ${read.error.issues[0]?.message ?? ''}`);
    } catch (thrown) {
      reject(toHpchaError(thrown, 'act'));
    }
  });
  stream.on('error', (error) => reject(toHpchaError(error, 'act')));
  stream.once('end', () => wrong('nothing was asked'));
  return promise.finally(() => clearTimeout(timer));
}

/** What lies on the controllers anyway; the passwords of the configuration file do not. */
async function knownSecrets(): Promise<SecretValues> {
  const redis = await readRedisSecret();
  return redis === undefined ? new Map() : new Map([['redis.password', redis]]);
}
