// The audit log of portal users: who changed which user, and how. It is kept in auth_db, so all controllers share it.

import type {RowDataPacket} from 'mysql2/promise';
import * as z from 'zod';
import type {WebContext} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {type GaleraPool, withTables} from './database.ts';

export type UserEvent =
  | `user-${'added' | 'changed' | 'removed' | 'signed-out' | 'unlocked'}`
  | `password-${'changed' | 'reset'}`
  | `second-factor-${'set' | 'removed' | 'reset'}`
  | 'setup-code-issued';

const detailsSchema = z.record(z.string(), z.union([z.string(), z.boolean(), z.null()]));

/** `by` is a portal user, `groups` or `pam`. `details` has the new values of a change. */
export type UserRecord = {
  readonly at: number;
  readonly event: string;
  readonly user: string;
  readonly by: string;
  readonly details: z.output<typeof detailsSchema>;
};

export type HistoryQuery = {
  readonly before?: number | undefined;
  readonly text?: string | undefined;
  readonly limit: number;
};

type Change = {readonly user: string; readonly by: string; readonly from?: string; readonly details?: object};

/** The change has already been made, so a failure to store it does not fail the request. The journal has it too. */
export async function recordChange(
  {context, history}: {readonly context: WebContext; readonly history: UserHistory},
  event: UserEvent,
  {user, by, from, details = {}}: Change,
): Promise<void> {
  context.log('info', event, {...details, user, by, from});
  await history
    .add({at: context.now(), event, user, by, details: detailsSchema.parse(details)})
    .catch((error: unknown) => context.log('error', 'change-not-stored', {user, ...errorFields(error)}));
}

const rowSchema = z
  .object({
    format: z.literal(1),
    at: z.date(),
    event: z.string(),
    user: z.string(),
    actor: z.string(),
    details: z.string(),
  })
  .transform(
    ({at, event, user, actor, details}): UserRecord => ({
      ...{at: at.getTime(), event, user, by: actor},
      details: detailsSchema.parse(JSON.parse(details)),
    }),
  );

export function sqlUserHistory(galera: GaleraPool): UserHistory {
  return {
    add: ({at, event, user, by, details}) =>
      withTables(galera, 'transaction', async (sql) => {
        const insert = 'INSERT INTO user_changes SET format = 1, at = ?, event = ?, user = ?, actor = ?, details = ?';
        await sql.execute(insert, [new Date(at), event, user, by, JSON.stringify(details)]);
      }),
    list: ({before, text = '', limit}) =>
      withTables(galera, 'read', async (sql) => {
        const [rows] = await sql.query<RowDataPacket[]>(
          `SELECT * FROM user_changes WHERE at < ? AND LOCATE(?, CONCAT_WS(' ', user, actor, event, details)) > 0
           ORDER BY at DESC, id DESC LIMIT ?`,
          [new Date(before ?? Date.UTC(9999, 0)), text.trim(), limit],
        );
        return rows.map((row) => rowSchema.parse(row));
      }),
  };
}

export type UserHistory = {
  readonly add: (record: UserRecord) => Promise<void>;
  /** Newest first. */
  readonly list: (query: HistoryQuery) => Promise<readonly UserRecord[]>;
};
