// What the Runner receives on stdin: the loaded configuration, the confirmed plan and the secrets. This is the only
// JSON that contains secret values; everywhere else a Secret is serialised as •••.

import {withKorean, withPhrases} from '../../base/core/json.ts';
import type {Plan} from '../../base/core/plan.ts';
import type {Actor} from '../../base/core/run-event.ts';
import {Secret} from '../../base/core/secret.ts';
import type {ConfigSource} from '../config/revisions/source.ts';
import type {ClusterConfig, SshConfig} from '../config/schema.ts';
import type {PasswordLogin} from '../transport/open-transport.ts';
import type {PeerAccess} from '../transport/peer-link.ts';
import type {ActionRequest} from './plan-action.ts';

const secretKey = '$secret';

/** Serialises a value including its secrets. The result may only be written to the Runner's stdin. */
export function packSecrets(value: object): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, name: string, plain: unknown) {
    // `plain` has already passed through Secret.toJSON and is masked. The parent object still has the Secret itself.
    const original = this[name];
    return original instanceof Secret ? {[secretKey]: original.reveal()} : withKorean(plain);
  });
}

/** The inverse of `packSecrets`. The result is not validated, because it comes from the parent process. */
export function unpackSecrets<T>(text: string): T {
  return JSON.parse(text, (_name: string, value: unknown) => {
    if (typeof value !== 'object' || value === null || !(secretKey in value)) return withPhrases(value);
    const inner = value[secretKey];
    return typeof inner === 'string' && Object.keys(value).length === 1 ? new Secret(inner) : value;
  });
}

export type RunnerInput = {
  readonly runId: string;
  readonly state: string;
  readonly config: ClusterConfig;
  readonly source?: ConfigSource | undefined;
  readonly secrets: readonly (readonly [string, Secret])[];
  /**
   * The answers to prompts during planning (sudo password, key passphrase), so that the operator is not prompted twice.
   */
  readonly answers: readonly (readonly [string, Secret])[];
  readonly request: ActionRequest;
  /** The password login for hosts that accept no SSH key yet. */
  readonly login?: PasswordLogin;
  readonly plan: Plan;
  readonly planHash: string;
  readonly actor: Actor;
  readonly reason?: string;
  /**
   * Set if a helper started the run for a portal user. The other controllers are then reached through their helpers.
   */
  readonly peers?: PeerAccess;
  readonly ssh?: SshConfig | undefined;
};
