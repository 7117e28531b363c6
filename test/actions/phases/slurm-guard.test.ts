// The gate and the watchdog that prevent two active slurmctld: how their scripts behave, and where they are installed.

import {type ChildProcess, execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {createServer, type Server} from 'node:net';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {renderPlain} from '../../../src/actions/render.ts';
import {slurmPhase} from '../../../src/actions/slurm/deploy.ts';
import {bareSnapshot, configOf} from '../support/cluster.ts';
import {fileOn, partOf} from '../support/parts.ts';

const gate = renderPlain('slurm/slurmctld-gate', {});
/** Loopback addresses on which only this test listens. */
const standby = '127.66.17.1';
const other = '127.66.17.2';
let state: string;
/**
 * The time of the test's last heartbeat, or of its start. The watchdog's fake clock counts from it, however slowly the
 * shell starts.
 */
let began = 0;
let servers: Server[] = [];
let running: ChildProcess[] = [];

beforeEach(() => {
  state = mkdtempSync(join(tmpdir(), 'hpcha-gate-'));
  began = Math.floor(Date.now() / 1000);
});

afterEach(() => {
  for (const child of running) child.kill('SIGKILL');
  for (const server of servers) server.close();
  running = [];
  servers = [];
  rmSync(state, {recursive: true, force: true});
});

/** As Slurm writes it: seconds and index, each eight bytes, big-endian. */
function beat(index: number, ageSeconds: number): void {
  began = Math.floor(Date.now() / 1000);
  const bytes = Buffer.alloc(16);
  bytes.writeBigUInt64BE(BigInt(began - ageSeconds), 0);
  bytes.writeBigUInt64BE(BigInt(index), 8);
  writeFileSync(join(state, 'heartbeat'), bytes);
}

async function listen(address: string): Promise<void> {
  const server = createServer((socket) => socket.destroy()).listen(6817, address);
  servers.push(server);
  await once(server, 'listening');
}

type Gate = {
  readonly ended: Promise<number>;
  readonly untilSays: (pattern: RegExp) => Promise<void>;
  readonly isOpen: () => boolean;
};

function start(): Gate {
  const child = spawn('sh', ['-c', gate, 'gate', state, '10', `1:${standby}`, `2:${other}`], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  running.push(child);
  let said = '';
  child.stdout.on('data', (chunk: Buffer) => {
    said += chunk.toString();
  });
  const ended = once(child, 'close').then(([code]) => (typeof code === 'number' ? code : 255));
  const untilSays = async (pattern: RegExp): Promise<void> => {
    while (!pattern.test(said)) await once(child.stdout, 'data');
  };
  return {ended, untilSays, isOpen: () => child.exitCode !== null};
}

describe('the gate before the first slurmctld', () => {
  it('is open in a new cluster, and if no controller has been active for a long time', async () => {
    expect(await start().ended).toBe(0);
    beat(1, 40);
    expect(await start().ended).toBe(0);
  });

  it('is open for a slurmctld that restarts before a standby can time out', async () => {
    beat(0, 3);
    expect(await start().ended).toBe(0);
  });

  it('is open while the active standby can respond to the request to step down', async () => {
    await listen(standby);
    beat(1, 1);
    expect(await start().ended).toBe(0);
  });

  it('stays closed while the active controller is unresponsive, and opens when it responds', async () => {
    beat(1, 1);
    const shut = start();
    await shut.untilSays(/number 1 is active but does not respond/);
    expect(shut.isOpen()).toBe(false);
    await listen(standby);
    expect(await shut.ended).toBe(0);
  });

  it('stays closed while a standby may be reading the state, until it is active and responsive', async () => {
    beat(0, 11);
    const shut = start();
    await shut.untilSays(/a standby may be taking over/);
    await listen(other);
    expect(shut.isOpen()).toBe(false);
    beat(2, 0);
    expect(await shut.ended).toBe(0);
  });
});

describe('the watchdog of a slurmctld', () => {
  const watch = renderPlain('slurm/slurmctld-watch', {timeout: 8, others: ['another']});

  /** Its own functions, with the account of the lab's machines left out. */
  function run(words: string): string {
    const functions = watch.slice(watch.indexOf('# Sets age'), watch.indexOf('listens()'));
    return execFileSync('sh', ['-c', `chown() { :; }; state=${state}; own=2; ${functions}\n${words}`], {
      encoding: 'utf8',
    });
  }

  it('writes the heartbeat byte for byte as Slurm does, and reads it back', () => {
    expect(run('write_heartbeat && read_heartbeat && echo $age $index')).toMatch(/^[01] 2\n$/);
    const bytes = readFileSync(join(state, 'heartbeat'));
    expect(bytes).toHaveLength(16);
    expect(Math.abs(Number(bytes.readBigUInt64BE(0)) - Date.now() / 1000)).toBeLessThan(5);
    expect(bytes.readBigUInt64BE(8)).toBe(2n);
  });

  it('reports the age and the writer of a heartbeat', () => {
    beat(1, 7);
    expect(run('read_heartbeat && echo $age $index')).toMatch(/^[78] 1\n$/);
  });

  it('reports no heartbeat if the file is missing', () => {
    expect(run('read_heartbeat || echo none')).toBe('none\n');
  });

  /**
   * Simulates two minutes of the second controller's watchdog, 2 s per turn. Returns what was killed in which turn, or
   * ''.
   */
  function watched(listensUntilTurn: number, turns = 60, whenSilent = ':', eachTurn = ':'): string {
    const loop = watch
      .replace(/^state=\$1\nown=\$2\n/m, '')
      .replace(/^listens\(\).*$/m, '')
      .replace(/^process\(\) \{[\s\S]*?^\}/m, '')
      .replace(/^reaches\(\).*$/m, 'reaches() { [ -z "$cut" ]; }')
      .replace(/^clock\(\).*$/m, '');
    const fakes = [
      `state=${state} own=1 now=1000 turn=0 began=${began}`,
      'date() { echo $((began + 2 * turn)); }',
      `sleep() { turn=$((turn + 1)); ${eachTurn}; [ $turn -le ${turns} ]; }`,
      'clock() { now=$((now + 2)); }',
      'process() { pid=413; }',
      `listens() { [ $turn -ne ${listensUntilTurn + 1} ] || ${whenSilent}; [ $turn -le ${listensUntilTurn} ]; }`,
      'systemctl() { echo "turn $turn: $*"; exit 0; }',
      'chown() { :; }',
    ];
    const said = execFileSync('sh', ['-c', `${fakes.join('\n')}\n${loop}`], {encoding: 'utf8'});
    return /turn \d+: .*/.exec(said)?.[0] ?? '';
  }

  const anotherWrites = '(own=0; write_heartbeat)';
  const kill = 'kill --signal=KILL slurmctld.service';

  it('kills a slurmctld that hangs while stepping down, if two writers alternate on the heartbeat', () => {
    expect(watched(3)).toBe(`turn 24: ${kill}`);
  });

  it('keeps writing the heartbeat while an unresponsive slurmctld steps down, so that no third one takes over', () => {
    for (const whenSilent of [':', `rm ${state}/heartbeat`]) {
      beat(1, 0);
      expect(watched(3, 12, whenSilent)).toBe('');
      const [age, index] = run('read_heartbeat && echo $age $index').trim().split(' ').map(Number);
      expect(index).toBe(1);
      // The watch's clock was 24 s ahead at its end.
      expect(age).toBeLessThan(-15);
    }
  });

  it('leaves the heartbeat to the controller that has taken over', () => {
    beat(1, 0);
    expect(watched(3, 12, anotherWrites)).toBe('');
    expect(run('read_heartbeat && echo $index')).toBe('0\n');
  });

  it('kills a hung slurmctld while another one is active', () => {
    expect(watched(3, 60, ':', anotherWrites)).toBe(`turn 24: ${kill}`);
  });

  it('waits for a slurmctld that is taking over from a failed one, and writes the heartbeat meanwhile', () => {
    beat(0, 60);
    expect(watched(3)).toBe('');
    expect(run('read_heartbeat && echo $index')).toBe('1\n');
  });

  it.each([
    ['in control, cut off', 'write_heartbeat', 'state=/nonexistent cut=1', `turn 22: ${kill}`],
    ['in control, without the volume but heard by all', 'write_heartbeat', 'state=/nonexistent', ''],
    ['in control, beside a dead standby', 'write_heartbeat', 'cut=1; write_heartbeat', ''],
    ['in control, between two heartbeats', 'write_heartbeat', 'cut=1; rm -f $state/heartbeat', ''],
    ['standing by, cut off', anotherWrites, 'state=/nonexistent cut=1', ''],
  ])('kills only a slurmctld that would resume with a stale queue: %s', (_, before, after, killed) => {
    expect(watched(30, 30, ':', `if [ $turn -le 20 ]; then ${before}; else ${after}; fi`)).toBe(killed);
  });

  it('does not kill a slurmctld within two minutes of its start', () => {
    expect(watched(0, 60, ':', anotherWrites)).toBe('');
    expect(watched(0, 80, ':', anotherWrites)).toBe(`turn 61: ${kill}`);
  });
});

describe('phase 4 on two controllers', () => {
  const config = configOf(2);
  const steps = partOf(slurmPhase.plan(bareSnapshot(config), config)).steps;
  const dropIn = '/etc/systemd/system/slurmctld.service.d/hpcha.conf';

  it('installs the gate only for the primary, which alone becomes active by starting', () => {
    expect(fileOn(steps, 'server1', dropIn)).toContain(
      'ExecStartPre=/bin/sh /usr/local/lib/hpcha/slurmctld-gate /mnt/glusterfs/slurm/state 8 1:10.0.0.102\n',
    );
    expect(fileOn(steps, 'server2', dropIn)).not.toContain('slurmctld-gate');
  });

  it('installs a watchdog for every slurmctld with its own index', () => {
    for (const [index, host] of ['server1', 'server2'].entries()) {
      expect(fileOn(steps, host, dropIn)).toContain('Wants=hpcha-slurmctld-watch.service\n');
      const unit = fileOn(steps, host, '/etc/systemd/system/hpcha-slurmctld-watch.service');
      expect(unit).toContain(`slurmctld-watch /mnt/glusterfs/slurm/state ${index}\n`);
    }
  });
});
