// `npm run bench`: the table of docs/limits.md#speed; ends with 1 where an aim is missed. With `--name LAB` of a deployed lab: `--deployed`
// leaves out the deployment, `--console` measures the console under strain instead, `--web` the web services under load.

import {mkdtempSync, rmSync} from 'node:fs';
import {cpus} from 'node:os';
import {join} from 'node:path';
import {parseArgs} from 'node:util';
import {execa} from 'execa';
import {openLab} from '../src/lab/handle.ts';
import {labFigure, startFigures, statusFigures} from './bench/command-figures.ts';
import {consoleFigures} from './bench/console-figures.ts';
import {screenFigures} from './bench/screen-figures.ts';
import {line, measure, row} from './bench/table.ts';
import {webFigures} from './bench/web-figures.ts';
import {loadKinds} from './bench/web-load/load-job.ts';

const {values: flags} = parseArgs({
  options: {
    name: {type: 'string', default: 'bench'},
    keep: {type: 'boolean', default: false},
    deployed: {type: 'boolean', default: false},
    /** Only the console's figures; needs a lab that is deployed and green. */
    console: {type: 'boolean', default: false},
    /** Only the web services under load; needs the same. */
    web: {type: 'boolean', default: false},
    scale: {type: 'boolean', default: false},
    /** The lab is built in an empty folder, as on a machine that never had one. */
    'new-machine': {type: 'boolean', default: false},
    /** How often the load is repeated. */
    rounds: {type: 'string', default: '3'},
    /** Of the web load: requests a second, each measured in turn, and sockets that listen. */
    rates: {type: 'string', default: '200'},
    sockets: {type: 'string', default: '500'},
    /** Of the web load: what is asked for, in turn; one alone tells what it costs. */
    kinds: {type: 'string', default: loadKinds.join()},
    /** Of the web load: seconds that each round takes. */
    seconds: {type: 'string', default: '60'},
    /** Of the console's figures only these: busy, stalled, logs, changes, memory. */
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

async function freshLab(): Promise<string> {
  // There may be none yet, which `lab down` says with 64.
  await execa(program, ['lab', 'down', '--wipe', '--name', flags.name], {reject: false, timeout: 120_000});
  await hpcha('lab', 'up', '--install-host-packages', '--name', flags.name, '--controllers', '3', '--compute', '1');
  return (await hpcha('lab', 'config', '--name', flags.name)).stdout.trim();
}

type PlannedStep = {
  readonly on: string;
  readonly operation: {readonly kind: string; readonly names?: readonly string[]};
};

/** The floor of a deployment: the plan's own packages, installed by apt-get alone on all hosts at once. */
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
  row({what: 'setup / apt-get install', value: setup.ms / 1000, unit: 's', floor: raw / 1000, times: 1.8});
  if (flags['new-machine'])
    row({
      what: 'a first lab / debootstrap and download',
      value: (machinesMs + setup.ms) / 1000,
      unit: 's',
      floor: machinesMs / 1000,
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
const ready = flags.deployed || flags.console || flags.web;
// It has every Node read certificates at its start, and so makes each ratio look better.
delete process.env['NODE_EXTRA_CA_CERTS'];
const ownFolder = flags['new-machine'] ? mkdtempSync('/var/tmp/hpcha-bench-') : null;
if (ownFolder !== null) process.env['HPCHA_LAB_DIR'] = join(ownFolder, 'lab');
if (!flags.console && !flags.web) line('what / its floor', 'reached', 'floor', 'ratio', 'aim');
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
else
  for (const figures of [startFigures, statusFigures, screenFigures])
    await measure(figures.name, () => figures(given.lab));
if (!flags.keep && !ready) await hpcha('lab', 'down', '--wipe', '--name', flags.name);

if (ownFolder !== null && !flags.keep) rmSync(ownFolder, {recursive: true});
