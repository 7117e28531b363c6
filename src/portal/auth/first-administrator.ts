// Creates the first administrator, unless one already exists.

import type {ResultSetHeader, RowDataPacket} from 'mysql2/promise';
import type {Secret} from '../../base/core/secret.ts';
import type {GaleraPool} from './database.ts';
import {hashPassword} from './passwords.ts';

/** Whether auth_db has an enabled administrator. Returns one row with `0` or `1`. */
export const anyAdminQuery = "SELECT EXISTS (SELECT 1 FROM users WHERE role = 'admin' AND disabled = 0) AS there";

/** Inserts the administrator unless one exists. Its parameters are the name and the password hash. */
export const firstAdminStatement =
  "INSERT INTO users (name, display_name, role, password_hash, must_change) SELECT ?, 'Administrator', 'admin', ?, 1 " +
  "FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM users WHERE role = 'admin' AND disabled = 0)";

/** The statement and values that insert the first administrator, who must change the password at the first sign-in. */
export async function firstAdminRows(
  name: string,
  password: Secret,
): Promise<{readonly statement: string; readonly values: readonly [string, string]}> {
  return {statement: firstAdminStatement, values: [name, await hashPassword(password)]};
}

/** Resolves to whether the administrator was created. */
export async function makeFirstAdmin(galera: GaleraPool, name: string, password: Secret): Promise<boolean> {
  const {statement, values} = await firstAdminRows(name, password);
  return galera.transaction(async (sql) => {
    // If two nodes do this concurrently, Galera certification lets only one of them update the guard row.
    await sql.execute('UPDATE admin_guard SET changes = changes + 1 WHERE id = 1');
    const [done] = await sql.execute<ResultSetHeader>(statement, [...values]);
    return done.affectedRows === 1;
  });
}
export const firstAdministratorName = 'admin';

export function anyAdmin(galera: GaleraPool): Promise<boolean> {
  return galera.transaction(async (sql) => {
    const [rows] = await sql.query<RowDataPacket[]>(anyAdminQuery);
    return Number(rows[0]?.['there'] ?? 0) === 1;
  });
}
