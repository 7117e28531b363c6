// Starts a Runner process for a confirmed plan. The console and all commands start their runs here.

import type {Plan} from '../../base/core/plan.ts';
import {planHash} from '../../base/core/plan-hash.ts';
import {packPlan} from '../../base/core/plan-packing.ts';
import type {Actor} from '../../base/core/run-event.ts';
import type {Secret, SecretValues} from '../../base/core/secret.ts';
import type {LoadedConfig} from '../config/load.ts';
import {currentActor} from '../runner/actor.ts';
import {generateOneTimeSecrets} from '../runner/one-time-secrets.ts';
import {newRunId, stateDirectory} from '../runner/record/run-directory.ts';
import {spawnRunner} from '../runner/spawn-runner.ts';
import type {PasswordLogin} from '../transport/open-transport.ts';
import type {ActionRequest} from './plan-action.ts';
import {packSecrets, type RunnerInput} from './runner-input.ts';

export type RunStart = {
  readonly loaded: Pick<LoadedConfig, 'config' | 'secrets' | 'source'>;
  readonly answers: ReadonlyMap<string, Secret>;
  readonly request: ActionRequest;
  readonly plan: Plan;
  readonly reason?: string;
  /** Set if the run is for a portal user instead of the user of this process. */
  readonly actor?: Actor;
  readonly peers?: RunnerInput['peers'];
  readonly ssh?: RunnerInput['ssh'];
  readonly login?: PasswordLogin;
  readonly env: Readonly<Record<string, string | undefined>>;
};

export type StartedRun = {
  readonly runId: string;
  /** The one-time passwords of this run. They exist nowhere else, so the caller must show them to the operator. */
  readonly once: SecretValues;
};

/** Resolves once the run log exists. From then on, the run is independent of this process. */
export async function startRun(start: RunStart): Promise<StartedRun> {
  const {login} = start;
  const runId = newRunId();
  const once = generateOneTimeSecrets(start.plan);
  const state = stateDirectory(start.env);
  const input: RunnerInput = {
    runId,
    state,
    config: start.loaded.config,
    source: start.loaded.source,
    // The login password is listed among the secrets so that it is redacted from the run log, whatever a program
    // prints.
    secrets: [...start.loaded.secrets, ...once, ...(login === undefined ? [] : [['login', login.password] as const])],
    answers: [...start.answers],
    request: start.request,
    ssh: start.ssh,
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
