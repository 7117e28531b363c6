// What only the composition root can give to a drill: judgement, planning, the program to send, and the lab's power.

import {spawn} from 'node:child_process';
import {closeSync, mkdtempSync, openSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {programText} from '../assets.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {isHpchaError} from '../core/error.ts';
import type {Snapshot} from '../core/snapshot.ts';
import {IncidentTracker} from '../incidents/tracker.ts';
import {judge} from '../monitor/judge.ts';
import {lookTwice} from '../monitor/read-twice.ts';
import {askAction} from '../operate/plan-action.ts';
import {lookProbes} from '../probes/services.ts';
import type {DrillSupport, Power} from '../runner/drill/drill-deps.ts';
import {ownCommand} from '../runner/spawn-runner.ts';
import type {Transport} from '../transport/host.ts';
import {existingProgram} from './own-program.ts';

// The lab's power for drills, and its supervisor: what a controller without power cannot do for itself, this machine does.

const supervise = programText('drill/supervise.sh');

/** null unless the configuration says `lab: true` and a lab of that name on this machine has exactly these controllers. */
export async function labPower(config: ClusterConfig): Promise<Power | null> {
  if (!config.lab) return null;
  const {openLab} = await import('../lab/handle.ts');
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
    // A cluster that calls itself a lab and is none of this machine's: its power is beyond us.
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

/** Words of a drill's recovery to actions and their input. */
const recoveries: Readonly<
  Record<string, {readonly action: string; readonly input: Readonly<Record<string, number>>}>
> = {
  start: {action: 'phases', input: {from: 0, to: 7}},
};

export async function drillSupport(config: ClusterConfig, transport: Transport, state: string): Promise<DrillSupport> {
  const power = await labPower(config);
  return {
    config,
    power,
    program: existingProgram,
    look: rememberingLook(config, transport),
    ask(word, signal) {
      const {action, input} = recoveries[word] ?? {action: word, input: {}};
      return askAction({action, input, overrides: []}, {config, transport, state}, signal);
    },
  };
}

/** So many looks show that two write in turn; one alone cannot (docs/services.md#slurm-control). */
const rememberedLooks = 4;

/** A whole look, judged; what only several looks together show (two slurmctld in control at once) is judged over the last ones. */
function rememberingLook(config: ClusterConfig, transport: Transport): DrillSupport['look'] {
  let history: readonly Snapshot[] = [];
  const tracker = new IncidentTracker(config);
  return async (signal) => {
    const {judgement, snapshot} = await lookTwice(lookProbes, {config, transport, now: () => Date.now()}, signal);
    const together = judge({snapshot, config, history}).findings.filter(({code}) => code === 'SlurmDualControl');
    history = [snapshot, ...history].slice(0, rememberedLooks);
    const known = judgement.findings.some(({code}) => code === 'SlurmDualControl');
    // A drill ends on the first sign of harm, so its findings are never held back; incidents are for its report.
    const {incidents = []} = tracker.follow(judgement, snapshot);
    return {
      incidents,
      level: judgement.level,
      findings: known ? judgement.findings : [...together, ...judgement.findings],
    };
  };
}
