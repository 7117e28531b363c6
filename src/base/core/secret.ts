// Secret values and references to them. A value prints as ••• everywhere. Plans and run logs contain only references.

import {createHash} from 'node:crypto';
import {tokenKey, tokenSeed} from './token-key.ts';

const inspectSymbol = Symbol.for('nodejs.util.inspect.custom');

/**
 * A value that must never appear in command arguments, a remote environment, a log, a plan's JSON or a recording, or on
 * a screen.
 */
export class Secret {
  readonly #value: string;

  constructor(value: string) {
    this.#value = value;
  }

  /**
   * Returns the value. Call it only to write the value to a file of mode 0600, to a protocol connection or to stdin.
   */
  reveal(): string {
    return this.#value;
  }

  toString(): string {
    return '•••';
  }

  toJSON(): string {
    return '•••';
  }

  [inspectSymbol](): string {
    return '•••';
  }
}

/**
 * The form in which a secret is inserted: as it is, as the hash that a server expects, as the public half of a key,
 * or as a key derived for a cluster's name (`token-seed/my-cluster`).
 */
export type SecretForm =
  | 'plain'
  | 'mysql-native'
  | 'sha256'
  | 'ssh-public'
  | 'certificate'
  | `token-seed/${string}`
  | `token-key/${string}`;

/**
 * Refers to a secret without containing it. `secret` is either a configuration path (`redis.password`,
 * `environment.DB_SLURM_PASSWORD`), or `generated.NAME` for a secret that is generated once and stored on the
 * controllers with mode 0600.
 */
export type SecretRef = {readonly secret: string; readonly form?: SecretForm};

export const generatedPrefix = 'generated.';
export const generatedSecretsDirectory = '/etc/hpcha/secrets';
/** While a generated secret is rotated, its new value is another generated secret, whose name has this suffix. */
export const nextValueSuffix = '.next';

/** The file in which every controller stores the secret `generated.NAME`. */
export function generatedSecretPath(name: string): string {
  return `${generatedSecretsDirectory}/${name.slice(generatedPrefix.length)}`;
}

/**
 * Text with references where secrets belong, used for file contents, SQL statements and stdin. Its plain strings are
 * safe to show.
 */
export type Content = readonly (string | SecretRef)[];

/** The secret values by name. They exist only in memory and in the pipe to the Runner. */
export type SecretValues = ReadonlyMap<string, Secret>;

/** The names of all secrets that a text refers to. */
export function secretsIn(content: Content): readonly string[] {
  return content.flatMap((part) => (typeof part === 'string' ? [] : [part.secret]));
}

/** The text for display, with ••• for every secret. */
export function maskContent(content: Content): string {
  return content.map((part) => (typeof part === 'string' ? part : '•••')).join('');
}

/** Inserts the secret values. If one is missing, it throws a plain Error that names the secret. */
export function revealContent(content: Content, values: SecretValues): string {
  return content
    .map((part) => {
      if (typeof part === 'string') return part;
      const value = values.get(part.secret);
      if (value === undefined) throw new Error(`no value for the secret "${part.secret}"`);
      return inForm(value.reveal(), part.form ?? 'plain');
    })
    .join('');
}

function inForm(value: string, form: SecretForm): string {
  const [kind, cluster = ''] = form.split('/');
  switch (kind) {
    case 'token-seed':
      return tokenSeed(value, cluster);
    case 'token-key':
      return tokenKey(value, cluster);
    case 'plain':
      return value;
    case 'ssh-public':
      return sshPublicKey(value);
    case 'certificate':
      return `${/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/.exec(value)?.[0] ?? ''}\n`;
    case 'sha256':
      return createHash('sha256').update(value).digest('hex');
    case 'mysql-native':
      // mysql_native_password stores '*' + HEX(SHA1(SHA1(password))) (MariaDB manual, PASSWORD()).
      return `*${createHash('sha1').update(createHash('sha1').update(value).digest()).digest('hex').toUpperCase()}`;
    default:
      throw new Error(`unknown secret form ${form}`);
  }
}

/** An unencrypted OpenSSH key has its public half at a fixed offset, and that of Ed25519 has 51 bytes (PROTOCOL.key). */
function sshPublicKey(privateKey: string): string {
  const body = Buffer.from(privateKey.replaceAll(/-----.*?-----/g, ''), 'base64');
  return `ssh-ed25519 ${body.subarray(43, 43 + 51).toString('base64')}`;
}
