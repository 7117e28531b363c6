// Measures the web services of one controller in a deployed lab, under 500 WebSockets and 200 requests per second.

import {spawn} from 'node:child_process';
import {createInterface} from 'node:readline';
import {execa} from 'execa';
import type {Lab} from '../../src/lab/handle.ts';
import {hostNamespace} from '../../src/lab/naming.ts';
import {projectRoot} from '../build/bundle.ts';
import type {Figure} from './console-figures.ts';
import type {LoadJob, LoadResult} from './web-load/load-job.ts';
import {createUsers, on, removeUsers, userNetwork} from './web-load/people.ts';
import {type ProbeCounters, readProbeCounters, type ServiceCost, watchServices} from './web-load/service-costs.ts';

type Given = {readonly lab: Lab; readonly figure: Figure; readonly node: string};

const host = 'server1';
/** The simulated users connect from the compute node's network. */
const clientHost = 'node001';
const withHomes = 24;

export type WebLoad = Pick<LoadJob, 'sockets' | 'seconds' | 'kinds'> & {
  readonly rounds: number;
  /** The request rates per second to measure in turn, to find the rate at which the target is missed. */
  readonly rates: readonly number[];
};
/** The generator shares the CPUs with three controllers, and its own delays would be counted as theirs. */
const generatorNice = '-5';

/**
 * All traffic goes through the controller's nginx and TLS. Each user has its own address in a network behind the
 * compute node, so the rate limits are active but not reached.
 */
export async function webFigures(given: Given, {rounds, sockets, rates, seconds, kinds}: WebLoad): Promise<void> {
  const {lab, figure} = given;
  const {index, machines} = await lab.state();
  const address = machines.find(({name}) => name === host)?.address ?? '';
  const routes = await addRoutes(index, machines.find(({name}) => name === clientHost)?.address ?? '');
  try {
    const people = await createUsers(lab, host, Math.max(withHomes, sockets), withHomes);
    const quiet = await whileJobsRun(lab, () =>
      measured(lab, seconds, () => new Promise((go) => setTimeout(go, seconds * 1000))),
    );
    printCosts(figure, 'no clients', quiet);
    const job: LoadJob = {
      ...{site: `https://${address}`, origin: people.origin, visitors: people.visitors, sockets},
      ...{seconds, kinds, rampPerSecond: 25},
    };
    const generator = startGenerator(given.node, index, job);
    try {
      await generator.ready();
      const turns = Array.from({length: rounds}, (_, n) =>
        rates.map((rate) => ({rate, title: `${rate} r/s, ${n + 1}`})),
      );
      for (const {rate, title} of turns.flat()) {
        const loaded = await whileJobsRun(lab, () => measured(lab, seconds, () => generator.round(rate)));
        printLoad(figure, title, loaded.value, seconds);
        printCosts(figure, title, loaded);
        figure(
          `${title}: probes per minute, with clients / without`,
          loaded.probesPerMinute / quiet.probesPerMinute,
          'ratio',
          'about 1',
        );
      }
    } finally {
      generator.end();
    }
  } finally {
    await routes.close();
    await removeUsers(lab, host, withHomes);
  }
}

type Measured<T> = {
  readonly value: T;
  readonly costs: ReadonlyMap<string, ServiceCost>;
  readonly probesPerMinute: number;
  readonly clients: number;
};

async function measured<T>(lab: Lab, seconds: number, work: () => Promise<T>): Promise<Measured<T>> {
  const before = await readProbeCounters(lab, host);
  const costs = watchServices(lab, host, seconds);
  const value = await work();
  const after: ProbeCounters = await readProbeCounters(lab, host);
  const minutes = (after.at - before.at) / 60_000;
  return {value, costs: await costs, probesPerMinute: (after.probes - before.probes) / minutes, clients: after.clients};
}

/**
 * Submits a job every two seconds to produce events, with and without clients. It uses one SSH session, because a login
 * every two seconds would add its own load.
 */
async function whileJobsRun<T>(lab: Lab, work: () => Promise<T>): Promise<T> {
  const mark = '/run/hpcha-bench-jobs';
  const one = 'sbatch -Q -o /dev/null --wrap "sleep 1" || sleep 2; sleep 2';
  // Submit from a controller other than the measured one, if there is one.
  const {machines} = await lab.state();
  const from = machines.find(({name}) => name !== host && name !== clientHost)?.name ?? host;
  await on(lab, from, `touch ${mark}`);
  const submitting = on(lab, from, `for n in $(seq 100); do [ -e ${mark} ] || break; ${one}; done`);
  // It is awaited at the end. Until then its rejection must not count as unhandled.
  submitting.catch(() => undefined);
  try {
    return await work();
  } finally {
    await on(lab, from, `rm -f ${mark}`);
    await submitting;
  }
}

async function addRoutes(index: number, gateway: string): Promise<{readonly close: () => Promise<void>}> {
  const here = hostNamespace(index, clientHost);
  const there = hostNamespace(index, host);
  // A local route makes every address of that network usable as a source address without configuring it.
  await execa('ip', ['-n', here, 'route', 'replace', 'local', userNetwork, 'dev', 'lo']);
  await execa('ip', ['-n', there, 'route', 'replace', userNetwork, 'via', gateway]);
  return {
    close: async () => {
      await execa('ip', ['-n', there, 'route', 'del', userNetwork], {reject: false});
      await execa('ip', ['-n', here, 'route', 'del', 'local', userNetwork, 'dev', 'lo'], {reject: false});
    },
  };
}

function startGenerator(node: string, index: number, job: LoadJob) {
  const program = `${projectRoot}/scripts/bench/web-load/generator.ts`;
  const argv = ['netns', 'exec', hostNamespace(index, clientHost), 'nice', '-n', generatorNice, node, program];
  const child = spawn('ip', argv, {stdio: ['pipe', 'pipe', 'inherit']});
  const lines = createInterface({input: child.stdout})[Symbol.asyncIterator]();
  const next = async (): Promise<string> => {
    const {value, done} = await lines.next();
    if (done === true) throw new Error('the generator has ended');
    return value;
  };
  child.stdin.write(`${JSON.stringify(job)}\n`);
  return {
    ready: async (): Promise<void> => void (await next()),
    round: async (requestsPerSecond: number): Promise<LoadResult> => {
      child.stdin.write(`go ${requestsPerSecond}\n`);
      return JSON.parse(await next());
    },
    end: () => void child.stdin.end('end\n'),
  };
}

function printLoad(
  figure: Figure,
  title: string,
  {requests, answers, sockets, loopDelay, cpuSeconds}: LoadResult,
  seconds: number,
): void {
  for (const [kind, spread] of Object.entries(requests)) {
    const others = `p50 ${spread.p50.toFixed(1)}, p95 ${spread.p95.toFixed(1)}, most ${spread.max.toFixed(0)}, of ${spread.count}`;
    figure(`${title}: requests, ${kind}, p99`, spread.p99, 'ms', `${kind === 'all' ? 'at most 100; ' : ''}${others}`);
  }
  figure(
    `${title}: responses other than 200`,
    sumOf(answers, (name) => !name.endsWith(' 200')),
    '',
    JSON.stringify(answers),
  );
  figure(
    `${title}: sockets open`,
    sockets.open,
    '',
    `closed ${sockets.closed}; joined within ${sockets.joined.p99.toFixed(0)} ms (p99)`,
  );
  figure(
    `${title}: from a judgement to its delta at a client, p99`,
    sockets.deltas.p99,
    'ms',
    `p50 ${sockets.deltas.p50.toFixed(0)}, of ${sockets.deltas.count}`,
  );
  figure(`${title}: events at all clients`, sockets.events, '', `${(sockets.bytes / 2 ** 20).toFixed(1)} MiB in all`);
  figure(
    `${title}: the generator's own delay, p99`,
    loopDelay.p99,
    'ms',
    `most ${loopDelay.max.toFixed(0)}; ${((cpuSeconds / seconds) * 100).toFixed(0)} % of a core`,
  );
}

function sumOf(answers: Readonly<Record<string, number>>, counts: (name: string) => boolean): number {
  return Object.entries(answers).reduce((sum, [name, count]) => sum + (counts(name) ? count : 0), 0);
}

function printCosts(figure: Figure, title: string, {costs, probesPerMinute, clients}: Measured<unknown>): void {
  for (const [name, cost] of costs) {
    const others = `group ${cost.group.toFixed(0)}, own ${cost.own.toFixed(0)}, ${cost.cpu.toFixed(1)} % of a core`;
    figure(`${title}: ${name}, resident`, cost.resident, 'MiB', `at most 300; ${others}`);
  }
  figure(`${title}: probes per minute on ${host}`, probesPerMinute, '', `${clients} clients`);
}
