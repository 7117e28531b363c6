// `administrator reencrypt`, which `rotate second-factor` runs: encrypts every TOTP key with the newest credential.

import type {RowDataPacket} from 'mysql2/promise';
import {readCredentialsFrom} from '../../settings.ts';
import {type AdministratorIo, secretsFolder, withDatabase} from '../admin-context.ts';
import {ensureSchema} from '../database.ts';
import {decryptKey, encryptKey} from './encryption.ts';

/** A row that no key decrypts is left alone. Its user signs in with a recovery code, as before. */
export function reencryptSecondFactors(settingsFile: string, io: AdministratorIo): Promise<number> {
  const keys = {credential: readCredentialsFrom(secretsFolder), now: Date.now};
  return withDatabase(settingsFile, io, async (galera) => {
    await ensureSchema(galera);
    const unreadable = await galera.transaction(async (sql) => {
      const [rows] = await sql.query<RowDataPacket[]>('SELECT user_id, encrypted_key FROM second_factors FOR UPDATE');
      let count = 0;
      for (const row of rows) {
        const userId = String(row['user_id']);
        const key = await decryptKey(keys, userId, String(row['encrypted_key']));
        if (key === undefined) count += 1;
        else
          await sql.execute('UPDATE second_factors SET encrypted_key = ? WHERE user_id = ?', [
            await encryptKey(keys, userId, key),
            userId,
          ]);
      }
      return count;
    });
    if (unreadable > 0) io.stdout(`${unreadable} second factors were encrypted with an unknown key\n`);
    return 0;
  });
}
