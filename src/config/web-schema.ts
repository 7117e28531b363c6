// The section `web`, and the file of an app or a job template (docs/apps.md).

import {parseDocument} from 'yaml';
import * as z from 'zod';
import {roles} from '../core/web/accounts.ts';
import {builtInApps, fieldTypes} from '../core/web/services.ts';
import {ipv4, localPath, secret} from './value-schemas.ts';
import {unixText} from './yaml-source.ts';

const words = z.string().min(1).max(120);
const message = z.union([words, z.strictObject({en: words, ko: words})]);
const value = z.union([z.string().max(4096), z.number()]);

export const appNameSchema = z.string().regex(/^[A-Za-z0-9][\w.-]{0,63}$/);

const fieldSchema = z.strictObject({
  label: message.optional(),
  type: z.enum(fieldTypes).default('text'),
  default: value.optional(),
  optional: z.boolean().default(false),
  min: z.number().optional(),
  max: z.number().optional(),
  choices: z.array(value).min(1).max(200).optional(),
});

export const appSchema = z.strictObject({
  title: message,
  /** Left out: a batch job, to which nobody connects. */
  serve: z.enum(['terminal', 'vnc', 'http']).optional(),
  strip_path: z.boolean().default(false),
  on: z.enum(['node', 'controller']).default('node'),
  role: z.enum(roles).default('user'),
  needs: z.array(words).max(32).default([]),
  /** Lower case, so that none is a variable that programs obey. */
  fields: z.record(z.string().regex(/^[a-z][a-z0-9_]{0,31}$/), fieldSchema).default({}),
  slurm: z.record(z.string(), value).default({}),
  script: z.string().min(1).max(16_000),
});

export type App = z.output<typeof appSchema>;
export type AppField = z.output<typeof fieldSchema>;

export const appsSchema = z.strictObject({
  built_in: z.array(z.enum(builtInApps)).default([...builtInApps]),
  own: z.record(appNameSchema, appSchema).default({}).describe('Further apps, by name.'),
  install: z.boolean().default(true).describe('What the built-in apps need, on nodes with node_type: viz.'),
  max_sessions: z.int().min(1).max(100).default(4).describe('Of one user at a time.'),
  idle_minutes: z
    .number()
    .min(0)
    .default(240)
    .describe('A session ends after so long without traffic or work; 0: never.'),
  port: z.int().min(1024).max(65_535).default(8443).describe('Where browsers reach apps that serve pages.'),
  images: z
    .string()
    .regex(/^(\/[\w.-]+)+$/)
    .default('/opt/apptainers')
    .describe('Folder of container images on the nodes.'),
});

/** The app, or the first thing that is wrong with its file. */
export function parseApp(bytes: Buffer): App | {readonly fault: string} {
  const document = parseDocument(unixText(bytes));
  try {
    if (document.errors[0] !== undefined) throw document.errors[0];
    const {data, error} = appSchema.safeParse(document.toJS());
    return data ?? {fault: [error.issues[0]?.path.join('.'), error.issues[0]?.message].filter(Boolean).join(': ')};
  } catch (thrown) {
    return {fault: String(thrown).replace(/^\w+: |:?\n.*/gs, '')};
  }
}

const absolutePath = z.string().regex(/^\/[A-Za-z0-9_./-]*$/, 'an absolute path of letters, digits, _ . - and /');
/** Ends up in nginx' and openssl's configuration: nothing that needs quoting in either. */
const domainName = z
  .string()
  .regex(/^(?=.{1,253}$)[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?(\.[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$/, {
    message: 'a domain name such as hpc.example.org',
  });
/** Folders divided by slashes, with {user} anywhere in them; neither `.` nor `..`. */
const rootPattern = /^(?!.*(^|\/)\.{1,2}(\/|$))([A-Za-z0-9_]|\{user\})([A-Za-z0-9_./-]|\{user\})*$/;
const httpsUrl = z.url({protocol: /^https$/, message: 'an https:// address'});

const acmeSchema = z.strictObject({
  email: z.email().optional().describe('Where the certificate authority writes to when a certificate is about to end.'),
  directory: httpsUrl.default('https://acme-v02.api.letsencrypt.org/directory'),
  ca_file: absolutePath
    .optional()
    .describe(
      "On the controllers: certificates that the authority's own address is checked with, for one of your own.",
    ),
});

const tlsSchema = z.strictObject({
  mode: z.enum(['self-signed', 'files', 'acme']).default('self-signed'),
  cert_file: absolutePath.optional().describe('files: the chain in PEM, at this path on every controller.'),
  key_file: absolutePath.optional().describe('files: its private key, at this path on every controller.'),
  acme: acmeSchema.prefault({}),
});

export const webSchema = z.strictObject({
  domain: domainName.optional().describe('The name that browsers use; it should resolve to the VIP.'),
  public_addresses: z.array(ipv4).optional().describe('Addresses that a router forwards to the VIP.'),
  nginx_include: localPath.optional().describe("A file of directives for the site's server block."),
  apps: appsSchema.optional().describe('Desktops, notebooks, shells and job templates in the browser.'),
  session_secret: secret.optional(),
  jwt_secret: secret.optional().describe('Default: environment.JWT_SECRET_KEY, else one is made.'),
  grafana_password: secret.optional().describe('Default: environment.GRAFANA_PASSWORD.'),
  tls: tlsSchema.prefault({}),
  hsts: z.int().min(0).default(31_536_000).describe('Seconds of Strict-Transport-Security; 0: the header is not sent.'),
  rate_limits: z
    .strictObject({
      general: z.int().min(1).max(10_000).default(10),
      auth: z.int().min(1).max(10_000).default(5),
      api: z.int().min(1).max(10_000).default(20),
    })
    .prefault({})
    .describe('Requests a second that one address may send; bursts beside.'),
  files: z
    .strictObject({
      roots: z
        .array(
          z
            .string()
            .regex(rootPattern, 'folders below the mount such as home/{user}, without / in front and without ..'),
        )
        .min(1)
        .default(['home/{user}'])
        .describe('What a user sees below the Gluster mount; {user} is the Unix account.'),
      max_upload_gb: z.number().positive().max(10_000).default(50),
    })
    .prefault({}),
  metrics: z
    .strictObject({
      prometheus: z.boolean().default(true).describe('A Prometheus on each controller that keeps the history.'),
      retention_days: z.int().min(1).max(3650).default(30),
      retention_gb: z.int().min(1).max(10_000).default(10),
    })
    .prefault({}),
  oidc: z
    .strictObject({
      issuer: httpsUrl,
      client_id: z.string().min(1),
      client_secret: secret.optional(),
      claim: z.string().min(1).default('preferred_username').describe('Claim that names the user.'),
      scopes: z.array(z.string()).optional().describe('Default: openid, profile, email.'),
    })
    .optional(),
  saml: z
    .strictObject({
      metadata_url: httpsUrl.optional().describe("The provider's; instead of sso_url and certificate."),
      sso_url: httpsUrl.optional(),
      certificate: z.string().min(1).optional().describe('With which the provider signs, in PEM.'),
      entity_id: z.string().min(1).optional().describe('Ours; default: the address of /api/auth/saml/metadata.'),
      attribute: z.string().min(1).default('uid').describe('Attribute that names the user.'),
    })
    .optional(),
  groups: z
    .strictObject({
      claim: z.string().min(1).default('groups'),
      roles: z
        .record(z.string(), z.enum(roles))
        .default({})
        .describe("The provider's groups that may sign in, each with its role."),
      bind_unix: z
        .boolean()
        .default(false)
        .describe('A new user acts as the Unix account of the same name. Only where nobody chooses their own name.'),
    })
    .optional(),
});
