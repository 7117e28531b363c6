// The `sql` operation runs statements on the controller's own MariaDB server, unless a query already returns the
// expected rows.

import type {SqlOperation} from '../../../base/core/operation.ts';
import {maskContent, revealContent} from '../../../base/core/secret.ts';
import type {SqlRow} from '../../transport/host.ts';
import {inspectTimeoutMs, type OperationKind} from './contract.ts';

export const sqlKind: OperationKind<SqlOperation> = {
  async inspect(operation, {inspector, secrets}, signal) {
    const query = revealContent(operation.look.query, secrets);
    const rows = await inspector.query(query, signal, {timeoutMs: inspectTimeoutMs});
    if (rowsAsText(rows) === revealContent(operation.look.expect, secrets).trim()) return {needed: false};
    const diff = operation.statements.map((statement) => `sql: ${maskContent(statement)}\n`).join('');
    return {needed: true, diff};
  },

  async apply(operation, context, signal) {
    for (const statement of operation.statements) {
      await context.writer.sql(revealContent(statement, context.secrets), context.permit, signal, {
        timeoutMs: context.timeoutMs,
      });
    }
    return {};
  },
};

/** Formats rows for comparison with `expect`: tabs between columns, newlines between rows, and `NULL` for null. */
export function rowsAsText(rows: readonly SqlRow[]): string {
  return rows
    .map((row) =>
      Object.values(row)
        .map((value) => value ?? 'NULL')
        .join('\t'),
    )
    .join('\n')
    .trim();
}
