// The roles of portal users.

export const roles = ['user', 'operator', 'admin'] as const;
export type Role = (typeof roles)[number];

/** Whether the role `has` grants everything that `needed` does. admin includes operator, and operator includes user. */
export function includesRole(has: Role, needed: Role): boolean {
  return roles.indexOf(has) >= roles.indexOf(needed);
}
