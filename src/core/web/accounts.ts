// Accounts of the web services: roles, the tables of auth_db, the account of the web test, why an outside sign-in failed.

export {authSchema, authTables} from './auth-schema.ts'; // FORWARD
export type {OutsideReason} from './sign-in-failure.ts'; // FORWARD
export {outsideReasonKey} from './sign-in-failure.ts'; // FORWARD
export {testAccount, testJobName, testWorkPrefix} from './test-account.ts'; // FORWARD

export const roles = ['user', 'operator', 'admin'] as const;
export type Role = (typeof roles)[number];

/** Whether somebody with role `has` may do what needs role `needed`: an admin is an operator, an operator a user. */
export function includesRole(has: Role, needed: Role): boolean {
  return roles.indexOf(has) >= roles.indexOf(needed);
}
