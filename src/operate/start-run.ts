// Hands a confirmed plan to a Runner of its own. The console and the commands start runs through this one door.

import type {LoadedConfig} from '../config/load.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {withKorean, withPhrases} from '../core/json.ts';
import {type Plan, packPlan, planHash} from '../core/plan.ts';
import type {Actor} from '../core/run-event.ts';
import {Secret, type SecretValues} from '../core/secret.ts';
import {onceSecrets} from '../runner/generated-secrets.ts';
import {newRunId, stateDirectory} from '../runner/record/run-directory.ts';
import {currentActor} from '../runner/run-request.ts';
import {spawnRunner} from '../runner/spawn-runner.ts';
import type {PasswordLogin} from '../transport/open-transport.ts';
import type {PeerAccess} from '../transport/peer-link.ts';
import type {ActionRequest} from './plan-action.ts';

// JSON with secrets in it, for the pipe to the Runner and for nothing else: everywhere else a Secret prints as dots.

const key = '$secret';

/** Text that only ever goes into the stdin of our own child. */
export function packSecrets(value: object): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, name: string, plain: unknown) {
    // `plain` has been through Secret.toJSON already and is dots; the holder still has the Secret itself.
    const original = this[name];
    return original instanceof Secret ? {[key]: original.reveal()} : withKorean(plain);
  });
}

/** The reverse. What comes out is as trustworthy as the process that wrote it: our own parent. */
export function unpackSecrets<T>(text: string): T {
  return JSON.parse(text, (_name: string, value: unknown) => {
    if (typeof value !== 'object' || value === null || !(key in value)) return withPhrases(value);
    const inner = value[key];
    return typeof inner === 'string' && Object.keys(value).length === 1 ? new Secret(inner) : value;
  });
}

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

// What goes through the pipe into the Runner: the configuration as it was read, the plan as it was confirmed, the answers given.

export type RunnerInput = {
  readonly runId: string;
  readonly state: string;
  readonly config: ClusterConfig;
  readonly secrets: readonly (readonly [string, Secret])[];
  /** Prompts that were answered while the plan was made (sudo, key passphrase), so that nobody is asked twice. */
  readonly answers: readonly (readonly [string, Secret])[];
  readonly request: ActionRequest;
  /** First contact: how to log in where no key does yet. */
  readonly login?: PasswordLogin;
  readonly plan: Plan;
  readonly planHash: string;
  readonly actor: Actor;
  readonly reason?: string;
  /** Started by a helper for a web user: the other controllers are reached through their helpers. */
  readonly peers?: PeerAccess;
};
