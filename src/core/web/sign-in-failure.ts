// Why a sign-in at an external identity provider failed. The reason is passed as a parameter in the URL to which the
// browser is redirected.

/** `failed`: the provider was away or said no, or the way back was not this browser's. */
export type OutsideReason = 'failed' | 'no-user';

export const outsideReasonKey = 'sign-in';
