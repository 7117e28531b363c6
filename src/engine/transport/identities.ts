// Finds the SSH keys to log in with, from ssh-agent and from files, and explains why a key cannot be used.

import type {AnyAuthMethod, IdentityCallback, KeyboardInteractiveAuthMethod, ParsedKey, PublicKeyEntry} from 'ssh2';
import ssh2 from 'ssh2';
import type {Text} from '../../base/core/message.ts';
import type {Secret} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import {messageOf} from './errors.ts';
import {fingerprint} from './known-hosts.ts';
import {readOptional} from './read-optional.ts';

export type IdentitySettings = {
  readonly user: string;
  /**
   * The private keys in the order in which to try them. A missing file is reported only if it was configured
   * explicitly.
   */
  readonly files: readonly {readonly path: string; readonly isExplicit: boolean}[];
  /** Use only those keys of the agent that match `files` (IdentitiesOnly). */
  readonly only: boolean;
  /** SSH_AUTH_SOCK. */
  readonly agent: string | undefined;
};

export type Identities = {
  readonly methods: readonly AnyAuthMethod[];
  /** Descriptions of the methods that will be tried. */
  readonly tried: readonly string[];
  /** Descriptions of the keys that cannot be used, with what to do about them. */
  readonly skipped: readonly Text[];
};

/** Returns the public keys in the order in which they will be offered. An unresponsive agent contributes none. */
export async function offeredKeys({methods}: Identities): Promise<readonly Buffer[]> {
  const keys = await Promise.all(
    methods.map(async (method): Promise<readonly Buffer[]> => {
      if (method.type === 'agent' && method.agent instanceof OrderedAgent) return method.agent.publicKeys();
      if (method.type !== 'publickey' || typeof method.key === 'string' || Buffer.isBuffer(method.key)) return [];
      return [method.key.getPublicSSH()];
    }),
  );
  return keys.flat();
}

/** Logs in by password instead of keys, either directly or through a single hidden PAM prompt. */
export function passwordIdentity(user: string, password: Secret): Identities {
  const prompt: KeyboardInteractiveAuthMethod['prompt'] = (_name, _instructions, _language, prompts, finish) => {
    const [only, ...more] = prompts;
    // Any other prompt, such as a one-time code or a new password, gets no response.
    finish(only !== undefined && more.length === 0 && only.echo !== true ? [password.reveal()] : []);
  };
  return {
    methods: [
      {type: 'password', username: user, password: password.reveal()},
      {type: 'keyboard-interactive', username: user, prompt},
    ],
    tried: ['the password'],
    skipped: [],
  };
}

type FileKey = {
  readonly path: string;
  readonly isExplicit: boolean;
  readonly blob?: Buffer;
  readonly key?: ParsedKey;
  readonly problem?: Text;
};

/**
 * The order is: configured key files, the agent, default key files. That way neither a full agent nor an unrelated
 * default key uses up the server's MaxAuthTries (6) before the right key is offered.
 */
export async function findIdentities(settings: IdentitySettings): Promise<Identities> {
  const keys = (await Promise.all(settings.files.map(readKey))).filter((one) => one !== undefined);
  const usable = keys.filter((one) => one.key !== undefined);
  const blobs = keys.flatMap((one) => (one.blob === undefined ? [] : [one.blob]));
  const {user} = settings;
  const fileMethod = ({key}: FileKey): AnyAuthMethod[] =>
    key === undefined ? [] : [{type: 'publickey', username: user, key}];
  const agentMethod: AnyAuthMethod[] =
    settings.agent === undefined
      ? []
      : [{type: 'agent', username: user, agent: new OrderedAgent(settings.agent, blobs, settings.only)}];
  const explicitKeys = usable.filter((one) => one.isExplicit);
  const defaultKeys = usable.filter((one) => !one.isExplicit);
  return {
    methods: [...explicitKeys.flatMap(fileMethod), ...agentMethod, ...defaultKeys.flatMap(fileMethod)],
    tried: [
      ...explicitKeys.map(nameKey),
      ...(settings.agent === undefined ? [] : ['ssh-agent (SSH_AUTH_SOCK)']),
      ...defaultKeys.map(nameKey),
    ],
    skipped: keys.flatMap((one) => (one.problem === undefined ? [] : [one.problem])),
  };
}

function nameKey({path, blob}: FileKey): string {
  return blob === undefined ? path : `${path} (${fingerprint(blob)})`;
}

async function readKey({path, isExplicit}: {path: string; isExplicit: boolean}): Promise<FileKey | undefined> {
  let text: string | undefined;
  try {
    text = await readOptional(path);
  } catch (error) {
    return {path, isExplicit, problem: messageOf(error)};
  }
  if (text === undefined)
    return isExplicit ? {path, isExplicit, problem: t('{path} does not exist', {path})} : undefined;
  const blob = publicBlob(await readOptional(`${path}.pub`).catch(() => undefined));
  const key = ssh2.utils.parseKey(text);
  if (key instanceof Error)
    return {path, isExplicit, ...(blob === undefined ? {} : {blob}), problem: keyProblem(path, key)};
  const first = Array.isArray(key) ? (key[0] as ParsedKey | undefined) : key;
  if (first === undefined || !first.isPrivateKey())
    return {path, isExplicit, problem: t('{path} is not a private key', {path})};
  return {path, isExplicit, key: first, blob: first.getPublicSSH()};
}

function publicBlob(text: string | undefined): Buffer | undefined {
  const encoded = text?.trim().split(/\s+/)[1];
  return encoded === undefined ? undefined : Buffer.from(encoded, 'base64');
}

function keyProblem(path: string, error: Error): Text {
  if (/encrypted/i.test(error.message))
    return t('{path} is encrypted: load it into ssh-agent (ssh-add {path})', {path});
  return t('{path} cannot be read as a private key: {why}', {path, why: messageOf(error)});
}

/** The user's ssh-agent, which offers the keys that match our files first, or exclusively. */
class OrderedAgent extends ssh2.OpenSSHAgent {
  readonly #wanted: readonly Buffer[];
  readonly #only: boolean;

  constructor(socket: string, wanted: readonly Buffer[], only: boolean) {
    super(socket);
    this.#wanted = wanted;
    this.#only = only;
  }

  publicKeys(): Promise<readonly Buffer[]> {
    return new Promise((resolve) => {
      this.getIdentities((error, keys) => {
        resolve(error instanceof Error ? [] : (keys ?? []).map(publicBytes));
      });
    });
  }

  override getIdentities(callback: IdentityCallback<ParsedKey>): void {
    super.getIdentities((error, keys) => {
      if (error !== undefined && error !== null) {
        callback(error);
        return;
      }
      const isWanted = (key: ParsedKey | PublicKeyEntry): boolean => {
        const blob = publicBytes(key);
        return this.#wanted.some((wanted) => wanted.equals(blob));
      };
      const all = keys ?? [];
      const first = all.filter(isWanted);
      callback(null, this.#only ? first : [...first, ...all.filter((key) => !isWanted(key))]);
    });
  }
}

function publicBytes(key: ParsedKey | PublicKeyEntry): Buffer {
  if ('getPublicSSH' in key) return key.getPublicSSH();
  const inner = 'pubKey' in key.pubKey ? key.pubKey.pubKey : key.pubKey;
  if (Buffer.isBuffer(inner)) return inner;
  return typeof inner === 'string' ? Buffer.from(inner, 'base64') : inner.getPublicSSH();
}

export function newClient(): ssh2.Client {
  return new ssh2.Client();
}
