// Records incidents on a deployed lab through a real console: `node scripts/record-incidents.ts --name LAB [--out
// DIRECTORY] [SCENE…]`.

import {copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {setTimeout as hold} from 'node:timers/promises';
import {parseArgs} from 'node:util';
import {openLab} from '../src/lab/handle.ts';
import {acted} from '../test/lab/support/acts.ts';
import {untilGreen} from '../test/lab/support/cli.ts';
import {isGreen, watchConsole} from './bench/watched-console.ts';
import {type SceneContext, scenes} from './incidents/scenes.ts';

const {values, positionals} = parseArgs({
  options: {name: {type: 'string', default: 'lab'}, out: {type: 'string', default: 'test/incidents/recorded'}},
  allowPositionals: true,
});
const lab = await openLab(values.name);

async function on(host: string, script: string): Promise<void> {
  const {exitCode, stderr} = await lab.ssh(host, script, {timeoutMs: 180_000});
  if (exitCode !== 0) throw new Error(`${host}: ${script}\n${stderr}`);
}

async function order(...words: readonly string[]): Promise<void> {
  const target = words.find((word) => word.startsWith('server')) ?? values.name;
  await acted(lab.config, target, ...words);
}

/** Scenes move the VIP so often that the flapping warning would stay for ten minutes. */
async function forgetMoves(): Promise<void> {
  await Promise.all(['server1', 'server2', 'server3'].map((host) => on(host, ': >/var/log/hpcha/vrrp-events.log')));
}

async function prepare(): Promise<SceneContext> {
  await forgetMoves();
  const {vip, controllers, services} = await untilGreen(lab.config, 120_000);
  const hosts = Object.keys(controllers);
  const [owner = ''] = vip.owners;
  const [second = '', third = ''] = hosts.filter((host) => host !== owner);
  const redisMaster = String(services['redis']?.facts?.['master']);
  const address = (host: string): string => controllers[host]?.address ?? host;
  return {lab, vip: vip.address, owner, others: [second, third], redisMaster, address, on, order};
}

mkdirSync(values.out, {recursive: true});
for (const name of positionals.length > 0 ? positionals : Object.keys(scenes)) {
  const scene = scenes[name];
  if (scene === undefined) throw new Error(`no scene ${name}; there are: ${Object.keys(scenes).join(' ')}`);
  const stage = await prepare();
  const state = mkdtempSync(join(tmpdir(), 'hpcha-record-'));
  const ui = watchConsole('bin/hpcha-tui', ['--watch', '--config', lab.config], {
    columns: 80,
    rows: 24,
    env: {XDG_STATE_HOME: state},
  });
  const began = performance.now();
  try {
    await ui.see(isGreen, 60_000);
    await scene(stage);
    await forgetMoves();
    do {
      await ui.see(isGreen, 180_000);
      await hold(2000);
    } while (!isGreen(ui.screen()));
  } finally {
    await ui.close();
    const folder = join(state, 'hpcha', 'recordings', values.name);
    for (const file of readdirSync(folder)) copyFileSync(join(folder, file), join(values.out, `${name}.hpcha`));
    rmSync(state, {recursive: true});
  }
  console.error(
    `${name}: ${Math.round((performance.now() - began) / 1000)} s (VIP ${stage.owner}, Redis ${stage.redisMaster})`,
  );
}
