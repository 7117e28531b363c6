// The settings of the web services, from /etc/hpcha/web/web.json. The file contains no secrets.

import {readFile} from 'node:fs/promises';
import path from 'node:path';
import * as z from 'zod';
import {HpchaError} from '../base/core/error.ts';
import {Secret} from '../base/core/secret.ts';
import {systemCode} from '../base/core/system-code.ts';
import type {CredentialName} from '../base/core/web/services.ts';
import {appsSchema} from '../engine/config/app-schema.ts';
import {webSchema} from '../engine/config/web-schema.ts';

export const webSettingsSchema = z.strictObject({
  cluster: z.string().min(1),
  /** This controller. */
  node: z.string().min(1),
  /** All controllers with web services, highest priority first. */
  controllers: z.array(z.strictObject({hostname: z.string(), address: z.string()})).min(1),
  /** Addresses on which a service listens: 127.0.0.1 and the controller's own. */
  listen: z.array(z.string()).min(1),
  vip: z.string(),
  /** The origins that browsers may use, the canonical one first. A port is included only if it is not 443. */
  origins: z.array(z.string().url()).min(1),
  /** Public key of the access tokens, base64url of the 32 bytes of Ed25519. */
  tokenKey: z.string().regex(/^[\w-]{43}$/),
  database: z.strictObject({host: z.string(), port: z.int(), name: z.string(), user: z.string()}),
  redis: z.strictObject({
    mode: z.enum(['sentinel', 'cluster']),
    masterName: z.string(),
    nodes: z.array(z.strictObject({host: z.string(), port: z.int()})).min(1),
  }),
  files: z.strictObject({
    /** The shared file system below which relative roots lie. */
    mount: z.string(),
    /** Further mounts that hold roots. Nothing outside of these and `mount` is served. */
    otherMounts: z.array(z.string()).optional(),
    /** The directory that contains `hpcha-web`, if that is not `mount`. */
    appsParent: z.string().optional(),
    /**
     * A user's root directories, where `{user}` is the Unix account. The first is created if it is
     * missing.
     */
    roots: z.array(z.string()).min(1),
    maxUploadBytes: z.int().positive(),
  }),
  slurm: z.strictObject({
    enabled: z.boolean(),
    /** The directory of sbatch, squeue and the other commands. */
    bin: z.string(),
  }),
  /** The URL of the proxy is the credential `proxy`. */
  outgoing: z
    .strictObject({caFile: z.string().optional(), hasProxy: z.boolean(), noProxy: z.array(z.string()).optional()})
    .optional(),
  prometheus: z.strictObject({url: z.string().url()}).nullable(),
  oidc: z
    .strictObject({
      issuer: z.string().url(),
      clientId: z.string(),
      claim: z.string().default('preferred_username'),
      scopes: z.array(z.string()).optional(),
      clientAuth: z.enum(['basic', 'post']).optional(),
      sessionHours: z.number().positive().optional(),
    })
    .nullable()
    .default(null),
  saml: webSchema.shape.saml,
  groups: webSchema.shape.groups,
  pam: webSchema.shape.pam,
  secondFactor: webSchema.shape.second_factor,
  /** `nodes` lists all compute nodes as a Slurm hostlist. */
  apps: appsSchema.extend({nodes: z.string()}).optional(),
});

export type WebSettings = z.output<typeof webSettingsSchema>;

export const settingsPath = '/etc/hpcha/web/web.json';

const hint = 'run hpcha-tui start --phase 6 to create it';

/** Rejects with `config`, naming the file and every invalid key. */
export async function loadWebSettings(file: string): Promise<WebSettings> {
  let text: string;
  try {
    text = await readFile(file, 'utf8');
  } catch (cause) {
    throw new HpchaError({code: 'config', where: file, what: 'the settings cannot be read', hint, cause});
  }
  const parsed = webSettingsSchema.safeParse(parseJson(file, text));
  if (parsed.success) return parsed.data;
  const faults = parsed.error.issues.map(({path, message}) => `${path.map(String).join('.') || 'file'}: ${message}`);
  throw new HpchaError({code: 'config', where: file, what: faults.join('; '), hint});
}

function parseJson(file: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new HpchaError({code: 'config', where: file, what: 'the settings are not JSON', hint, cause});
  }
}

/**
 * For an optional credential. Resolves to undefined if the unit does not have it, but rejects if it exists and cannot
 * be read, so that a fault does not look like a disabled feature.
 */
export async function ifGiven(requested: Promise<Secret>): Promise<Secret | undefined> {
  try {
    return await requested;
  } catch (thrown) {
    const cause = thrown instanceof Error ? thrown.cause : undefined;
    if (systemCode(cause) === 'ENOENT') return undefined;
    throw thrown;
  }
}

/** The reader rejects with `config` if the directory or the file is missing or empty. It removes a trailing newline. */
export function readCredentialsFrom(directory: string | undefined): (name: CredentialName) => Promise<Secret> {
  return async (name) => {
    if (directory === undefined || directory === '') {
      throw new HpchaError({
        code: 'config',
        where: `credential ${name}`,
        what: 'CREDENTIALS_DIRECTORY is not set',
        hint: 'start the service with systemd: systemctl start hpcha-web@NAME',
      });
    }
    const file = path.join(directory, name);
    let text: string;
    try {
      text = await readFile(file, 'utf8');
    } catch (cause) {
      throw new HpchaError({
        code: 'config',
        where: file,
        what: 'the credential cannot be read',
        hint: 'run hpcha-tui start --phase 6 to create it',
        cause,
      });
    }
    const value = text.replace(/\r?\n$/, '');
    if (value === '') throw new HpchaError({code: 'config', where: file, what: 'the credential is empty'});
    return new Secret(value);
  };
}
