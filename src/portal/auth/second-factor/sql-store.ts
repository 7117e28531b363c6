// The second factors in auth_db. A user has one row, so Galera's certification lets only one of two controllers accept
// the same code.

import type {PoolConnection, ResultSetHeader, RowDataPacket} from 'mysql2/promise';
import * as z from 'zod';
import {ensureSchema, type GaleraPool, numberOf} from '../database.ts';
import type {SecondFactor, SecondFactorStore} from './factor.ts';

const noSuchTable = 1146;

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
  /** The table is missing if the database was down when Auth started, or if an older backup has been restored since. */
  const withTable = async <T>(run: GaleraPool['read'], work: (sql: PoolConnection) => Promise<T>): Promise<T> => {
    try {
      return await run(work);
    } catch (error) {
      if (numberOf(error) !== noSuchTable) throw error;
      await ensureSchema(galera);
      return run(work);
    }
  };
  return {
    read: (userId) => withTable(galera.read, (sql) => readRow(sql, userId)),
    update: (userId, decide) =>
      withTable(galera.transaction, async (sql) => {
        const factor = await readRow(sql, userId, 'FOR UPDATE');
        if (factor === undefined) return undefined;
        const decision = await decide(factor);
        await writeRow(sql, userId, decision.next);
        return decision;
      }),
    enrol: (userId, epoch, factor) =>
      withTable(galera.transaction, async (sql) => {
        const raise = 'UPDATE users SET epoch = epoch + 1 WHERE id = ? AND epoch = ?';
        const [{affectedRows}] = await sql.execute<ResultSetHeader>(raise, [userId, epoch]);
        if (affectedRows === 1) await writeRow(sql, userId, factor);
        return affectedRows === 1;
      }),
    remove: (userId) =>
      withTable(galera.transaction, async (sql) => {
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
