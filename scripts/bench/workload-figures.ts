// `npm run bench -- --workload`: the memory of our services, the pages of jobs, `report` and `exec`. It fills the lab
// with jobs and with accounting rows that are not replicated, so the lab is useless afterwards.

import {existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {execa} from 'execa';
import {parseDocument} from 'yaml';
import {quote} from '../../src/base/core/quoting.ts';
import {readQueue} from '../../src/base/core/slurm/queue.ts';
import {slurmEnvironment} from '../../src/base/core/slurm/runner.ts';
import {usageArgs} from '../../src/engine/report/read-usage.ts';
import type {Lab} from '../../src/lab/handle.ts';
import {loadAccountingSql} from '../../test/long/support/accounting-rows.ts';
import {fakeRunner} from '../../test/support/slurm-runner.ts';
import {runOnHost} from '../run-on-host.ts';
import {arrayFigure} from './array-figure.ts';
import {run, sshOptions} from './command-figures.ts';
import {queueFiller} from './queue-jobs.ts';
import {buildBaseline, keyFigure} from './screen-figures.ts';
import {reference, startReference} from './slurm-figures.ts';
import {measureInterleaved, quantile, row} from './table.ts';
import {watchConsole} from './watched-console.ts';

const program = 'bin/hpcha-tui';
const controllers = ['server1', 'server2', 'server3'];

/** Loading the jobs takes many minutes. */
function on(lab: Lab, host: string, command: string, input?: string): Promise<string> {
  return runOnHost(lab, host, command, {timeoutMs: 3_600_000, ...(input !== undefined && {input})});
}

async function addressOf(lab: Lab, host: string): Promise<string> {
  return (await on(lab, host, `getent hosts ${host}`)).split(' ')[0] ?? '';
}

async function memoryFigure(lab: Lab): Promise<void> {
  const sum = `for p in /proc/[0-9]*; do case $(readlink $p/exe) in */hpcha-tui) grep ^Pss: $p/smaps_rollup;; esac; done; true`;
  const mebibytes = (text: string): number =>
    [...text.matchAll(/^Pss: +(\d+)/gm)].reduce((all, [, kib]) => all + Number(kib) / 1024, 0);
  const samples = await Promise.all(controllers.map((host) => on(lab, host, sum)));
  const idle = await execa(process.execPath, ['-p', "fs.readFileSync('/proc/self/smaps_rollup', 'utf8')"]);
  const processes = quantile(samples.map((text) => text.split('\n').length));
  row({
    what: `PSS of our ${processes} processes / one idle node`,
    value: quantile(samples.map(mebibytes)),
    unit: 'MiB',
    baseline: mebibytes(idle.stdout),
    most: 300,
  });
}

async function queueReferenceJobs(lab: Lab, jobs: number): Promise<string> {
  const host = await startReference(lab);
  const fill = await queueFiller(lab, host);
  await fill(reference, jobs);
  // Only the console's pages set this variable, so the probes still query the real slurmctld.
  const wrapper = `#!/bin/sh\n[ -z "$SLURM_BITSTR_LEN" ] || export ${reference}\nexec /usr/bin/squeue "$@"\n`;
  const conf = await on(lab, host, 'cat /var/tmp/reference/slurm.conf');
  for (const each of controllers) {
    await on(lab, each, 'mkdir -p /var/tmp/reference; cat >/var/tmp/reference/slurm.conf', `${conf}\n`);
    await on(lab, each, 'cat >/usr/local/bin/squeue; chmod 755 /usr/local/bin/squeue', wrapper);
  }
  return host;
}

async function jobsPageFigures(lab: Lab): Promise<void> {
  const address = await addressOf(lab, await queueReferenceJobs(lab, 100_000));
  await buildBaseline();
  const state = mkdtempSync(join(tmpdir(), 'hpcha-bench-'));
  const options = {columns: 80, rows: 24, env: {XDG_STATE_HOME: state, NODE_ENV: 'production'}};
  const ui = watchConsole(program, ['--config', lab.config], options);
  const list = watchConsole(process.execPath, ['dist/bench/floor.mjs'], options);
  try {
    await ui.see(/fault tolerance: \d/, 180_000);
    const ms = await measureInterleaved(5, {
      squeue: () =>
        readQueue(
          fakeRunner(async (program, args) => {
            const settings = Object.entries(slurmEnvironment()).map((setting) => setting.join('='));
            const command = [...settings, program, ...args.map((word) => quote.shellQuoted(word))].join(' ');
            return (await execa('ssh', [...sshOptions(lab.paths.dir), address, command])).stdout;
          }),
          {},
        ),
      async open() {
        ui.press('J');
        await ui.see(/of 100 000/, 180_000);
        ui.press('\x1b');
        await ui.see(/glusterfs/, 10_000);
      },
    });
    row({
      what: '100,000 jobs: open / squeue and parsing',
      value: ms('open'),
      unit: 'ms',
      baseline: ms('squeue'),
      times: 1.5,
    });
    ui.press('J');
    await ui.see(/of 100 000/, 180_000);
    await keyFigure('100,000 jobs: key, p95 / Ink list', ui, list);
    row({what: '100,000 jobs: memory of the console', value: ui.rssMiB(), unit: 'MiB'});
  } finally {
    await Promise.all([ui.close(), list.close()]);
    rmSync(state, {recursive: true});
  }
}

/** The rows are written only to the database of the active slurmdbd, which is on server2. */
async function loadAccounting(lab: Lab): Promise<void> {
  const cluster = await on(lab, 'server2', 'sacctmgr -nP show cluster format=cluster');
  if (
    Number(await on(lab, 'server2', `mariadb -N slurm_acct_db -e 'SELECT COUNT(*) FROM ${cluster}_job_table'`)) >= 1e6
  )
    return;
  await on(lab, 'server2', 'sacctmgr -i add account bench; sacctmgr -i add user daemon,bin,sys account=bench');
  const sql = loadAccountingSql({cluster, jobs: 1e6, from: Date.UTC(2025, 0) / 1000, seconds: 364 * 86_400});
  await on(lab, 'server2', 'mariadb slurm_acct_db', `SET SESSION wsrep_on = OFF; ${sql}`);
}

/** One pass takes ten minutes, so each side runs once. The report goes first, so that only sacct finds a warm cache. */
async function reportFigures(lab: Lab): Promise<void> {
  await loadAccounting(lab);
  const words = ['report', '--json', '--from', '2025-01', '--to', '2025-12', '--config', lab.config];
  const report = await execa('/usr/bin/time', ['-f', '%M', program, ...words], {reject: false});
  if (JSON.parse(report.stdout).usage?.total.jobs !== 1e6) throw new Error(report.stdout.slice(0, 1000));
  row({
    what: 'report of a million jobs: peak memory',
    value: Number(report.stderr.split('\n').at(-1)) / 1024,
    unit: 'MiB',
    most: 300,
  });
  const args = usageArgs({start: '2025-01-01', end: '2026-01-01'}, {});
  const since = performance.now();
  await on(lab, 'server1', `SLURM_TIME_FORMAT=%s sacct ${args.join(' ')} >/dev/null`);
  row({
    what: 'report of a million jobs / sacct',
    value: report.durationMs / 1000,
    unit: 's',
    baseline: (performance.now() - since) / 1000,
    times: 1.5,
  });
}

/** node001 gets 100 more addresses, and its sshd forks one process for each connection. */
async function execFigure(lab: Lab): Promise<void> {
  const net = (await addressOf(lab, 'node001')).replace(/\.\d+$/, '');
  const addresses = Array.from({length: 100}, (_, index) => `${net}.${index < 90 ? 110 + index : 120 + index}`);
  await on(
    lab,
    'node001',
    `for address in ${addresses.join(' ')}; do ip address replace $address/24 dev eth0; done
    echo 'MaxStartups 200' >/etc/ssh/sshd_config.d/bench.conf; systemctl reload ssh`,
  );
  const file = parseDocument(readFileSync(lab.config, 'utf8'));
  const nodes = addresses.map((ip_address, index) => ({
    hostname: `many${index + 1}`,
    ip_address,
    cpus: 1,
    memory: 512,
  }));
  for (const node of nodes) file.addIn(['nodes', 'compute_nodes'], file.createNode(node));
  file.setIn(['ssh', 'host_key'], 'accept-new');
  const config = join(lab.paths.dir, 'many.yaml');
  writeFileSync(config, String(file), {mode: 0o600});
  const ssh = [...sshOptions(lab.paths.dir), '-o', 'StrictHostKeyChecking=accept-new'].join(' ');
  const ms = await measureInterleaved(5, {
    clush: () => run('clush', '-S', '-b', '-w', addresses.join(), '-o', ssh, 'uname -r'),
    exec: () => execa(program, ['--config', config, 'exec', 'many[1-100]', '--yes', '--', 'uname -r']),
  });
  row({what: 'exec on 100 hosts / ClusterShell', value: ms('exec'), unit: 'ms', baseline: ms('clush'), times: 1.1});
}

export const workloadFigures: Readonly<Record<string, (lab: Lab) => Promise<void>>> = {
  memory: memoryFigure,
  exec: execFigure,
  array: arrayFigure,
  jobs: jobsPageFigures,
  report: reportFigures,
};

export async function installWorkloadTools(): Promise<void> {
  if (!existsSync('/usr/bin/clush') || !existsSync('/usr/bin/time'))
    await run('apt-get', 'install', '-y', '--no-install-recommends', 'clustershell', 'time');
}
