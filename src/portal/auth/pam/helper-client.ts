// Sends one request to the PAM helper, programs/web/pam-helper.py.

import {connect} from 'node:net';
import {createInterface} from 'node:readline';
import * as z from 'zod';
import type {Secret} from '../../../base/core/secret.ts';

/** Without a password, only the account is checked. `address` is the client's, for modules such as pam_access. */
export type PamRequest = {readonly name: string; readonly address: string; readonly password?: Secret};

const responseSchema = z.discriminatedUnion('kind', [
  z.object({kind: z.literal('accepted'), groups: z.array(z.string())}),
  z.object({kind: z.literal('refused'), why: z.string()}),
]);

export type PamResponse = z.output<typeof responseSchema>;

export type Pam = {
  /** Rejects if the helper gives no valid response. */
  readonly check: (request: PamRequest) => Promise<PamResponse>;
  /** Every failed sign-in takes at least this long, so that PAM's delay does not reveal which names exist. */
  readonly minRefusalMs: number;
};

/** The page waits 20 s for the whole sign-in. */
const timeoutMs = 15_000;

export function pamHelper(path = '/run/hpcha/pam.sock'): Pam {
  return {
    // pam_unix delays a failure by 2 s, and libpam varies that by up to half.
    minRefusalMs: 3500,
    check: async ({name, address, password}) => {
      const request = {ask: password === undefined ? 'account' : 'password', name, address};
      const line = await exchange(path, JSON.stringify({...request, password: password?.reveal()}));
      return responseSchema.parse(JSON.parse(line));
    },
  };
}

async function exchange(path: string, request: string): Promise<string> {
  const {promise, resolve, reject} = Promise.withResolvers<string>();
  const socket = connect({path});
  const timer = setTimeout(() => reject(new Error(`no response within ${timeoutMs / 1000} s`)), timeoutMs);
  socket.on('error', reject);
  createInterface({input: socket})
    .on('error', reject)
    .once('line', resolve)
    .once('close', () => reject(new Error('the helper closed the connection without a response')));
  socket.write(`${request}\n`);
  try {
    return await promise;
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
