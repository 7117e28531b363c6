// Decides at which origin a browser reaches a session's pages (docs/decisions/0033-one-origin-per-app-session.md).
// A user can create a session directory with any name, so the origin always depends on the Unix account too.

import {createHash, randomBytes} from 'node:crypto';
import {type AppAddressing, sessionPortsOf} from '../../base/core/web/app-ports.ts';

const hashOf = (unix: string, text: string): string => createHash('sha256').update(`${unix}/${text}`).digest('hex');

/**
 * An ID consists of the port (4 digits), a random part (6) and a checksum over the account (6). Without the checksum,
 * another user could copy the ID, plant their own cookie, and so serve their scripts into the owner's open page.
 */
export function sessionIdFor(unix: string, port: number): string {
  return withChecksum(unix, port.toString(16).padStart(4, '0') + randomBytes(3).toString('hex'));
}

function withChecksum(unix: string, start: string): string {
  return start + hashOf(unix, start).slice(0, 6);
}

/** A session has the shared port if it has a host name, or if it was started without a port of the current range. */
export function portOfSession(apps: AppAddressing, unix: string, id: string): number {
  const port = Number.parseInt(id.slice(0, 4), 16);
  return id === withChecksum(unix, id.slice(0, 10)) && sessionPortsOf(apps).includes(port) ? port : apps.port;
}

/** `portalName` is the host name or address by which the browser reaches the portal. */
export function originOfSession(apps: AppAddressing, unix: string, id: string, portalName: string): string {
  const name = apps.domain === undefined ? portalName : `${hashOf(unix, id).slice(0, 32)}.${apps.domain}`;
  return `https://${name.toLowerCase()}:${portOfSession(apps, unix, id)}`;
}

export function isSessionHostName({domain}: AppAddressing, name: string): boolean {
  return domain !== undefined && /^[0-9a-f]{32}\./.test(name) && name.slice(33) === domain.toLowerCase();
}

/** The portal's route that opens a session. It requires a query, which the return path of a sign-in cannot have. */
export function openingPath(id: string, to = `/app/${id}/`): string {
  return `/api/jobs/sessions/${id}/open?to=${encodeURIComponent(to)}`;
}
