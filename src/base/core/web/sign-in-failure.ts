// Why a sign-in at an external identity provider failed. The reason is passed as a parameter in the URL to which the
// browser is redirected.

export const signInFailures = [
  // The provider was unreachable or refused, or the callback did not belong to this browser.
  'failed',
  'no-user',
  'no-group',
  'too-many-groups',
  // The user name is an email address that the provider has not verified.
  'unverified',
  'last-admin',
  // The portal's database or Redis is down.
  'unavailable',
] as const;

export type SignInFailure = (typeof signInFailures)[number];

export const signInFailureParameter = 'sign-in';
