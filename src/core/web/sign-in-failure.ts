// Why a sign-in at an external identity provider failed. The reason is passed as a parameter in the URL to which the
// browser is redirected.

/** `failed` means that the provider was unreachable or refused, or that the callback did not belong to this browser. */
export type SignInFailure = 'failed' | 'no-user';

export const signInFailureParameter = 'sign-in';
