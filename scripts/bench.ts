// `npm run bench` measures the table in docs/development/measurements.md#speed, and exits with 1 if a target is missed.
// With `--name LAB` of a deployed lab, `--deployed` skips the deployment, `--console` measures the console under load,
// `--web` the web services under load, and `--workload` the daily work with many jobs and hosts.
// `--slurm` measures sbatch, squeue and sinfo there, with queues of up to `--jobs`.
// `--user-checks` measures the CPU time of the user checks on each controller there.
// `--volume` compares the volume there with GlusterFS's default options and with a local disk.
// `--failover` deploys a lab of its own, and measures the downtime of each service after a power failure.
// `--changes` does the same for `node add`, a new user and a new limit. With `--deployed`, it edits that lab instead.

import {mkdtempSync, rmSync} from 'node:fs';
import {cpus} from 'node:os';
import {join} from 'node:path';
import {parseArgs} from 'node:util';
import {execa} from 'execa';
import {openLab} from '../src/lab/handle.ts';
import {changeFigures, nodeAddFigure} from './bench/change-figures.ts';
import {coldStatusFigures, keptStatusFigures, labFigure, startFigures} from './bench/command-figures.ts';
import {consoleFigures} from './bench/console-figures.ts';
import {screenFigures} from './bench/screen-figures.ts';
import {slurmFigures} from './bench/slurm-figures.ts';
import {line, measure, row} from './bench/table.ts';
import {userCheckFigures} from './bench/user-check-figures.ts';
import {volumeFigures} from './bench/volume-figures.ts';
import {webFigures} from './bench/web-figures.ts';
import {loadKinds} from './bench/web-load/load-job.ts';
import {installWorkloadTools, workloadFigures} from './bench/workload-figures.ts';
import {takeLabLock} from './test/lab-lock.ts';
import {vitest} from './test/vitest.ts';

const {values: flags} = parseArgs({
  options: {
    name: {type: 'string', default: 'bench'},
    keep: {type: 'boolean', default: false},
    deployed: {type: 'boolean', default: false},
    /** Measures only the console. It needs a deployed, healthy lab. */
    console: {type: 'boolean', default: false},
    /** Measures only the web services under load. It needs a deployed, healthy lab. */
    web: {type: 'boolean', default: false},
    /** Measures only the services' memory, the jobs page, `report` and `exec`. It ruins the deployed lab. */
    workload: {type: 'boolean', default: false},
    slurm: {type: 'boolean', default: false},
    'user-checks': {type: 'boolean', default: false},
    volume: {type: 'boolean', default: false},
    jobs: {type: 'string', default: '10000'},
    failover: {type: 'boolean', default: false},
    changes: {type: 'boolean', default: false},
    scale: {type: 'boolean', default: false},
    /** Builds the lab in an empty directory, as on a host that never had one. */
    'new-machine': {type: 'boolean', default: false},
    /** How often the load is repeated. */
    rounds: {type: 'string', default: '3'},
    /** For `--web`: the request rates per second to measure in turn, and the number of WebSockets. */
    rates: {type: 'string', default: '200'},
    sockets: {type: 'string', default: '500'},
    /** For `--web`: the kinds of request to alternate. Give a single kind to measure its cost. */
    kinds: {type: 'string', default: loadKinds.join()},
    /** For `--web`: the duration of each round in seconds. */
    seconds: {type: 'string', default: '60'},
    /**
     * For `--console`: measure only these of busy, stalled, logs, changes and memory. For `--workload`: only these of
     * memory, exec, jobs and report. With `--deployed`: only these of start, status, kept and screen.
     */
    only: {type: 'string', multiple: true, default: []},
  },
});
const program = 'bin/hpcha-tui';

async function hpcha(
  ...argv: string[]
): Promise<{readonly stdout: string; readonly ms: number; readonly exitCode: number}> {
  const started = performance.now();
  const result = await execa(program, argv, {reject: false, stdin: 'ignore', env: {CI: ''}, timeout: 1_800_000});
  const ms = performance.now() - started;
  if (result.exitCode === undefined || result.exitCode > 3)
    throw new Error(`${argv.join(' ')}: ${result.exitCode}\n${result.stdout}\n${result.stderr}`);
  return {stdout: result.stdout, ms, exitCode: result.exitCode};
}

function figure(name: string, value: number, unit: string, note = ''): void {
  process.stdout.write(
    `${name.padEnd(52)} ${value.toFixed(unit === 'ratio' ? 2 : 0).padStart(8)} ${unit}${note === '' ? '' : `   ${note}`}\n`,
  );
}

async function freshLab(computeNodes = 1): Promise<string> {
  // If there is no lab yet, `lab down` exits with 64.
  await execa(program, ['lab', 'down', '--wipe', '--name', flags.name], {reject: false, timeout: 120_000});
  const shape = ['--controllers', '3', '--compute', String(computeNodes)];
  await hpcha('lab', 'up', '--install-host-packages', '--name', flags.name, ...shape);
  return (await hpcha('lab', 'config', '--name', flags.name)).stdout.trim();
}

type PlannedStep = {
  readonly on: string;
  readonly operation: {readonly kind: string; readonly names?: readonly string[]};
};

/** The baseline of a deployment: installing the plan's packages with plain apt-get on all hosts concurrently. */
async function rawInstall(config: string): Promise<number> {
  const plan: {readonly steps: readonly PlannedStep[]} = JSON.parse(
    (await hpcha('setup', '--dry-run', '--json', '--config', config)).stdout,
  );
  const wanted = new Map<string, Set<string>>();
  for (const step of plan.steps) {
    if (step.operation.kind !== 'package') continue;
    const names = wanted.get(step.on) ?? new Set<string>();
    for (const name of step.operation.names ?? []) names.add(name);
    wanted.set(step.on, names);
  }
  const lab = await openLab(flags.name);
  const started = performance.now();
  await Promise.all(
    [...wanted].map(async ([host, names]) => {
      const command = `apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends ${[...names].join(' ')}`;
      const result = await lab.ssh(host, command, {timeoutMs: 900_000});
      if (result.exitCode !== 0) throw new Error(`${host}: apt-get: ${result.stderr}`);
    }),
  );
  return performance.now() - started;
}

async function deployment(): Promise<void> {
  const since = performance.now();
  const first = await freshLab();
  const machinesMs = performance.now() - since;
  const raw = await rawInstall(first);
  const setup = await hpcha('setup', '--yes', '--config', await freshLab());
  if (setup.exitCode !== 0) throw new Error(setup.stdout);
  row({what: 'setup / apt-get install', value: setup.ms / 1000, unit: 's', baseline: raw / 1000, times: 1.6});
  if (flags['new-machine'])
    row({
      what: 'a first lab / debootstrap and download',
      value: (machinesMs + setup.ms) / 1000,
      unit: 's',
      baseline: machinesMs / 1000,
      most: 300,
    });
}

process.stdout.write(
  `${new Date().toISOString()}  ${cpus().length} cores, ${cpus()[0]?.model ?? 'unknown'}, node ${process.version}\n`,
);
if (flags.scale) {
  await import('./bench/scale.ts');
  process.exit(0);
}
if (flags.changes) {
  line('measurement / baseline', 'result', 'baseline', 'ratio', 'target');
  if (!flags.deployed) await freshLab(3);
  const lab = await openLab(flags.name);
  if (!flags.deployed) await measure('node add', () => nodeAddFigure(lab));
  await measure('changes', () => changeFigures(lab));
  if (!flags.deployed && !flags.keep) await hpcha('lab', 'down', '--wipe', '--name', flags.name);
  process.exit();
}
if (flags.failover) {
  if (!(await takeLabLock())) throw new Error('A run of the lab tests is in progress. Wait until it has finished.');
  process.exit((await vitest('timing', [])).failed === 0 ? 0 : 1);
}
const ready = (['deployed', 'console', 'web', 'workload', 'slurm', 'user-checks', 'volume'] as const).some(
  (name) => flags[name],
);
// This variable makes every Node process read certificates at start-up, which would flatter each ratio.
delete process.env['NODE_EXTRA_CA_CERTS'];
const temporaryLabDirectory = flags['new-machine'] ? mkdtempSync('/var/tmp/hpcha-bench-') : null;
if (temporaryLabDirectory !== null) process.env['HPCHA_LAB_DIR'] = join(temporaryLabDirectory, 'lab');
if (!flags.console && !flags.web) line('measurement / baseline', 'result', 'baseline', 'ratio', 'target');
if (!ready) {
  await deployment();
  await measure('lab', () => labFigure(flags.name));
}
const given = {lab: await openLab(flags.name), figure, node: process.execPath};
if (flags.web) {
  const rates = flags.rates.split(',').map(Number);
  const kinds = loadKinds.filter((kind) => flags.kinds.split(',').includes(kind));
  const load = {rounds: Number(flags.rounds), sockets: Number(flags.sockets), seconds: Number(flags.seconds)};
  await webFigures(given, {...load, rates, kinds});
} else if (flags.console) await consoleFigures(given, flags.only);
else if (flags.slurm) await measure('slurm', () => slurmFigures(given.lab, Number(flags.jobs)));
else if (flags['user-checks']) await measure('user checks', () => userCheckFigures(given.lab));
else if (flags.volume) await measure('volume', () => volumeFigures(given.lab, Number(flags.rounds)));
else {
  if (flags.workload) await installWorkloadTools();
  for (const [name, figures] of Object.entries(
    flags.workload
      ? workloadFigures
      : {start: startFigures, status: coldStatusFigures, kept: keptStatusFigures, screen: screenFigures},
  ))
    if (flags.only.length === 0 || flags.only.includes(name)) await measure(name, () => figures(given.lab));
}
if (!flags.keep && !ready) await hpcha('lab', 'down', '--wipe', '--name', flags.name);

if (temporaryLabDirectory !== null && !flags.keep) rmSync(temporaryLabDirectory, {recursive: true});
