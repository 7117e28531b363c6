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
  'search',
  'archive-check',
  'trash-list',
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
  const subject = request.kind === 'task' ? request.task : request;
  const about = {
    ...(request.kind === 'task' ? {task: request.task.task} : {}),
    ...('path' in subject ? {path: subject.path.slice(0, maxNameLength)} : {}),
    ...('names' in subject ? {names: subject.names.join('/').slice(0, maxNameLength)} : {}),
    ...('path' in subject && 'to' in subject ? {to: subject.to.slice(0, maxNameLength)} : {}),
    ...('id' in request ? {id: request.id} : {}),
    ...('offset' in request && request.kind === 'upload-append' ? {offset: request.offset} : {}),
  };
  // Eight characters identify a session. The full ID would let a reader of the journal request its revocation.
  const session8 = session.slice(0, 8);
  return JSON.stringify({audit: 'as', kind: request.kind, user, session: session8, unix, uid, ...about, outcome, ms});
}
