// What a web service is told at its start: the settings file, /etc/hpcha/web/web.json, without secrets, and the credentials from systemd.

import {readFile} from 'node:fs/promises';
import path from 'node:path';
import * as z from 'zod';
import {appsSchema, webSchema} from '../config/web-schema.ts';
import {HpchaError} from '../core/error.ts';
import {Secret} from '../core/secret.ts';
import type {CredentialName} from '../core/web/services.ts';

export const webSettingsSchema = z.strictObject({
  cluster: z.string().min(1),
  /** This controller. */
  node: z.string().min(1),
  /** All controllers with web services, highest priority first. */
  controllers: z.array(z.strictObject({hostname: z.string(), address: z.string()})).min(1),
  /** Addresses on which a service listens: 127.0.0.1 and the controller's own. */
  listen: z.array(z.string()).min(1),
  vip: z.string(),
  /** Names and addresses under which browsers may ask; the first is the canonical one. Ports only where they are not 443. */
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
    /** The Gluster mount: nothing outside of it is served. */
    mount: z.string(),
    /** Roots of a user below the mount; `{user}` is the Unix account. The first one is made for a user who has none. */
    roots: z.array(z.string()).min(1),
    maxUploadBytes: z.int().positive(),
  }),
  slurm: z.strictObject({
    enabled: z.boolean(),
    /** Folder of sbatch, squeue and the others. */
    bin: z.string(),
  }),
  prometheus: z.strictObject({url: z.string().url()}).nullable(),
  oidc: z
    .strictObject({
      issuer: z.string().url(),
      clientId: z.string(),
      claim: z.string().default('preferred_username'),
      scopes: z.array(z.string()).optional(),
    })
    .nullable()
    .default(null),
  saml: webSchema.shape.saml,
  groups: webSchema.shape.groups,
  /** `nodes`: all compute nodes, folded. */
  apps: appsSchema.extend({nodes: z.string()}).optional(),
});

export type WebSettings = z.output<typeof webSettingsSchema>;

export const settingsPath = '/etc/hpcha/web/web.json';

// Reads and checks the settings file of the web services, so that a service that cannot work says why before it listens.

const hint = 'phase 6 writes it: hpcha-tui start --phase 6';

/** Rejects with `config`, naming the file and every key that is wrong. */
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

// Reads the secrets of a service from where systemd puts them ($CREDENTIALS_DIRECTORY, systemd.exec(5)); nowhere else.

/**
 * For a credential that not every cluster has. Resolves to undefined where the unit was not given it; rejects where it was, and it cannot
 * be read: what is broken must not look like what nobody wanted.
 */
export async function ifGiven(asked: Promise<Secret>): Promise<Secret | undefined> {
  try {
    return await asked;
  } catch (thrown) {
    const cause = thrown instanceof Error ? thrown.cause : undefined;
    if (cause instanceof Error && Reflect.get(cause, 'code') === 'ENOENT') return undefined;
    throw thrown;
  }
}

/** Rejects with `config` where the directory or the file is missing or empty; the value is trimmed of its last newline. */
export function readCredentialsFrom(directory: string | undefined): (name: CredentialName) => Promise<Secret> {
  return async (name) => {
    if (directory === undefined || directory === '') {
      throw new HpchaError({
        code: 'config',
        where: `credential ${name}`,
        what: 'CREDENTIALS_DIRECTORY is not set',
        hint: 'start the service by its unit: systemctl start hpcha-web@NAME',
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
        hint: 'phase 6 writes it: hpcha-tui start --phase 6',
        cause,
      });
    }
    const value = text.replace(/\r?\n$/, '');
    if (value === '') throw new HpchaError({code: 'config', where: file, what: 'the credential is empty'});
    return new Secret(value);
  };
}
