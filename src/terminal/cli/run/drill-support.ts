// Gives a drill what the Runner may not import itself: health checks, planning, the executable and the lab's power
// control.

import type {Snapshot} from '../../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {IncidentTracker} from '../../../engine/incidents/tracker.ts';
import {judge} from '../../../engine/monitor/judge.ts';
import {readTwice} from '../../../engine/monitor/read-twice.ts';
import {probeAndPlan} from '../../../engine/operate/plan-action.ts';
import type {DrillSupport} from '../../../engine/runner/drill/drill-deps.ts';
import type {Transport} from '../../../engine/transport/host.ts';
import {statusProbes} from '../../../probes/services.ts';
import {existingProgram} from '../own-program.ts';
import {labPower} from './lab-power.ts';

/** Maps a drill's recovery command to an action and its input, if the names differ. */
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
    read: healthCheckWithHistory(config, transport),
    ask(word, signal) {
      const {action, input} = recoveries[word] ?? {action: word, input: {}};
      return probeAndPlan({action, input, overrides: []}, {config, transport, state}, signal);
    },
  };
}

/**
 * It takes this many snapshots to show that two slurmctld write the state alternately
 * (docs/development/services.md#slurm-control).
 */
const historyLength = 4;

/**
 * A full health check that also evaluates recent snapshots together, because only they can reveal two active slurmctld.
 */
function healthCheckWithHistory(config: ClusterConfig, transport: Transport): DrillSupport['read'] {
  let history: readonly Snapshot[] = [];
  const tracker = new IncidentTracker(config);
  return async (signal) => {
    const {judgement, snapshot} = await readTwice(statusProbes, {config, transport, now: () => Date.now()}, signal);
    const dualControl = judge({snapshot, config, history}).findings.filter(({code}) => code === 'SlurmDualControl');
    history = [snapshot, ...history].slice(0, historyLength);
    const isAlreadyReported = judgement.findings.some(({code}) => code === 'SlurmDualControl');
    // A drill aborts at the first sign of harm, so its findings are never delayed. The incidents are only for its
    // report.
    const {incidents = []} = tracker.follow(judgement, snapshot);
    return {
      incidents,
      level: judgement.level,
      findings: isAlreadyReported ? judgement.findings : [...dualControl, ...judgement.findings],
    };
  };
}
