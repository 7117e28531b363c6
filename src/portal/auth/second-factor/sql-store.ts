// The second factors in auth_db. A user has one row, so Galera's certification lets only one of two controllers accept
// the same code.

import type {PoolConnection, ResultSetHeader, RowDataPacket} from 'mysql2/promise';
import * as z from 'zod';
import {type GaleraPool, withTables} from '../database.ts';
import type {SecondFactor, SecondFactorStore} from './factor.ts';

const rowSchema = z
  .object({
    format: z.literal(1),
    encrypted_key: z.string(),
    last_step: z.coerce.number(),
    recovery_hashes: z.string(),
    failures: z.coerce.number(),
  })
  .transform(
    (row): SecondFactor => ({
      encryptedKey: row.encrypted_key,
      lastStep: row.last_step,
      recoveryHashes: row.recovery_hashes.split(' ').filter((hash) => hash !== ''),
      failures: row.failures,
    }),
  );

export function sqlSecondFactors(galera: GaleraPool): SecondFactorStore {
  return {
    failuresOf: (userIds) =>
      withTables(galera, 'read', async (sql) => {
        const select = 'SELECT user_id, failures FROM second_factors WHERE user_id IN (?)';
        const [rows] = await sql.query<RowDataPacket[]>(select, [['0', ...userIds]]);
        return new Map(rows.map((row) => [String(row['user_id']), Number(row['failures'])]));
      }),
    read: (userId) => withTables(galera, 'read', (sql) => readRow(sql, userId)),
    update: (userId, decide) =>
      withTables(galera, 'transaction', async (sql) => {
        const factor = await readRow(sql, userId, 'FOR UPDATE');
        if (factor === undefined) return undefined;
        const decision = await decide(factor);
        await writeRow(sql, userId, decision.next);
        return decision;
      }),
    enrol: (userId, epoch, factor) =>
      withTables(galera, 'transaction', async (sql) => {
        const raise = 'UPDATE users SET epoch = epoch + 1 WHERE id = ? AND epoch = ?';
        const [{affectedRows}] = await sql.execute<ResultSetHeader>(raise, [userId, epoch]);
        if (affectedRows === 1) await writeRow(sql, userId, factor);
        return affectedRows === 1;
      }),
    remove: (userId) =>
      withTables(galera, 'transaction', async (sql) => {
        await sql.execute('DELETE FROM second_factors WHERE user_id = ?', [userId]);
      }),
  };
}

async function readRow(sql: PoolConnection, userId: string, lock = ''): Promise<SecondFactor | undefined> {
  const [[row]] = await sql.execute<RowDataPacket[]>(`SELECT * FROM second_factors WHERE user_id = ? ${lock}`, [
    userId,
  ]);
  return row === undefined ? undefined : rowSchema.parse(row);
}

async function writeRow(sql: PoolConnection, userId: string, factor: SecondFactor): Promise<void> {
  const columns = 'format = 1, encrypted_key = ?, last_step = ?, recovery_hashes = ?, failures = ?';
  const values = [factor.encryptedKey, factor.lastStep, factor.recoveryHashes.join(' '), factor.failures];
  await sql.execute(`INSERT INTO second_factors SET user_id = ?, ${columns} ON DUPLICATE KEY UPDATE ${columns}`, [
    userId,
    ...values,
    ...values,
  ]);
}
