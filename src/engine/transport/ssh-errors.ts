// Explains why an SSH connection or login failed, according to the stage that it reached.

import {HpchaError, isHpchaError, toHpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {joinTexts} from '../../base/core/message.ts';
import {systemCode} from '../../base/core/system-code.ts';
import type {PhraseId} from '../../base/text/phrases.ts';
import {phraseOf, t} from '../../base/text/phrases.ts';
import {inSeconds, messageOf} from './errors.ts';
import type {Identities} from './identities.ts';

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
export function isPasswordLoginDisabled(error: HpchaError): boolean {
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

/** Plain ssh may reach the host with a setting that was skipped here, so the error names those settings. */
export function withUnsupported(
  thrown: unknown,
  {host, unsupported}: ConnectTarget & {readonly unsupported: readonly string[]},
): unknown {
  if (unsupported.length === 0) return thrown;
  const {code, where, what, hint, cause} = toHpchaError(thrown, host);
  const skipped = t('these settings of your ssh configuration are not supported and were skipped: {names}', {
    names: unsupported.join(', '),
  });
  return new HpchaError({
    code,
    where,
    what,
    hint: hint === undefined ? skipped : joinTexts([hint, skipped], '; '),
    cause,
  });
}
