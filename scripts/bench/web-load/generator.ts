// Simulates many browsers in one process: open WebSockets, and requests at a fixed rate. It is controlled by lines on
// stdin: `go RATE` and `end`.

import {request as plainRequest} from 'node:http';
import {Agent as SecureAgent, request as secureRequest} from 'node:https';
import {monitorEventLoopDelay, performance} from 'node:perf_hooks';
import {createInterface} from 'node:readline';
import {type LoadJob, type LoadResult, type Spread, spreadOf, type Visitor} from './load-job.ts';
import {listen, type Sockets} from './sockets.ts';

const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();
const job: LoadJob = JSON.parse(await nextLine());
const secure = job.site.startsWith('https:');
/** The resolution of the timer that measures this process's own event loop delay. */
const resolutionMs = 2;
const agents = new Map<string, SecureAgent>();

async function nextLine(): Promise<string> {
  const {value, done} = await lines.next();
  if (done === true) throw new Error('the bench went away');
  return value;
}

function printJson(value: object): void {
  process.stdout.write(`${JSON.stringify(value)}\n`);
}

function agentOf({from}: Visitor): SecureAgent {
  const known = agents.get(from);
  if (known !== undefined) return known;
  const made = new SecureAgent({keepAlive: true, maxSockets: 6});
  agents.set(from, made);
  return made;
}

/** Resolves to the HTTP status, or 0 if there was no response. */
function get(visitor: Visitor, path: string): Promise<number> {
  return new Promise((resolve) => {
    const headers = {cookie: `__Host-hpcha_access=${visitor.token}`};
    const common = {headers, signal: AbortSignal.timeout(20_000)};
    const tls = {agent: agentOf(visitor), localAddress: visitor.from, rejectUnauthorized: false};
    const request = secure
      ? secureRequest(`${job.site}${path}`, {...common, ...tls})
      : plainRequest(`${job.site}${path}`, common);
    request.once('error', () => resolve(0));
    request.once('response', (answer) => {
      answer.resume();
      answer.once('error', () => resolve(0));
      answer.once('end', () => resolve(answer.statusCode ?? 0));
    });
    request.end();
  });
}

const charts = ['hpcha_host_load1', 'hpcha_host_memory_bytes', 'hpcha_service_verdict', 'hpcha_tolerance'];
const withHomes = job.visitors.filter(({home}) => home !== null);
const operators = job.visitors.filter(({operator}) => operator);
const pick = <T>(from: readonly T[], n: number): T => {
  const one = from[n % from.length];
  if (one === undefined) throw new Error('the list to pick from is empty');
  return one;
};

type PlannedRequest = {readonly kind: string; readonly visitor: Visitor; readonly path: string};

/** Cycles through the request kinds, each sent by the next user who is allowed to. */
function nth(n: number): PlannedRequest {
  const turn = Math.floor(n / job.kinds.length);
  const anybody = pick(job.visitors, turn * 7);
  switch (pick(job.kinds, n)) {
    case 'me':
      return {kind: 'me', visitor: anybody, path: '/api/auth/me'};
    case 'jobs':
      return {kind: 'jobs', visitor: pick(withHomes, turn), path: '/api/jobs?limit=50'};
    case 'files': {
      const visitor = pick(withHomes, turn + 5);
      return {kind: 'files', visitor, path: `/api/files/list?path=${encodeURIComponent(visitor.home ?? '/')}`};
    }
    case 'readings':
      return turn % 2 === 0
        ? {kind: 'metrics', visitor: pick(operators, turn), path: '/api/monitoring/metrics'}
        : {kind: 'status', visitor: anybody, path: '/api/monitoring/status'};
    case 'history': {
      const now = Math.floor(Date.now() / 1000);
      const metric = pick(charts, turn);
      return {
        kind: 'history',
        visitor: anybody,
        path: `/api/monitoring/history?metric=${metric}&from=${now - 3600}&to=${now}`,
      };
    }
  }
}

type Timed = {readonly kind: string; readonly ms: number; readonly status: number};

/** Sends requests on schedule without waiting for earlier responses. Latency counts from the scheduled time. */
async function requestAtRate(perSecond: number, seconds: number): Promise<readonly Timed[]> {
  const began = performance.now();
  const pending: Promise<Timed>[] = [];
  for (let n = 0; n < perSecond * seconds; ) {
    const due = began + (n * 1000) / perSecond;
    if (performance.now() < due) {
      await new Promise((resolve) => setTimeout(resolve, Math.max(1, due - performance.now())));
      continue;
    }
    const {kind, visitor, path} = nth(n);
    pending.push(get(visitor, path).then((status) => ({kind, status, ms: performance.now() - due})));
    n += 1;
  }
  return Promise.all(pending);
}

/** Opens every user's connection and starts every helper before the measurement. These responses are not counted. */
async function warmUp(): Promise<void> {
  for (const [n, visitor] of job.visitors.entries()) {
    const request = get(visitor, '/api/auth/me');
    if (n % job.rampPerSecond === job.rampPerSecond - 1) await request;
    await new Promise((resolve) => setTimeout(resolve, 1000 / job.rampPerSecond));
  }
  for (const visitor of withHomes) {
    await get(visitor, `/api/files/list?path=${encodeURIComponent(visitor.home ?? '/')}`);
    await get(visitor, '/api/jobs?limit=50');
  }
}

function resultOf(timed: readonly Timed[], sockets: Sockets, loopDelay: Spread, cpuSeconds: number): LoadResult {
  const kinds = [...new Set(timed.map(({kind}) => kind))];
  const answers: Record<string, number> = {};
  for (const {kind, status} of timed) answers[`${kind} ${status}`] = (answers[`${kind} ${status}`] ?? 0) + 1;
  const msOf = (kind: string | null): readonly number[] =>
    timed.flatMap((one) => (kind === null || one.kind === kind ? [one.ms] : []));
  return {
    requests: Object.fromEntries([['all', spreadOf(msOf(null))], ...kinds.map((kind) => [kind, spreadOf(msOf(kind))])]),
    answers,
    sockets: sockets.figures(),
    loopDelay,
    cpuSeconds,
  };
}

const sockets = await listen(job);
await warmUp();
printJson({ready: true});
for (let word = await nextLine(); word !== 'end'; word = await nextLine()) {
  const requestsPerSecond = Number(word.split(' ')[1]);
  sockets.begin();
  // A warm-up round that is not counted.
  await requestAtRate(requestsPerSecond, 5);
  sockets.begin();
  const histogram = monitorEventLoopDelay({resolution: resolutionMs});
  histogram.enable();
  const cpu = process.cpuUsage();
  const timed = await requestAtRate(requestsPerSecond, job.seconds);
  const used = process.cpuUsage(cpu);
  histogram.disable();
  // The histogram includes the interval of its own timer.
  const late = (q: number): number => Math.max(0, histogram.percentile(q) / 1e6 - resolutionMs);
  const loopDelay = {count: histogram.count, p50: late(50), p95: late(95), p99: late(99), max: late(100)};
  printJson(resultOf(timed, sockets, loopDelay, (used.user + used.system) / 1e6));
}
sockets.close();
for (const agent of agents.values()) agent.destroy();
process.stdin.destroy();
