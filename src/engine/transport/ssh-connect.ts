// Makes one SSH connection: TCP or a jump host, host key verification, and login.

import {connect as connectTcp} from 'node:net';
import type {Duplex} from 'node:stream';
import type {AnyAuthMethod, Client} from 'ssh2';
import type {HpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import {bounded} from './deadlines.ts';
import {messageOf} from './errors.ts';
import type {HostKeyCheck} from './host-keys.ts';
import {openHostKeyCheck} from './host-keys.ts';
import type {Identities, IdentitySettings} from './identities.ts';
import type {ConnectProgress} from './ssh-errors.ts';
import {authFailure, connectFailure, connectTimeout, withUnsupported} from './ssh-errors.ts';
import type {SshSettings} from './ssh-settings.ts';

const sockets = new WeakMap<Client, Duplex>();

/** ssh2's own `destroy` does nothing after `end`, and the socket then stays open until TCP gives up on a dead host. */
export function destroyConnection(client: Client): void {
  sockets.get(client)?.destroy();
}

/**
 * A dead peer is detected 4 s after its last response (ssh2 waits for count + 1 intervals), within the promised 5 s.
 */
export const keepalive = {intervalMs: 1000, count: 3} as const;

/** Opens the byte stream to the host's sshd through a jump host or a ProxyCommand. */
export type OpenVia = (signal: AbortSignal) => Promise<Duplex>;

/**
 * Resolves to a logged-in client. It uses keys, or only the password if one is given. Rejects within the configured
 * timeout with `unreachable`, `auth`, `host-key`, `config` or `cancelled`. The password is sent only after the host key
 * has been verified.
 */
export async function connectSsh(
  settings: SshSettings,
  via: OpenVia | undefined,
  progress: ConnectProgress,
  signal: AbortSignal,
  password?: Secret,
): Promise<Client> {
  // Loaded here so that the console's first frame does not wait for ssh2.
  const {findIdentities, newClient, passwordIdentity} = await import('./identities.ts');
  const [check, identities] = await Promise.all([
    openHostKeyCheck({
      where: settings.host,
      address: settings.address,
      port: settings.port,
      aliases: settings.aliases,
      files: settings.knownHosts,
      mode: settings.hostKey,
    }),
    password === undefined ? findIdentities(identitySettings(settings)) : passwordIdentity(settings.user, password),
  ]);
  const attempt = new ConnectAttempt(newClient(), settings, check, identities, progress);
  try {
    return await attempt.run(await via?.(signal), signal);
  } catch (thrown) {
    throw withUnsupported(thrown, settings);
  }
}

export function identitySettings(settings: SshSettings): IdentitySettings {
  const {user, identityFiles: files, identitiesOnly: only, agent} = settings;
  return {user, files, only, agent};
}

class ConnectAttempt {
  readonly #settings: SshSettings;
  readonly #check: HostKeyCheck;
  readonly #identities: Identities;
  readonly #client: Client;
  readonly #notes: string[] = [];
  readonly #progress: ConnectProgress;
  #refusal: unknown;
  /** The authentication methods that sshd accepts, known after its first rejection. */
  #acceptedMethods: readonly string[] = [];

  constructor(
    client: Client,
    settings: SshSettings,
    check: HostKeyCheck,
    identities: Identities,
    progress: ConnectProgress,
  ) {
    this.#client = client;
    this.#progress = progress;
    this.#settings = settings;
    this.#check = check;
    this.#identities = identities;
  }

  run(through: Duplex | undefined, signal: AbortSignal): Promise<Client> {
    const {connectTimeoutMs, host} = this.#settings;
    const onTimeout = (): HpchaError => connectTimeout(this.#settings, this.#progress.stage, connectTimeoutMs);
    return bounded<Client>({signal, timeoutMs: connectTimeoutMs, where: host, onTimeout}, (resolve, reject) => {
      const socket = through ?? this.#openTcp(reject);
      sockets.set(this.#client, socket);
      this.#listen(resolve, reject);
      const login = (): void => this.#login(socket, reject);
      if (through === undefined) socket.once('connect', login);
      else login();
      return () => {
        this.#client.destroy();
        socket.destroy();
      };
    });
  }

  #openTcp(reject: (error: unknown) => void): Duplex {
    const socket = connectTcp({host: this.#settings.address, port: this.#settings.port, noDelay: true});
    socket.on('error', (error) => reject(connectFailure(this.#settings, this.#progress.stage, error)));
    return socket;
  }

  #login(socket: Duplex, reject: (error: unknown) => void): void {
    const {user} = this.#settings;
    this.#progress.stage = 'banner';
    try {
      this.#client.connect({
        sock: socket,
        username: user,
        // Our own timeout covers the whole attempt.
        readyTimeout: 0,
        keepaliveInterval: keepalive.intervalMs,
        keepaliveCountMax: keepalive.count,
        algorithms: {serverHostKey: this.#check.algorithms},
        hostVerifier: (key: Buffer, verify: (valid: boolean) => void) => this.#verify(key, verify),
        authHandler: this.#nextMethod([...this.#identities.methods]),
      });
    } catch (error) {
      reject(connectFailure(this.#settings, this.#progress.stage, error));
      return;
    }
    socket.once('data', () => {
      if (this.#progress.stage === 'banner') this.#progress.stage = 'handshake';
    });
  }

  #nextMethod(methods: AnyAuthMethod[]): (left: readonly string[] | null) => AnyAuthMethod | false {
    return (left) => {
      this.#acceptedMethods = left ?? this.#acceptedMethods;
      const next = methods.shift();
      // PAM would prompt for the same password, and a wrong one must not count twice (pam_faillock).
      if (next?.type === 'keyboard-interactive' && this.#acceptedMethods.includes('password')) return false;
      return next ?? false;
    };
  }

  #verify(key: Buffer, verify: (valid: boolean) => void): void {
    this.#check.verify(key).then(
      () => verify(true),
      (error: unknown) => {
        this.#refusal = error;
        verify(false);
      },
    );
  }

  #listen(resolve: (client: Client) => void, reject: (error: unknown) => void): void {
    const client = this.#client;
    client.on('handshake', () => {
      this.#progress.stage = 'login';
    });
    client.on('error', (error) => {
      if (this.#isNonFatal(error)) this.#notes.push(messageOf(error));
      else reject(this.#failure(error));
    });
    client.on('close', () => reject(this.#failure(new Error('closed by the remote host'))));
    client.once('ready', () => {
      client.setNoDelay(true);
      resolve(client);
    });
  }

  /** ssh2 reports an unresponsive agent or a failed signature as an error, and then continues with the next key. */
  #isNonFatal(error: Error & {level?: string}): boolean {
    return error.level === 'agent' || (error.level === 'client-authentication' && !isExhausted(error));
  }

  #failure(error: Error): unknown {
    if (this.#refusal !== undefined) return this.#refusal;
    if (
      isExhausted(error) ||
      (this.#progress.stage === 'login' && /Too many authentication failures/i.test(error.message))
    ) {
      const notes = [...this.#notes, ...(isExhausted(error) ? [] : [messageOf(error)])];
      return authFailure(this.#settings, this.#identities, {notes, acceptedMethods: this.#acceptedMethods});
    }
    return connectFailure(this.#settings, this.#progress.stage, error);
  }
}

function isExhausted(error: Error): boolean {
  return error.message === 'All configured authentication methods failed';
}
