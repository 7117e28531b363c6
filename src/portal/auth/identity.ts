// What an identity provider reports about a person, and the error with which the portal refuses that person.

import type {SignInFailure} from '../../base/core/web/sign-in-failure.ts';

export type Identity = {
  /** The provider's own identifier. */
  readonly issuer: string;
  /** The provider's stable identifier for the person. Null if there is none, so that the name must serve as one. */
  readonly subject: string | null;
  /** The user name, as the provider sent it. */
  readonly name: string;
  /** False if the name is an email address that the provider has not verified. */
  readonly isNameVerified: boolean;
  /** `too-many` means that the provider left the groups out, as Entra ID does above its limit. */
  readonly groups: readonly string[] | 'too-many';
  /** The names of all claims or attributes, for the log. */
  readonly received: readonly string[];
};

/** The provider authenticated the person, but the portal refuses. The page gets `reason`, and the log the message. */
export class IdentityRefused extends Error {
  readonly reason: SignInFailure;
  readonly identity: Identity;

  constructor(reason: SignInFailure, identity: Identity, why: string) {
    super(why);
    this.reason = reason;
    this.identity = identity;
  }
}
