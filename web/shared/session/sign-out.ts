// Signing out, to its end: the wish is remembered by the browser until a service has carried it out, over reloads and in every tab.

import {ask} from '../api/ask.ts';
import {codeOf, type Failure} from '../api/failure.ts';
import {ignoredBody} from '../api/schema.ts';
import {sessionMark} from '../api/session-account.ts';

const key = 'hpcha:leaving';

export function wishToLeave(): void {
  window.localStorage.setItem(key, sessionMark() ?? '');
}

/** Whether somebody wanted to end the very session that this browser still has. */
export function isLeaving(): boolean {
  const wished = window.localStorage.getItem(key);
  return wished !== null && wished === sessionMark();
}

/** Whether that session (by its mark) was ended by a wish, in whichever tab. */
export function wasLeft(mark: string | null): boolean {
  return mark !== null && mark === window.localStorage.getItem(key) && mark !== sessionMark();
}

/** `changed`: it is another user's session by now, which is left alone. */
export async function endSession(): Promise<'ended' | 'changed' | Failure> {
  const answer = await ask({path: '/api/auth/logout', method: 'POST', schema: ignoredBody});
  const isChanged = answer.kind === 'failed' && codeOf(answer.failure) === 'account-changed';
  if (answer.kind === 'failed' && !isChanged) return answer.failure;
  return isChanged ? 'changed' : 'ended';
}
