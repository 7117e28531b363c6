// The `web` section.

import * as z from 'zod';
import {roles} from '../../base/core/web/accounts.ts';
import {appsSchema} from './app-schema.ts';
import {pamSchema, secondFactorSchema} from './sign-in-schema.ts';
import {domainName, ipv4, localPath, secret} from './value-schemas.ts';

const absolutePath = z.string().regex(/^\/[A-Za-z0-9_./-]*$/, 'an absolute path of letters, digits, _ . - and /');
/** A path that may contain {user}, without `.` or `..` components. */
const rootPattern = /^(?!.*(^|\/)\.{1,2}(\/|$))\/?([A-Za-z0-9_]|\{user\})([A-Za-z0-9_./-]|\{user\})*$/;
const httpsUrl = z.url({protocol: /^https$/, message: 'an https:// URL'});
const sessionHours = z
  .int()
  .min(1)
  .max(168)
  .optional()
  .describe('Hours after which a user must sign in at the provider again. Default: 8.');

const acmeSchema = z.strictObject({
  email: z.email().optional().describe('Contact address for notices from the CA.'),
  directory: httpsUrl
    .default('https://acme-v02.api.letsencrypt.org/directory')
    .describe("Directory URL of the ACME CA. The default is Let's Encrypt."),
  ca_file: absolutePath
    .optional()
    .describe('Path on the controllers of the CA certificates that verify a private ACME server.'),
});

const tlsSchema = z.strictObject({
  mode: z
    .enum(['self-signed', 'files', 'acme'])
    .default('self-signed')
    .describe('Source of the certificate. files requires cert_file and key_file; acme requires web.domain.'),
  cert_file: absolutePath
    .optional()
    .describe('Path on every controller of the certificate chain in PEM format, for mode files.'),
  key_file: absolutePath.optional().describe('Path on every controller of the private key, for mode files.'),
  acme: acmeSchema.prefault({}).describe('Settings for mode acme.'),
});

export const webSchema = z.strictObject({
  domain: domainName.optional().describe('DNS name of the portal. It should resolve to the VIP.'),
  public_addresses: z
    .array(ipv4)
    .optional()
    .describe('External IP addresses that a router forwards to the VIP, under which the portal is also reached.'),
  nginx_include: localPath
    .optional()
    .describe("Local file of additional nginx directives for the portal's server block."),
  apps: appsSchema
    .optional()
    .describe(
      'Desktops, notebooks, shells and job templates in the browser. Write apps: {} to enable them with the defaults.',
    ),
  session_secret: secret.optional().describe('Secret for portal sessions. Default: a generated secret.'),
  jwt_secret: secret
    .optional()
    .describe(
      'Secret from which the signing key of portal tokens is derived. Default: the variable JWT_SECRET_KEY, or a generated secret.',
    ),
  grafana_password: secret
    .optional()
    .describe(
      'Grafana administrator password. Grafana is deployed only if this is set and its package is available. Default: the variable GRAFANA_PASSWORD.',
    ),
  tls: tlsSchema.prefault({}).describe('The HTTPS certificate.'),
  ca_file: absolutePath
    .optional()
    .describe(
      'Path on every controller of a PEM file with CAs that alerts and single sign-on trust, in addition to the system trust store.',
    ),
  proxy: secret
    .optional()
    .describe(
      'URL of the HTTP proxy for alerts and single sign-on. It is treated as a secret. Default: the proxy in /etc/environment on each controller.',
    ),
  no_proxy: z
    .array(z.string().regex(/^(\*|[\w.:[\]-]+)$/, 'a host name, a domain such as .example.org, an IP address or *'))
    .optional()
    .describe('Hosts and domains that are reached without the proxy, in addition to localhost and the controllers.'),
  hsts: z
    .int()
    .min(0)
    .default(31_536_000)
    .describe('max-age of the Strict-Transport-Security header, in seconds. 0 omits the header.'),
  rate_limits: z
    .strictObject({
      general: z.int().min(1).max(10_000).default(10).describe('Limit for pages.'),
      auth: z
        .int()
        .min(1)
        .max(10_000)
        .default(5)
        .describe('Limit for the authentication API, except its session check.'),
      api: z.int().min(1).max(10_000).default(20).describe('Limit for the other APIs and the session check.'),
    })
    .prefault({})
    .describe('Requests per second that one client address may send. Short bursts are allowed in addition.'),
  files: z
    .strictObject({
      roots: z
        .array(z.string().regex(rootPattern, 'a directory such as home/{user} or /scratch/{user}, with no ..'))
        .min(1)
        .default(['home/{user}'])
        .describe(
          'Directories that a user can access. {user} stands for the Unix account, and home/{user} for its home directory. A path is relative to the Gluster mount point, or an absolute path on one of storage.mounts.',
        ),
      max_upload_gb: z.number().positive().max(10_000).default(50).describe('Maximum size of an uploaded file, in GB.'),
    })
    .prefault({})
    .describe("The portal's file manager."),
  metrics: z
    .strictObject({
      prometheus: z.boolean().default(true).describe('Run Prometheus on each controller to store the history.'),
      retention_days: z.int().min(1).max(3650).default(30).describe('Days of history that Prometheus keeps.'),
      retention_gb: z
        .int()
        .min(1)
        .max(10_000)
        .default(10)
        .describe('Maximum size of the history on each controller, in GB.'),
      alertmanagers: z
        .array(
          z
            .string()
            .refine(
              (url) => /^https?:\/\/[^@?#\s]+$/.test(url) && URL.canParse(url),
              'an http:// or https:// URL without a password or a query',
            ),
        )
        .optional()
        .describe('URLs of the Alertmanagers to which Prometheus sends the alerts of its rules.'),
    })
    .prefault({})
    .describe('History of metrics.'),
  oidc: z
    .strictObject({
      issuer: httpsUrl.describe('Issuer URL of the identity provider.'),
      client_id: z.string().min(1).describe('Client ID registered at the provider.'),
      client_secret: secret.optional().describe('Client secret. Omit it for a public client.'),
      claim: z.string().min(1).default('preferred_username').describe('Claim that contains the user name.'),
      scopes: z.array(z.string()).optional().describe('Scopes to request. Default: openid, profile and email.'),
      client_auth: z
        .enum(['basic', 'post'])
        .optional()
        .describe('How the client secret is sent. Default: post if the provider offers it, otherwise basic.'),
      session_hours: sessionHours,
    })
    .optional()
    .describe('Single sign-on with OpenID Connect. It cannot be combined with saml.'),
  saml: z
    .strictObject({
      metadata_url: httpsUrl
        .optional()
        .describe('Metadata URL of the identity provider. Without it, sso_url and certificate are required.'),
      idp_entity_id: z
        .string()
        .min(1)
        .optional()
        .describe('Entity ID of the provider. It is required if the metadata lists several providers.'),
      sso_url: httpsUrl.optional().describe('Single sign-on URL of the provider.'),
      certificate: z.string().min(1).optional().describe('Signing certificates of the provider, in PEM format.'),
      entity_id: z
        .string()
        .min(1)
        .optional()
        .describe('Entity ID of the portal. Default: the URL of its /api/auth/saml/metadata.'),
      attribute: z
        .string()
        .min(1)
        .default('uid')
        .describe('Name or FriendlyName of the attribute that contains the user name.'),
      encryption_key: secret.optional().describe('RSA private key for encrypted assertions, in PEM format.'),
      encryption_certificate: z
        .string()
        .min(1)
        .optional()
        .describe('Certificate of encryption_key, in PEM format. The portal publishes it in its metadata.'),
      session_hours: sessionHours,
    })
    .optional()
    .describe('Single sign-on with SAML. It cannot be combined with oidc.'),
  groups: z
    .strictObject({
      claim: z
        .string()
        .min(1)
        .default('groups')
        .describe('OIDC claim or SAML attribute that lists the groups. Dots select a nested claim.'),
      roles: z
        .record(z.string(), z.enum(roles))
        .default({})
        .describe('Groups that may sign in, each with its portal role.'),
      bind_unix: z
        .boolean()
        .default(false)
        .describe(
          'Let a new portal user act as the Unix account of the same name. Enable it only if users cannot choose their own name at the provider; otherwise they could act as another Unix user.',
        ),
      strip_domain: domainName
        .optional()
        .describe('With bind_unix, bind the user NAME@DOMAIN of this domain to the Unix account NAME.'),
    })
    .optional()
    .describe('Assign portal roles from the groups that the identity provider reports at each sign-in.'),
  pam: pamSchema.optional().describe("Sign-in with the controllers' Unix accounts through PAM. It is off by default."),
  second_factor: secondFactorSchema
    .optional()
    .describe('Codes from an authenticator app (TOTP), for users who sign in with a password or through PAM.'),
});
