// The eight web services with their ports, paths, body limits and credentials.

/** `api` serves JSON, `socket` serves WebSocket connections, and `pages` serves a built front end. */
type NameAndKind =
  | {readonly name: 'auth' | 'jobs' | 'files' | 'metrics' | 'realtime'; readonly kind: 'api' | 'socket'}
  | {readonly name: 'dashboard' | 'monitoring' | 'admin'; readonly kind: 'pages'};

export type WebServiceName = NameAndKind['name'];

export type WebService = NameAndKind & {
  readonly port: number;
  /** The path behind nginx, without a trailing slash. It is empty for the dashboard, which is the site's front page. */
  readonly path: string;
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

const defaultBodyBytes = 64 * 1024;

/** slurmctld accepts job scripts of up to 4 MiB (max_script_size), and the request also carries the job's options. */
const jobsBodyBytes = 4 * 1024 * 1024 + 256 * 1024;

/** A SAML response lists all groups of the person, in base64. */
const authBodyBytes = 256 * 1024;
/** An edited text of 1 MiB, which grows as JSON. */
const filesBodyBytes = 4 * 1024 * 1024;

/**
 * The size limit for a parsed request body. nginx enforces it too, because the service's own refusal would be lost when
 * the connection closes. Uploads have a separate limit in the settings.
 */
export function maxBodyBytes(service: WebServiceName): number {
  if (service === 'auth') return authBodyBytes;
  if (service === 'files') return filesBodyBytes;
  return service === 'jobs' ? jobsBodyBytes : defaultBodyBytes;
}

/** The same limits by service name, for the nginx template. */
export function maxBodyBytesByService(): Readonly<Record<string, number>> {
  return Object.fromEntries(webServices.map(({name}) => [name, maxBodyBytes(name)]));
}

/**
 * The credentials that systemd passes to a service. `alert_N` is the URL or password of the alert channel at index N.
 */
export type CredentialName =
  | 'jwt_seed'
  | 'session_key'
  | 'second_factor_key'
  | 'db_auth'
  | 'db_ca'
  | 'internal_tls'
  | 'redis'
  | 'cluster_key'
  | 'app_key'
  | 'oidc_secret'
  | 'saml_key'
  | 'proxy'
  | 'alert_heartbeat'
  | `alert_${number}`
  | `alert_${number}_${'headers' | 'body'}`;

/** At this address, nginx listens on each service's port too, and forwards to the other controllers with TLS. */
export const relayAddress = '127.0.0.2';

/** The name in the certificate with which every service responds to other controllers. */
export const internalTlsName = 'hpcha-internal';

/** The content of the file for the headers or the body of a webhook that has none. */
export const unsetCredential = 'null';

/** The realtime service has one health check per alert channel. Its name is this prefix and the channel's index. */
export const alertChannelCheck = 'alert-channel-';

/**
 * Holds one empty file for each controller whose alerts are silenced, or the file `all`. Its modification time is the
 * end of the silence.
 */
export const silencesDirectory = '/var/lib/hpcha/silences';
