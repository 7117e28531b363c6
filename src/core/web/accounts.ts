// The roles of portal users.

export {authSchema, authTables} from './auth-schema.ts'; // FORWARD
export type {OutsideReason} from './sign-in-failure.ts'; // FORWARD
export {outsideReasonKey} from './sign-in-failure.ts'; // FORWARD
export {testAccount, testJobName, testWorkPrefix} from './test-account.ts'; // FORWARD

export const roles = ['user', 'operator', 'admin'] as const;
export type Role = (typeof roles)[number];

/** Whether the role `has` grants everything that `needed` does. admin includes operator, and operator includes user. */
export function includesRole(has: Role, needed: Role): boolean {
  return roles.indexOf(has) >= roles.indexOf(needed);
}
