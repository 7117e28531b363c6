// Hands a confirmed plan to a Runner of its own. The console and the commands start runs through this one door.

import type {LoadedConfig} from '../config/load.ts';
import {type Plan, packPlan, planHash} from '../core/plan.ts';
import type {Actor} from '../core/run-event.ts';
import type {Secret, SecretValues} from '../core/secret.ts';
import {currentActor} from '../runner/actor.ts';
import {onceSecrets} from '../runner/one-time-secrets.ts';
import {newRunId, stateDirectory} from '../runner/record/run-directory.ts';
import {spawnRunner} from '../runner/spawn-runner.ts';
import type {PasswordLogin} from '../transport/open-transport.ts';
import type {ActionRequest} from './plan-action.ts';
import {packSecrets, type RunnerInput} from './runner-input.ts';

export type {RunnerInput} from './runner-input.ts'; // FORWARD
export {unpackSecrets} from './runner-input.ts'; // FORWARD

export type RunStart = {
  readonly loaded: Pick<LoadedConfig, 'config' | 'secrets'>;
  readonly answers: ReadonlyMap<string, Secret>;
  readonly request: ActionRequest;
  readonly plan: Plan;
  readonly reason?: string;
  /** Somebody else than the user of this process: a web user. */
  readonly actor?: Actor;
  readonly peers?: RunnerInput['peers'];
  readonly login?: PasswordLogin;
  readonly env: Readonly<Record<string, string | undefined>>;
};

export type StartedRun = {
  readonly runId: string;
  /** What was made for this run alone and is known to nobody else: to be told to whoever started it. */
  readonly once: SecretValues;
};

/** Resolves to the run's id once its journal exists; from then on the run does not need us. */
export async function startRun(start: RunStart): Promise<StartedRun> {
  const {login} = start;
  const runId = newRunId();
  const once = onceSecrets(start.plan);
  const state = stateDirectory(start.env);
  const input: RunnerInput = {
    runId,
    state,
    config: start.loaded.config,
    // Among the secrets, so that no journal shows it, whatever a program may print.
    secrets: [...start.loaded.secrets, ...once, ...(login === undefined ? [] : [['login', login.password] as const])],
    answers: [...start.answers],
    request: start.request,
    plan: packPlan(start.plan),
    planHash: planHash(start.plan),
    actor: start.actor ?? currentActor(start.env),
    ...(start.peers === undefined ? {} : {peers: start.peers}),
    ...(login === undefined ? {} : {login}),
    ...(start.reason === undefined ? {} : {reason: start.reason}),
  };
  await spawnRunner(state, runId, packSecrets(input), start.env);
  return {runId, once};
}
