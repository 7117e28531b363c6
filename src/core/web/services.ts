// The eight web services with their ports and paths, and the apps that come with them.

export type {SessionState} from './apps.ts'; // FORWARD
export {
  appFolders,
  appPackages,
  builtInApps,
  fieldTypes,
  heartbeatMs,
  isOver,
  sessionEnds,
  sessionPackages,
  sessionStates,
} from './apps.ts'; // FORWARD

export type WebServiceName = 'auth' | 'jobs' | 'files' | 'metrics' | 'realtime' | 'dashboard' | 'monitoring' | 'admin';

export type WebService = {
  readonly name: WebServiceName;
  readonly port: number;
  /** Path behind nginx, without a slash at its end; the dashboard's is empty, because it is the site's front. */
  readonly path: string;
  /** `api` answers JSON, `socket` speaks WebSocket, `pages` serves a built front end. */
  readonly kind: 'api' | 'socket' | 'pages';
};

export const webServices: readonly WebService[] = [
  {name: 'auth', port: 5000, path: '/api/auth', kind: 'api'},
  {name: 'jobs', port: 5001, path: '/api/jobs', kind: 'api'},
  {name: 'files', port: 5002, path: '/api/files', kind: 'api'},
  {name: 'metrics', port: 5003, path: '/api/monitoring', kind: 'api'},
  {name: 'realtime', port: 5010, path: '/ws', kind: 'socket'},
  {name: 'dashboard', port: 5173, path: '', kind: 'pages'},
  {name: 'monitoring', port: 5174, path: '/monitoring', kind: 'pages'},
  {name: 'admin', port: 5175, path: '/admin', kind: 'pages'},
];

const ordinaryBytes = 64 * 1024;

/** A job's script is text that people wrote: slurmctld takes 4 MiB of it (max_script_size), and there are options beside it. */
const jobsBytes = 4 * 1024 * 1024 + 256 * 1024;

/** Bytes of a body that is parsed; an upload is none, and has a limit of its own in the settings. */
export function bodyBytesOf(service: WebServiceName): number {
  return service === 'jobs' ? jobsBytes : ordinaryBytes;
}

/** The same by name, for a template. */
export function bodyBytesByName(): Readonly<Record<string, number>> {
  return Object.fromEntries(webServices.map(({name}) => [name, bodyBytesOf(name)]));
}

/** Secrets that systemd hands to a service. `alert_N`: address or password of the channel at that place. */
export type CredentialName =
  | 'jwt_seed'
  | 'session_key'
  | 'db_auth'
  | 'redis'
  | 'cluster_key'
  | 'oidc_secret'
  | `alert_${number}`;

/** One empty file for each controller that no alert is sent about, or `all`; its time of change is the end of that. */
export const silencesFolder = '/var/lib/hpcha/silences';
