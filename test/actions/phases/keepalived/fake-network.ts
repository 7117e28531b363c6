// Runs the scripts that phase 5 installs on server1, in a temporary directory and with fake network programs.

import {spawnSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {onTestFinished} from 'vitest';
import {keepalivedPhase} from '../../../../src/actions/keepalived/deploy.ts';
import {bareSnapshot, configOf} from '../../support/cluster.ts';
import {fileOn, partOf} from '../../support/parts.ts';

/** Hosts are given by the last number of their address: 1 is the gateway, 100 the VIP, and 101 this controller. */
export type Network = {
  /** The other hosts that answer ARP and ping. */
  readonly hosts?: readonly number[];
  /** What the witness socket of each reachable peer reports. */
  readonly witnesses?: Readonly<Record<number, string>>;
};

export function fakeController({hosts = [], witnesses = {}}: Network, controllers = 3) {
  const root = mkdtempSync(join(tmpdir(), 'controller-'));
  onTestFinished(() => rmSync(root, {recursive: true, maxRetries: 5}));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), {recursive: true});
    writeFileSync(join(root, path), text, {mode: 0o755});
  };
  const program = (name: string, body: string): void => write(`bin/${name}`, `#!/bin/bash\n${body}\n`);
  for (const host of hosts) write(`hosts/10.0.0.${host}`, '');
  for (const [host, text] of Object.entries(witnesses)) write(`tcp/10.0.0.${host}/7979`, text);
  program('ping', `[ -e "${root}/hosts/\${!#}" ]`);
  program('arping', `ping "\${!#}" && { [ "$1" = -q ] || echo "Unicast reply from \${!#} [02:AA:BB:CC:DD:EE]"; }`);
  program(
    'ip',
    `case "$*" in
    *default) echo 'default via 10.0.0.1 dev eth0' ;;
    *neigh*) echo '10.0.0.201 lladdr 02:00:00:00:00:01 STALE' ;;
    *'address show'*) echo '2: eth0 inet 10.0.0.101/24' ;;
    *delete*) echo "ip $*" >>${root}/calls ;;
    esac`,
  );
  const config = configOf(controllers);
  const {steps} = partOf(keepalivedPhase.plan(bareSnapshot(config), config));
  const underRoot = (text: string): string =>
    text
      .replaceAll(/\/(run|var\/lib)\/hpcha/g, `${root}$&`)
      .replaceAll('/dev/tcp', `${root}/tcp`)
      // A busy machine must not make a fake peer time out.
      .replaceAll(/timeout [01]\.3 /g, 'timeout 60 ');
  const bash = (args: readonly string[], input = '') =>
    spawnSync('/bin/bash', args.map(underRoot), {env: {PATH: `${root}/bin:/usr/bin:/bin`}, encoding: 'utf8', input});
  const run = (...args: readonly string[]) => bash(args);
  const installed = (name: string): string => fileOn(steps, 'server1', `/usr/local/lib/hpcha/${name}`);
  return {
    root,
    write,
    program,
    run,
    read: (path: string): string => readFileSync(join(root, path), 'utf8'),
    script: (name: string, ...args: readonly string[]) => run('-c', installed(name), name, ...args),
    /** Returns what the script responds to a request on its socket. */
    ask: (name: string, request: string): string => bash(['-c', installed(name)], request).stdout,
  };
}
