// Derives a portal role from a person's groups.

import {includesRole, type Role} from '../../base/core/web/accounts.ts';

/** Keycloak sends the top-level group `staff` as `/staff` by default. A subgroup matches only by its whole path. */
export function highestRole(groupRoles: Readonly<Record<string, Role>>, groups: readonly string[]): Role | undefined {
  const given = Object.entries(groupRoles).flatMap(([group, role]) =>
    groups.includes(group) || groups.includes(`/${group}`) ? [role] : [],
  );
  return given.find((one) => given.every((other) => includesRole(one, other)));
}
