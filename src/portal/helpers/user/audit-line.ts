// Formats the audit entry for a request that the helper served as a user.

import {quietJobKinds} from '../../jobs/requests.ts';
import type {AsRequest} from './protocol.ts';

/** Pages poll these requests, which change nothing and return no file content. They are logged only if they fail. */
const quietKinds: ReadonlySet<AsRequest['kind']> = new Set<AsRequest['kind']>([
  'roots',
  'disk-usage',
  'list',
  'stat',
  'free-path',
  'uploads',
  'upload-status',
  ...quietJobKinds,
  'apps',
  'sessions',
]);

export type AuditEntry = {
  readonly user: string;
  readonly session: string;
  readonly unix: string;
  readonly uid: number;
  readonly request: AsRequest;
  /** `done`, or the code of the refusal. */
  readonly outcome: string;
  readonly ms: number;
};

const maxNameLength = 512;

/**
 * The line without its newline, or null if nothing is logged. JSON escapes control characters, so a file name cannot
 * forge a line.
 */
export function auditLine(entry: AuditEntry): string | null {
  const {request, user, session, unix, uid, outcome, ms} = entry;
  // A read with `If-None-Match: *` returns no content.
  const isQuiet = quietKinds.has(request.kind) || (request.kind === 'read' && request.ifNoneMatch === '*');
  if (outcome === 'done' && isQuiet) return null;
  const about = {
    ...('path' in request ? {path: request.path.slice(0, maxNameLength)} : {}),
    ...(request.kind === 'move' ? {to: request.to.slice(0, maxNameLength)} : {}),
    ...('id' in request ? {id: request.id} : {}),
    ...('offset' in request && request.kind === 'upload-append' ? {offset: request.offset} : {}),
  };
  // Eight characters identify a session. The full ID would let a reader of the journal request its revocation.
  const session8 = session.slice(0, 8);
  return JSON.stringify({audit: 'as', kind: request.kind, user, session: session8, unix, uid, ...about, outcome, ms});
}
