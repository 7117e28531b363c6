// `npm run bench -- --scale` measures time and memory by cluster size, each in its own process. It needs no lab.

import {mkdtemp, rm} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {execa} from 'execa';
import {stringify} from 'yaml';
import {exitsZero} from '../../src/actions/command-operations.ts';
import {allPhases, planSetup} from '../../src/actions/setup.ts';
import type {Plan} from '../../src/base/core/plan.ts';
import {planHash} from '../../src/base/core/plan-hash.ts';
import {readQueue} from '../../src/base/core/slurm/queue.ts';
import {systemClock} from '../../src/base/system/clock.ts';
import {reviewConfig} from '../../src/engine/config/load.ts';
import {expandNodeRange} from '../../src/engine/config/node-range.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {loadReferencedRun} from '../../src/engine/operate/named-run.ts';
import type {ExecuteDeps} from '../../src/engine/runner/execute-plan.ts';
import {executePlan} from '../../src/engine/runner/execute-plan.ts';
import {openJournal} from '../../src/engine/runner/record/journal.ts';
import {makeRunDirectory} from '../../src/engine/runner/record/run-directory.ts';
import {type ListDeps, listJobs} from '../../src/portal/jobs/query-jobs.ts';
import {bareSnapshot, configOf, planOf} from '../../test/actions/support/cluster.ts';
import {printing} from '../../test/support/slurm-runner.ts';

type Work = () => unknown;

function siteOf(nodes: number, controllers: number) {
  const compute_nodes = expandNodeRange({
    hostname: `node[00001-${String(nodes).padStart(5, '0')}]`,
    ip_address: '10.1.0.1',
    cpus: 64,
    memory: 256_000,
  });
  return {
    nodes: {
      controllers: configOf(controllers).nodes.controllers.map(({hostname, ip_address}) => ({hostname, ip_address})),
      compute_nodes,
    },
  };
}

function planner(nodes: number, controllers: number): () => Plan {
  const config = configOf(controllers, siteOf(nodes, controllers));
  const snapshot = bareSnapshot(config);
  return () => planOf(planSetup({snapshot, config, input: allPhases, overrides: []}));
}

/**
 * Runs a plan whose steps are each one check against an in-memory host. The run log is written, read back and reduced.
 */
async function run(plan: Plan): Promise<void> {
  const state = await mkdtemp(join(tmpdir(), 'hpcha-scale-'));
  const journal = openJournal(await makeRunDirectory(state, 'abcd'), systemClock, (text) => text);
  journal.emit({
    type: 'run-started',
    runId: 'abcd',
    cluster: 'test',
    actor: {user: 'bench', console: 'here'},
    planHash: planHash(plan),
    plan,
    pid: process.pid,
  });
  const look = {operation: {kind: 'exec', argv: ['true'], unless: exitsZero(['true'])}, after: []} as const;
  const host = {inspector: {inspect: async () => ({exitCode: 0})}};
  const deps = {
    emit: journal.emit,
    clock: systemClock,
    connection: () => host,
    stopRequested: () => null,
    lock: {untilConfirmed: async () => undefined, isTaken: async () => false},
  };
  await executePlan(
    {...plan, steps: plan.steps.map((step) => ({...step, ...look}))},
    deps as unknown as ExecuteDeps,
    new AbortController().signal,
  );
  journal.close();
  const {run: read} = await loadReferencedRun({run: 'abcd'}, state);
  await rm(state, {recursive: true});
  if (read?.counts.unchanged !== plan.steps.length) throw new Error(JSON.stringify(read?.counts));
}

/** Each entry does its setup and returns the function to measure. */
const stages: Readonly<Record<string, (nodes: number, controllers: number, jobs: number) => Work>> = {
  'config check': (nodes, controllers) => {
    const text = stringify({cluster: {name: 'test'}, network: {vip: '10.0.0.100'}, ...siteOf(nodes, controllers)});
    return () => reviewConfig('', text, {});
  },
  'plan of setup': (nodes, controllers) => {
    const plan = planner(nodes, controllers);
    return () => planHash(plan());
  },
  'run with its journal': (nodes, controllers) => {
    const plan = planner(nodes, controllers)();
    return () => run(plan);
  },
  'refresh: judge': (nodes, controllers) => {
    const config = configOf(controllers, siteOf(nodes, controllers));
    const snapshot = bareSnapshot(configOf(controllers));
    return () => judge({snapshot, config, history: []});
  },
  'job list': (_nodes, _controllers, jobs) => {
    const row = (id: number) =>
      `${id}|${id}|kim|physics|normal|normal|PENDING|Priority|1|4|8G||1:00:00|0:00|${1_790_000_000 - (id >> 4)}|N/A|N/A|0|/mnt/glusterfs/kim|slurm-%j.out||(null)|run|cpu=4,mem=8G|(null)|\n`;
    const text = Array.from({length: jobs}, (_, index) => row(index + 1)).join('');
    const filter = {phase: 'waiting', user: null, partition: null, name: null, days: 1, offset: 0, limit: 50} as const;
    const active = () => readQueue(printing(text, '|'), {});
    // Pending jobs are not looked up in accounting.
    return () => listJobs(filter, {active} as unknown as ListDeps);
  },
};

const [name = '', ...numbers] = process.argv.slice(2);
const [nodes = 0, controllers = 0, jobs = 0] = numbers.map(Number);
const work = stages[name]?.(nodes, controllers, jobs);
if (work !== undefined) {
  const since = performance.now();
  await work();
  process.stdout.write(
    `${Math.round(performance.now() - since)} ms ${Math.round(process.resourceUsage().maxRSS / 1024)} MiB`,
  );
} else {
  const sizes = [
    [100, 3, 1000],
    [1000, 7, 10_000],
    [10_000, 15, 100_000],
  ];
  process.stdout.write(
    `${'nodes/controllers/jobs'.padEnd(24)}${sizes.map((size) => size.join('/').padStart(22)).join('')}\n`,
  );
  for (const stage of Object.keys(stages)) {
    process.stdout.write(stage.padEnd(24));
    for (const size of sizes)
      process.stdout.write(
        (await execa(process.execPath, [import.meta.filename, stage, ...size.map(String)])).stdout.padStart(22),
      );
    process.stdout.write('\n');
  }
}
