// Makes one ssh connection: TCP or through a jump host, host key, login; every way to fail ends in words.

import {connect as connectTcp} from 'node:net';
import type {Duplex} from 'node:stream';
import type {AnyAuthMethod, Client} from 'ssh2';
import {HpchaError, isHpchaError} from '../core/error.ts';
import type {Secret} from '../core/secret.ts';
import {bounded, messageOf, seconds, systemCode} from './errors.ts';
import {type HostKeyCheck, openHostKeyCheck} from './host-keys.ts';
import type {Identities, IdentitySettings} from './identities.ts';
import type {SshSettings} from './ssh-settings.ts';

// Says in words why a login did not come about, by the stage that it had reached.

/** How far a connection attempt had come. */
export type ConnectStage = 'tcp' | 'banner' | 'handshake' | 'login';

/** Written by the attempt, read by those who stop waiting for it. */
export type ConnectProgress = {stage: ConnectStage};

export type ConnectPlace = {
  readonly host: string;
  readonly address: string;
  readonly port: number;
  readonly user: string;
};

const tcpFailures: Readonly<Record<string, {readonly what: string; readonly hint: string}>> = {
  ECONNREFUSED: {
    what: 'refused the connection',
    hint: 'the machine answers but no sshd listens there: systemctl status ssh on its console',
  },
  EHOSTUNREACH: {
    what: 'cannot be reached (no route to host)',
    hint: 'is it powered on and on this network? ping it from its neighbour',
  },
  ENETUNREACH: {
    what: 'cannot be reached (no route to that network)',
    hint: 'check the routes of this machine: ip route get',
  },
  ETIMEDOUT: {what: 'did not answer', hint: 'it is powered off, cut off, or a firewall drops the packets'},
  ECONNRESET: {
    what: 'reset the connection before login',
    hint: 'sshd is overloaded (MaxStartups), or a firewall cuts in',
  },
  EPIPE: {what: 'closed the connection before login', hint: 'sshd is overloaded (MaxStartups), or a firewall cuts in'},
  ENOTFOUND: {
    what: 'is a name that nothing resolves',
    hint: 'write its address, or give it a HostName in ~/.ssh/config',
  },
  EAI_AGAIN: {what: 'is a name that cannot be resolved now', hint: 'write its address, or check the name servers'},
};

/** The deadline passed. A hung sshd accepts TCP and then says nothing, which must not read like a powered-off machine. */
export function connectTimeout(place: ConnectPlace, stage: ConnectStage, ms: number): HpchaError {
  const name = `${place.address}:${place.port}`;
  const words: Readonly<Record<ConnectStage, readonly [string, string]>> = {
    tcp: [
      `${name} did not answer within ${seconds(ms)}`,
      'it is powered off, cut off, or a firewall drops the packets',
    ],
    banner: [
      `${name} accepts connections but sshd says nothing (no banner within ${seconds(ms)})`,
      'sshd is stopped or the machine is overloaded: look at its console; sessions that are open may still work',
    ],
    handshake: [
      `${name} did not finish the key exchange within ${seconds(ms)}`,
      'the machine or the network is overloaded',
    ],
    login: [
      `${name} did not finish the login of ${place.user} within ${seconds(ms)}`,
      'sshd may wait for PAM, DNS (UseDNS) or a full disk',
    ],
  };
  const [what, hint] = words[stage];
  return new HpchaError({code: 'unreachable', where: place.host, what, hint});
}

export function connectFailure(place: ConnectPlace, stage: ConnectStage, thrown: unknown): HpchaError {
  if (isHpchaError(thrown)) return thrown;
  const name = `${place.address}:${place.port}`;
  const known = tcpFailures[systemCode(thrown) ?? ''];
  if (known !== undefined) {
    return new HpchaError({
      code: 'unreachable',
      where: place.host,
      what: `${name} ${known.what}`,
      hint: known.hint,
      cause: thrown,
    });
  }
  const closed =
    stage === 'banner' ? 'closed the connection before login' : `ended the connection (${messageOf(thrown)})`;
  return new HpchaError({
    code: 'unreachable',
    where: place.host,
    what: `${name} ${closed}`,
    hint: 'look at its sshd: journalctl -u ssh (MaxStartups, DenyUsers, algorithms)',
  });
}

/** What sshd said while it refused: its words, and the ways to log in that it takes. */
export type Refusal = {readonly notes: readonly string[]; readonly taken: readonly string[]};

/** Nothing was accepted: what was tried, what could not be, and what to do. */
export function authFailure(place: ConnectPlace, identities: Identities, {notes, taken}: Refusal): HpchaError {
  const copy = `ssh-copy-id ${place.port === 22 ? '' : `-p ${place.port} `}${place.user}@${place.address}`;
  if (identities.methods.some(({type}) => type === 'password')) return passwordFailure(place, taken, copy);
  const tried = identities.tried.length === 0 ? 'nothing to try' : `tried ${identities.tried.join(', ')}`;
  const problems = [...identities.skipped, ...notes];
  const also = problems.length === 0 ? '' : `; ${problems.join('; ')}`;
  return new HpchaError({
    code: 'auth',
    where: place.host,
    what: `${place.address} does not let ${place.user} in: ${tried}${also}`,
    hint: `give it the key: ${copy}, or set ssh.identity_file; in a terminal, hpcha-tui setup does it for all machines`,
  });
}

/** Cause of a refusal that no password would change. */
const noPasswords = new Error('sshd offers neither password nor keyboard-interactive');

/** Whether asking for another password is of no use. */
export function takesNoPassword(error: HpchaError): boolean {
  return error.cause === noPasswords;
}

function passwordFailure(place: ConnectPlace, taken: readonly string[], copy: string): HpchaError {
  const {host: where, address, user} = place;
  if (taken.includes('password') || taken.includes('keyboard-interactive')) {
    const hint = `is ${user} the right account (ssh.user), and may it log in there? Try: ssh ${user}@${address}`;
    return new HpchaError({code: 'auth', where, what: `${address} does not accept the password of ${user}`, hint});
  }
  return new HpchaError({
    code: 'auth',
    where,
    what: `${address} lets nobody in by password (PasswordAuthentication no)`,
    hint: `bring the key there from a machine that can log in: ${copy}, or on its console into ~/.ssh/authorized_keys`,
    cause: noPasswords,
  });
}

/**
 * A dead peer is noticed 4 s after its last answer (ssh2 gives up when one more than the count is due), below the 5 s that are
 * promised.
 */
export const keepalive = {intervalMs: 1000, count: 3} as const;

/** Opens the byte stream to the host's sshd when it is not plain TCP. */
export type OpenVia = (signal: AbortSignal) => Promise<Duplex>;

/**
 * Resolves to a client that is logged in: by a key, or with `password` by that alone. Rejects with `unreachable`, `auth`, `host-key`,
 * `config` or `cancelled`, within the settings' time. The password is sent only after the host's key was believed.
 */
export async function connectSsh(
  settings: SshSettings,
  via: OpenVia | undefined,
  progress: ConnectProgress,
  signal: AbortSignal,
  password?: Secret,
): Promise<Client> {
  // Loaded only now: the console's first picture does not wait for ssh2.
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
  const attempt = new Attempt(newClient(), settings, check, identities, progress);
  const socket = via === undefined ? undefined : await via(signal);
  return attempt.run(socket, signal);
}

export function identitiesOf(settings: SshSettings): IdentitySettings {
  const {user, identityFiles: files, identitiesOnly: only, agent} = settings;
  return {user, files, only, agent};
}

class Attempt {
  readonly #settings: SshSettings;
  readonly #check: HostKeyCheck;
  readonly #identities: Identities;
  readonly #client: Client;
  readonly #notes: string[] = [];
  readonly #progress: ConnectProgress;
  #refusal: unknown;
  /** What sshd says it takes, once it has refused something. */
  #taken: readonly string[] = [];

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
        // Ours counts: the whole attempt is bounded above.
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
      this.#taken = left ?? this.#taken;
      const next = methods.shift();
      // PAM's question is for the same password: a wrong one must not count twice (pam_faillock).
      if (next?.type === 'keyboard-interactive' && this.#taken.includes('password')) return false;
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
      if (this.#isNote(error)) this.#notes.push(messageOf(error));
      else reject(this.#failure(error));
    });
    client.on('close', () => reject(this.#failure(new Error('closed by the other side'))));
    client.once('ready', () => {
      client.setNoDelay(true);
      resolve(client);
    });
  }

  /** ssh2 reports an agent that does not answer, or a signature that failed, as an error and then goes on with the next key. */
  #isNote(error: Error & {level?: string}): boolean {
    return error.level === 'agent' || (error.level === 'client-authentication' && !isExhausted(error));
  }

  #failure(error: Error): unknown {
    if (this.#refusal !== undefined) return this.#refusal;
    if (
      isExhausted(error) ||
      (this.#progress.stage === 'login' && /Too many authentication failures/i.test(error.message))
    ) {
      const notes = [...this.#notes, ...(isExhausted(error) ? [] : [messageOf(error)])];
      return authFailure(this.#settings, this.#identities, {notes, taken: this.#taken});
    }
    return connectFailure(this.#settings, this.#progress.stage, error);
  }
}

function isExhausted(error: Error): boolean {
  return error.message === 'All configured authentication methods failed';
}
