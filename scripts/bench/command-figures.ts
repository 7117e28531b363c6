// Measures start-up and `status` against their baselines and against the usual alternatives.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {setTimeout as pause} from 'node:timers/promises';
import {execa} from 'execa';
import {quote} from '../../src/base/core/quoting.ts';
import type {ReadCommand} from '../../src/base/core/read-command.ts';
import {loadConfig} from '../../src/engine/config/load.ts';
import {collect} from '../../src/engine/monitor/collect.ts';
import type {HostReader} from '../../src/engine/transport/host.ts';
import {openTransport} from '../../src/engine/transport/open-transport.ts';
import type {Lab} from '../../src/lab/handle.ts';
import {statusProbes} from '../../src/probes/services.ts';
import {Recorder} from '../../test/support/transcript.ts';
import {withoutSymbols} from '../build/without-symbols.ts';
import {measureInterleaved, row} from './table.ts';

const [program, packaged] = ['bin/hpcha-tui', 'dist/package/hpcha-tui'];

/** Avoids execa, whose overhead would flatter every ratio. Exit codes up to 3 are verdicts, not failures. */
export async function run(file: string, ...words: string[]): Promise<void> {
  const [code] = await once(spawn(file, words, {stdio: 'ignore', timeout: 300_000}), 'exit');
  if (code === null || code > (file === program ? 3 : 0))
    throw new Error(`${file} ${words.join(' ').slice(0, 200)}: ${code}`);
}

export async function startFigures({config}: Lab): Promise<void> {
  const ms = await measureInterleaved(11, {
    node: () => run(process.execPath, '-e', '0'),
    version: () => run(program, 'version'),
    help: () => run(program, '--help'),
    check: () => run(program, 'config', 'check', '--config', config),
    packaged: () => run(packaged, 'config', 'check', '--config', config),
  });
  row({what: 'version / node -e 0', value: ms('version'), unit: 'ms', baseline: ms('node'), times: 2});
  row({what: '--help / node -e 0', value: ms('help'), unit: 'ms', baseline: ms('node'), times: 2});
  row({what: 'config check / version', value: ms('check'), unit: 'ms', baseline: ms('version')});
  row({what: 'the same, packaged / checkout', value: ms('packaged'), unit: 'ms', baseline: ms('check'), times: 1});
  row({
    what: 'packaged program / stripped node',
    value: statSync(packaged).size / 2 ** 20,
    unit: 'MiB',
    baseline: withoutSymbols(readFileSync(process.execPath)).length / 2 ** 20,
  });
}

/** Returns, for each controller's address, a shell script with all commands that one status check runs there. */
async function sameReads(file: string): Promise<readonly (readonly [string, string])[]> {
  const {config, secrets} = await loadConfig(file, {});
  const transport = openTransport(config, {secrets});
  const recorder = new Recorder(transport);
  const sentCommands: (readonly [string, ReadCommand])[] = [];
  const connection = (host: string) => {
    const hostConnection = recorder.transport.connection(host);
    const note = (command: ReadCommand): ReadCommand => {
      sentCommands.push([host, command]);
      return command;
    };
    const reader: HostReader = {
      ...hostConnection.reader,
      read: (command, signal) => hostConnection.reader.read(note(command), signal),
      readAll: (all, signal) => hostConnection.reader.readAll(all.map(note), signal),
    };
    return {...hostConnection, reader};
  };
  await collect(statusProbes, {config, transport: {connection}, now: Date.now}, AbortSignal.timeout(60_000)).finally(
    () => transport.close(),
  );
  const quoted = (words: readonly string[]) => words.map((word) => quote.shellQuoted(word)).join(' ');
  return config.nodes.controllers.map(({hostname, ip_address}) => {
    const {sql = {}, redis = {}} = recorder.transcript('', 0).hosts[hostname] ?? {};
    const commands = [
      ...sentCommands.filter(([host]) => host === hostname).map(([, {argv}]) => quoted(argv)),
      quoted(['mariadb', '-e', Object.keys(sql).join(';')]),
      ...Object.keys(redis).map((words) => quoted(['redis-cli', '-p', ...words.split(' ')])),
    ];
    return [
      ip_address,
      `export REDISCLI_AUTH=${quoted([config.redis.password?.reveal() ?? ''])}\n${commands.join(' &\n')}\nwait\n`,
    ];
  });
}

/** The options with which OpenSSH logs in to the hosts of the lab in that directory. */
export function sshOptions(directory: string): readonly string[] {
  const settings = [`UserKnownHostsFile=${join(directory, 'known_hosts')}`, 'User=root', 'BatchMode=yes'];
  return ['-F', 'none', '-i', join(directory, 'id_ed25519'), ...settings.flatMap((setting) => ['-o', setting])];
}

type StatusBench = {
  readonly work: string;
  readonly options: readonly string[];
  readonly addresses: readonly string[];
  readonly status: readonly string[];
};

/** `work` holds a script for each controller's address, with the commands of one status check. */
async function withSameReads({config, paths}: Lab, use: (bench: StatusBench) => Promise<void>): Promise<void> {
  const work = mkdtempSync(join(tmpdir(), 'hpcha-bench-'));
  try {
    const reads = await sameReads(config);
    for (const [address, script] of reads) writeFileSync(join(work, address), script);
    const addresses = reads.map(([address]) => address);
    await use({work, options: sshOptions(paths.dir), addresses, status: ['status', '--json', '--config', config]});
  } finally {
    rmSync(work, {recursive: true});
  }
}

export const coldStatusFigures = (lab: Lab): Promise<void> => withSameReads(lab, measureColdStatus);
export const keptStatusFigures = (lab: Lab): Promise<void> => withSameReads(lab, measureKeptStatus);

async function measureColdStatus({work, options, addresses, status}: StatusBench): Promise<void> {
  const script = (between: string) =>
    `for host in ${addresses.join(' ')}; do ssh "$@" $host sh <$0/$host ${between} done; wait`;
  const loop = (between: string) => run('sh', '-ec', script(between), work, ...options);
  const cold = await measureInterleaved(31, {
    status: () => run(program, ...status),
    parallel: () => loop('&'),
    loop: () => loop(';'),
  });
  row({
    what: 'status, cold / the same by parallel ssh',
    value: cold('status'),
    unit: 'ms',
    baseline: cold('parallel'),
    times: 1.2,
  });
  row({what: 'a shell loop over ssh / status', value: cold('loop'), unit: 'ms', baseline: cold('status')});
}

async function measureKeptStatus({work, options, addresses, status}: StatusBench): Promise<void> {
  // The monitor is our own child process, so that it stops with this measurement.
  const monitor = spawn(program, [...status, '--keep'], {stdio: 'ignore', env: {...process.env, HPCHA_KEEPER: '1'}});
  try {
    for (let tries = 0; tries < 10; tries += 1) {
      await pause(3000);
      if ((await execa(program, [...status, '--keep'], {reject: false})).stdout.includes('evidenceAgeMs')) break;
    }
    const master = [
      '-o',
      'ControlMaster=auto',
      '-o',
      'ControlPersist=15',
      '-S',
      join(work, 'master'),
      addresses[0] ?? '',
    ];
    const kept = await measureInterleaved(9, {
      status: () => run(program, ...status, '--keep'),
      baseline: () => run(program, 'version').then(() => run('ssh', ...options, ...master, 'true')),
    });
    row({
      what: 'status --keep, again / version and kept ssh',
      value: kept('status'),
      unit: 'ms',
      baseline: kept('baseline'),
      times: 2,
    });
    monitor.kill();

    if (!existsSync('/usr/bin/ansible'))
      await run('apt-get', 'install', '-y', '--no-install-recommends', 'ansible-core');
    const others = await measureInterleaved(3, {
      ansible: () =>
        run(
          'env',
          'LC_ALL=C.UTF-8',
          'ansible',
          'all',
          '-i',
          addresses.join(),
          `--ssh-common-args=${options.join(' ')}`,
          '-m',
          'script',
          '-a',
          `${work}/{{inventory_hostname}} executable=/bin/sh`,
        ),
      status: () => run(program, ...status),
    });
    row({
      what: 'ansible -m script, connections kept / status',
      value: others('ansible'),
      unit: 'ms',
      baseline: others('status'),
    });
  } finally {
    monitor.kill();
  }
}

export async function labFigure(name: string): Promise<void> {
  const ms = await measureInterleaved(1, {again: () => run('sh', '-c', 'sh scripts/lab.sh "$0"; [ $? -le 3 ]', name)});
  row({what: 'npm run lab, a second time', value: ms('again') / 1000, unit: 's', most: 15});
}
