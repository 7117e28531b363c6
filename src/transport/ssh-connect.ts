// Makes one SSH connection: TCP or a jump host, host key verification, and login.

import {connect as connectTcp} from 'node:net';
import type {Duplex} from 'node:stream';
import type {AnyAuthMethod, Client} from 'ssh2';
import {HpchaError, isHpchaError} from '../core/error.ts';
import {joinTexts, type Text} from '../core/message.ts';
import type {Secret} from '../core/secret.ts';
import {type PhraseId, phraseOf, t} from '../text/phrases.ts';
import {bounded, inSeconds, messageOf, systemCode} from './errors.ts';
import {type HostKeyCheck, openHostKeyCheck} from './host-keys.ts';
import type {Identities, IdentitySettings} from './identities.ts';
import type {SshSettings} from './ssh-settings.ts';

/** The stage that a connection attempt has reached. */
export type ConnectStage = 'tcp' | 'banner' | 'handshake' | 'login';

/** Updated by the attempt, and read by callers that time out while waiting for it. */
export type ConnectProgress = {stage: ConnectStage};

export type ConnectTarget = {
  readonly host: string;
  readonly address: string;
  readonly port: number;
  readonly user: string;
};

const tcpFailures: Readonly<Record<string, {readonly what: PhraseId; readonly hint: Text}>> = {
  ECONNREFUSED: {
    what: '{name} refused the connection',
    hint: t('the host is up but sshd is not listening; run systemctl status ssh on the server console'),
  },
  EHOSTUNREACH: {
    what: '{name} is unreachable (no route to host)',
    hint: t('check power and network, and ping the host from another host on its subnet'),
  },
  ENETUNREACH: {
    what: '{name} is unreachable (network is unreachable)',
    hint: t('check the routing on the local host with ip route get'),
  },
  ETIMEDOUT: {
    what: '{name} did not respond (connection timed out)',
    hint: t('check whether the host is powered off, disconnected or blocked by a firewall'),
  },
  ECONNRESET: {
    what: '{name} reset the connection before login',
    hint: t('check whether sshd is overloaded (MaxStartups) or a firewall resets the connection'),
  },
  EPIPE: {
    what: '{name} closed the connection before login',
    hint: t('check whether sshd is overloaded (MaxStartups) or a firewall resets the connection'),
  },
  ENOTFOUND: {
    what: 'could not resolve the host name of {name}',
    hint: t('use the IP address, or add a HostName entry to ~/.ssh/config'),
  },
  EAI_AGAIN: {
    what: 'temporary failure in name resolution for {name}',
    hint: t('use the IP address, or check the DNS servers'),
  },
};

/**
 * The error for a timeout. A hung sshd accepts TCP but sends nothing, which must not be reported as a powered-off host.
 */
export function connectTimeout(target: ConnectTarget, stage: ConnectStage, ms: number): HpchaError {
  const name = `${target.address}:${target.port}`;
  const messages: Readonly<Record<ConnectStage, readonly [Text, Text]>> = {
    tcp: [
      t('{place} did not respond within {seconds} s', {place: name, seconds: inSeconds(ms)}),
      t('check whether the host is powered off, disconnected or blocked by a firewall'),
    ],
    banner: [
      t('{place} accepts connections, but sshd sent no banner within {seconds} s', {
        place: name,
        seconds: inSeconds(ms),
      }),
      t('sshd may be hung or the host overloaded; check the server console. Open SSH sessions may still work'),
    ],
    handshake: [
      t('{place} did not finish the key exchange within {seconds} s', {place: name, seconds: inSeconds(ms)}),
      t('check the load on the host and on the network'),
    ],
    login: [
      t('{place} did not finish the login of {user} within {seconds} s', {
        place: name,
        user: target.user,
        seconds: inSeconds(ms),
      }),
      t('check whether sshd is waiting for PAM or DNS (UseDNS), or the disk is full'),
    ],
  };
  const [what, hint] = messages[stage];
  return new HpchaError({code: 'unreachable', where: target.host, what, hint});
}

export function connectFailure(target: ConnectTarget, stage: ConnectStage, thrown: unknown): HpchaError {
  if (isHpchaError(thrown)) return thrown;
  const name = `${target.address}:${target.port}`;
  const known = tcpFailures[systemCode(thrown) ?? ''];
  if (known !== undefined) {
    return new HpchaError({
      code: 'unreachable',
      where: target.host,
      what: phraseOf(known.what, {name}),
      hint: known.hint,
      cause: thrown,
    });
  }
  const closed =
    stage === 'banner'
      ? t('{name} closed the connection before login', {name})
      : t('{place} closed the connection ({why})', {place: name, why: messageOf(thrown)});
  return new HpchaError({
    code: 'unreachable',
    where: target.host,
    what: closed,
    hint: t('check the sshd log on that host: journalctl -u ssh (MaxStartups, DenyUsers, algorithms)'),
  });
}

/** The messages received during a failed login, and the authentication methods that sshd accepts. */
export type Refusal = {readonly notes: readonly string[]; readonly acceptedMethods: readonly string[]};

/** The error for a rejected login. It lists what was tried, what could not be tried, and what to do. */
export function authFailure(
  target: ConnectTarget,
  identities: Identities,
  {notes, acceptedMethods}: Refusal,
): HpchaError {
  const copyIdCommand = `ssh-copy-id ${target.port === 22 ? '' : `-p ${target.port} `}${target.user}@${target.address}`;
  if (identities.methods.some(({type}) => type === 'password'))
    return passwordFailure(target, acceptedMethods, copyIdCommand);
  const tried =
    identities.tried.length === 0
      ? t('no SSH key is available')
      : t('tried {keys}', {keys: identities.tried.join(', ')});
  return new HpchaError({
    code: 'auth',
    where: target.host,
    what: t('permission denied for {user}@{address}: {tried}', {
      address: target.address,
      user: target.user,
      tried: joinTexts([tried, ...identities.skipped, ...notes], '; '),
    }),
    hint: t(
      'install your key ({command}) or set ssh.identity_file. In a terminal, hpcha-tui setup installs the key on all hosts',
      {command: copyIdCommand},
    ),
  });
}

/** The `cause` of a refusal by a server that does not allow password login. */
const passwordLoginDisabled = new Error('sshd offers neither password nor keyboard-interactive');

/** Whether the server does not allow password login, so that prompting again is pointless. */
export function takesNoPassword(error: HpchaError): boolean {
  return error.cause === passwordLoginDisabled;
}

function passwordFailure(target: ConnectTarget, acceptedMethods: readonly string[], copyIdCommand: string): HpchaError {
  const {host: where, address, user} = target;
  if (acceptedMethods.includes('password') || acceptedMethods.includes('keyboard-interactive')) {
    const hint = t('check that {user} is the right account (ssh.user) and is allowed to log in: {command}', {
      user,
      command: `ssh ${user}@${address}`,
    });
    return new HpchaError({
      code: 'auth',
      where,
      what: t('{address} rejected the password for {user}', {address, user}),
      hint,
    });
  }
  return new HpchaError({
    code: 'auth',
    where,
    what: t('{address} does not allow password login (PasswordAuthentication no)', {address}),
    hint: t(
      'install the key from a host that can log in ({command}), or add it to ~/.ssh/authorized_keys on the server console',
      {command: copyIdCommand},
    ),
    cause: passwordLoginDisabled,
  });
}

/**
 * A dead peer is detected 4 s after its last response (ssh2 waits for count + 1 intervals), within the promised 5 s.
 */
export const keepalive = {intervalMs: 1000, count: 3} as const;

/** Opens the byte stream to the host's sshd through a jump host. */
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
    password === undefined ? findIdentities(identitiesOf(settings)) : passwordIdentity(settings.user, password),
  ]);
  const attempt = new ConnectAttempt(newClient(), settings, check, identities, progress);
  const socket = via === undefined ? undefined : await via(signal);
  return attempt.run(socket, signal);
}

export function identitiesOf(settings: SshSettings): IdentitySettings {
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
