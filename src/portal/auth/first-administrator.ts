// Creates the first administrator, unless one already exists.

import type {ResultSetHeader, RowDataPacket} from 'mysql2/promise';
import type {Secret} from '../../base/core/secret.ts';
import type {GaleraPool} from './database.ts';
import {hashPassword} from './passwords.ts';

/** A local administrator can sign in while the directory or the identity provider is down. */
type AdminKind = 'any' | 'local';

const enabledAdmins = "SELECT 1 FROM users WHERE role = 'admin' AND disabled = 0";
const selectAdmins: Readonly<Record<AdminKind, string>> = {
  any: enabledAdmins,
  local: `${enabledAdmins} AND oidc_subject IS NULL AND password_hash IS NOT NULL`,
};

/** Whether auth_db has an enabled administrator of that kind. Returns one row with `0` or `1`. */
export function anyAdminQuery(kind: AdminKind): string {
  return `SELECT EXISTS (${selectAdmins[kind]}) AS there`;
}

/** Resolves to whether the administrator was created, who must change the password at the first sign-in. */
export async function makeFirstAdmin(
  galera: GaleraPool,
  name: string,
  password: Secret,
  kind: AdminKind,
): Promise<boolean> {
  const statement =
    "INSERT INTO users (name, display_name, role, password_hash, must_change) SELECT ?, 'Administrator', 'admin', ?, 1 " +
    `FROM DUAL WHERE NOT EXISTS (${selectAdmins[kind]})`;
  const values = [name, await hashPassword(password)];
  return galera.transaction(async (sql) => {
    // If two nodes do this concurrently, Galera certification lets only one of them update the guard row.
    await sql.execute('UPDATE admin_guard SET changes = changes + 1 WHERE id = 1');
    const [done] = await sql.execute<ResultSetHeader>(statement, values);
    return done.affectedRows === 1;
  });
}
export const firstAdministratorName = 'admin';

export function anyAdmin(galera: GaleraPool, kind: AdminKind): Promise<boolean> {
  return galera.transaction(async (sql) => {
    const [rows] = await sql.query<RowDataPacket[]>(anyAdminQuery(kind));
    return Number(rows[0]?.['there'] ?? 0) === 1;
  });
}
