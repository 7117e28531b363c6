// The API of the user's own second factor.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {ignoredBody, object, string} from './schema.ts';
import type {Account} from './session.ts';
import {account} from './session.ts';

const path = '/api/auth/second-factor';

const status = object({
  available: z.boolean(),
  enabled: z.boolean(),
  required: z.boolean(),
  recoveryCodesLeft: z.number(),
});
const setup = object({key: string, uri: string, recoveryCodes: z.array(string), ticket: string});
const confirmed = object({user: account});

export type SecondFactorStatus = z.infer<typeof status>;
export type Setup = z.infer<typeof setup>;
export type Credentials = {readonly name: string; readonly password: string; readonly code?: string};

export const secondFactorStatus: ApiRequest<SecondFactorStatus> = {path, schema: status};

export function startSetup(credentials: Credentials): ApiRequest<Setup> {
  return {path: `${path}/start`, method: 'POST', body: credentials, schema: setup, asAnybody: true};
}

/** Starts a new session, and revokes all others of the user. */
export function confirmSetup({ticket}: Setup, code: string): ApiRequest<{readonly user: Account}> {
  return {path: `${path}/confirm`, method: 'POST', body: {ticket, code}, schema: confirmed, asAnybody: true};
}

export function removeSecondFactor({name: _name, ...credentials}: Credentials): ApiRequest<null> {
  return {path: `${path}/remove`, method: 'POST', body: credentials, schema: ignoredBody};
}
