// Power control of lab hosts for drills. A watchdog on this host powers the target on again if the Runner dies.

import {spawn} from 'node:child_process';
import {closeSync, mkdtempSync, openSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {programText} from '../../../assets.ts';
import {isHpchaError} from '../../../base/core/error.ts';
import {ownCommand} from '../../../base/system/own-command.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import type {Power} from '../../../engine/runner/drill/drill-deps.ts';

const supervise = programText('drill/supervise.sh');

/** Null unless the configuration has `lab: true` and a lab of that name on this host contains its controllers. */
export async function labPower(config: ClusterConfig): Promise<Power | null> {
  if (!config.lab) return null;
  const {openLab} = await import('../../../lab/handle.ts');
  const name = config.cluster.name;
  try {
    const lab = await openLab(name);
    const {machines} = await lab.state();
    const ours = config.nodes.controllers.every(({hostname, ip_address}) =>
      machines.some((machine) => machine.name === hostname && machine.address === ip_address),
    );
    if (!ours) return null;
    return {
      off: (host, onCut) => lab.poweroff(host, onCut),
      on: (host) => lab.poweron(host),
      arm: async (host, seconds) => arm(name, host, seconds),
    };
  } catch (thrown) {
    // The cluster is marked as a lab but is not on this host, so its power cannot be controlled.
    if (isHpchaError(thrown) && thrown.code === 'usage') return null;
    throw thrown;
  }
}

function arm(lab: string, host: string, seconds: number): () => Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-drill-'));
  writeFileSync(join(directory, 'armed'), `${lab} ${host}\n`);
  const log = openSync(join(directory, 'log'), 'a', 0o600);
  const argv = [...ownCommand(), 'lab', 'poweron', host, '--name', lab];
  const child = spawn('sh', ['-c', supervise, 'hpcha-drill-supervisor', directory, String(seconds), ...argv], {
    detached: true,
    stdio: ['ignore', log, log],
    cwd: '/',
  });
  closeSync(log);
  child.unref();
  return async () => rmSync(directory, {recursive: true, force: true});
}
