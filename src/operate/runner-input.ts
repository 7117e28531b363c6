// What the Runner receives on stdin: the loaded configuration, the confirmed plan and the secrets. This is the only
// JSON that contains secret values; everywhere else a Secret is serialised as •••.

import type {ClusterConfig} from '../config/schema.ts';
import {withKorean, withPhrases} from '../core/json.ts';
import type {Plan} from '../core/plan.ts';
import type {Actor} from '../core/run-event.ts';
import {Secret} from '../core/secret.ts';
import type {PasswordLogin} from '../transport/open-transport.ts';
import type {PeerAccess} from '../transport/peer-link.ts';
import type {ActionRequest} from './plan-action.ts';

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
