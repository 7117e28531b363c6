// Verifies the code of a sign-in, and marks it as used.

import type {Secret} from '../../../base/core/secret.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import type {AuthDeps} from '../auth-deps.ts';
import type {User} from '../user.ts';
import {decryptKey} from './encryption.ts';
import {decideCode} from './factor.ts';

/** Resolves to false if the user has no second factor, in which case a code is ignored. */
export async function checkCode(
  {secondFactors, context}: AuthDeps,
  user: User,
  {code, address}: {readonly code?: Secret | undefined; readonly address: string},
): Promise<boolean> {
  if (code === undefined) {
    if ((await secondFactors.read(user.id)) === undefined) return false;
    throw new WebRefusal('second-factor-needed');
  }
  const decision = await secondFactors.update(user.id, async (factor) =>
    decideCode(factor, await decryptKey(context, user.id, factor.encryptedKey), code, context.now()),
  );
  if (decision === undefined) return false;
  const {outcome, next} = decision;
  const who = {user: user.name, from: address};
  if (outcome === 'recovery-code')
    context.log('info', 'recovery-code-used', {...who, left: next.recoveryHashes.length});
  if (outcome === 'totp' || outcome === 'recovery-code') return true;
  context.log('warning', 'second-factor-failed', {...who, why: outcome});
  throw new WebRefusal(`second-factor-${outcome}`);
}
