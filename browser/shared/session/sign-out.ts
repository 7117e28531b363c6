// Signs out reliably. The browser remembers the request, across reloads and tabs, until a service has confirmed it.

import {callApi} from '../api/call-api.ts';
import {codeOf, type Failure} from '../api/failure.ts';
import {ignoredBody} from '../api/schema.ts';
import {sessionMark} from '../api/session-account.ts';

const key = 'hpcha:leaving';

export function requestSignOut(): void {
  window.localStorage.setItem(key, sessionMark() ?? '');
}

/** Whether a sign-out is pending for the browser's current session. */
export function isSignOutPending(): boolean {
  const wished = window.localStorage.getItem(key);
  return wished !== null && wished === sessionMark();
}

/** Whether the session with this mark was signed out deliberately, in any tab. */
export function wasSignedOut(mark: string | null): boolean {
  return mark !== null && mark === window.localStorage.getItem(key) && mark !== sessionMark();
}

/** Resolves to `changed` if the session now belongs to another user. That session is not ended. */
export async function endSession(): Promise<'ended' | 'changed' | Failure> {
  const response = await callApi({path: '/api/auth/logout', method: 'POST', schema: ignoredBody});
  const isChanged = response.kind === 'failed' && codeOf(response.failure) === 'account-changed';
  if (response.kind === 'failed' && !isChanged) return response.failure;
  return isChanged ? 'changed' : 'ended';
}
