// Computes a host's SSH settings from the configuration's ssh section, then ~/.ssh/config, then ssh's defaults.

import {join} from 'node:path';
import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases.ts';
import type {SshConfig} from '../config/schema.ts';
import {addressIn, firstWord, type SshConfigFile, type SshLine} from './ssh-config-file.ts';
import {pathExpander, type SshEnvironment} from './ssh-tokens.ts';

export type SshSettings = {
  /** The host to name in messages. */
  readonly host: string;
  readonly address: string;
  readonly port: number;
  readonly user: string;
  readonly identityFiles: readonly {readonly path: string; readonly isExplicit: boolean}[];
  readonly identitiesOnly: boolean;
  readonly agent: string | undefined;
  readonly knownHosts: readonly string[];
  readonly aliases: readonly string[];
  readonly hostKey: 'strict' | 'accept-new';
  /** The jump hosts, nearest first. */
  readonly jumps: readonly JumpSpec[];
  /** The command, with its % tokens, that connects to sshd. It is never set together with `jumps`. */
  readonly proxyCommand: string | undefined;
  readonly connectTimeoutMs: number;
  /** What ssh would use for this host and we cannot. A failed login names it. */
  readonly unsupported: readonly string[];
};

export type JumpSpec = {readonly host: string; readonly user?: string; readonly port?: number};

/** The schema's defaults. A value equal to its default may not have been set, so it does not override ~/.ssh/config. */
const defaultUser = 'root';
const defaultPort = 22;
/** No host has this name, so it matches only the blocks that apply to every host. */
const nameWithoutBlock = '_';
const defaultKeyNames = ['id_ed25519', 'id_ecdsa', 'id_rsa'];

/**
 * Returns the settings of a controller or compute node. Its `ip_address` identifies the host, so an ssh alias that
 * points to another address is ignored.
 */
export function settingsFor(
  node: {readonly hostname: string; readonly ip_address: string; readonly ssh: SshConfig},
  file: SshConfigFile,
  environment: SshEnvironment,
): SshSettings {
  const {ssh} = node;
  const {options, address} = optionsOfNode(node, (name) =>
    file.linesFor({name, user: ssh.user, localUser: environment.login}),
  );
  const user = ssh.user === defaultUser ? (firstWord(options, 'user') ?? ssh.user) : ssh.user;
  const port = ssh.port === defaultPort ? numberOf(firstWord(options, 'port'), ssh.port) : ssh.port;
  const jump = ssh.jump ?? proxyOf(options, 'proxyjump');
  return completeSettings({
    host: node.hostname,
    address,
    port,
    user,
    aliases: [node.hostname],
    jump,
    ssh,
    options,
    environment,
  });
}

/** Returns the settings of a jump host from its spec, its entry in ~/.ssh/config, and the cluster's ssh section. */
export function settingsForJump(
  spec: JumpSpec,
  ssh: SshConfig,
  file: SshConfigFile,
  environment: SshEnvironment,
): SshSettings {
  const options = file.linesFor({name: spec.host, user: spec.user ?? environment.login, localUser: environment.login});
  return completeSettings({
    host: spec.host,
    address: addressIn(options, spec.host),
    port: spec.port ?? numberOf(firstWord(options, 'port'), defaultPort),
    user: spec.user ?? firstWord(options, 'user') ?? environment.login,
    aliases: [spec.host],
    jump: proxyOf(options, 'proxyjump'),
    ssh,
    options,
    environment,
  });
}

/** Parses a comma-separated list of `[user@]host[:port]`, allowing `ssh://` and IPv6 brackets. Throws `config`. */
export function parseJumps(text: string | undefined): readonly JumpSpec[] {
  if (text === undefined || text.toLowerCase() === 'none') return [];
  return text.split(',').map((part) => {
    const match = /^(?:ssh:\/\/)?(?:([^@\s]+)@)?(\[[^\]\s]+\]|[^:@\s[\]]+)(?::(\d{1,5}))?\/?$/.exec(part.trim());
    const host = match?.[2]?.replace(/^\[|\]$/g, '');
    if (match === null || host === undefined) {
      throw new HpchaError({
        code: 'config',
        where: 'ssh.jump',
        what: t('"{given}" is not in the form [user@]host[:port]', {given: part}),
      });
    }
    const [, user, , port] = match;
    return {host, ...(user === undefined ? {} : {user}), ...(port === undefined ? {} : {port: Number(port)})};
  });
}

/** The lines for the host's name come before those for its address. */
function optionsOfNode(
  {hostname, ip_address: ip}: {readonly hostname: string; readonly ip_address: string},
  linesFor: (name: string) => readonly SshLine[],
): {options: readonly SshLine[]; address: string} {
  const byAddress = linesFor(ip);
  const address = addressIn(byAddress, ip);
  const byName = linesFor(hostname);
  const named = firstWord(byName, 'hostname');
  // The entry is for a host of the same name in another cluster, and must not be used.
  if (named !== undefined && /^[\d.]+$|:/.test(named) && named !== ip) return {options: byAddress, address};
  // The name also matches `Host *`, which must not override a block for the address.
  const forAnyHost = new Set(linesFor(nameWithoutBlock));
  const ownKeys = new Set(byName.filter((line) => !forAnyHost.has(line)).map(settingOf));
  const isOwn = (line: SshLine): boolean => ownKeys.has(settingOf(line));
  return {options: [...byName.filter(isOwn), ...byAddress.filter((line) => !isOwn(line))], address};
}

/** ProxyJump and ProxyCommand are one setting: the first of them disables the other. */
function settingOf({key}: SshLine): string {
  return key === 'proxycommand' ? 'proxyjump' : key;
}

function proxyOf(options: readonly SshLine[], key: 'proxyjump' | 'proxycommand'): string | undefined {
  const line = options.find((each) => settingOf(each) === 'proxyjump');
  return line?.key === key ? line.words[0] : undefined;
}

type PartialSettings = {
  readonly host: string;
  readonly address: string;
  readonly port: number;
  readonly user: string;
  readonly aliases: readonly string[];
  readonly jump: string | undefined;
  readonly ssh: SshConfig;
  readonly options: readonly SshLine[];
  readonly environment: SshEnvironment;
};

function completeSettings(parts: PartialSettings): SshSettings {
  const {ssh, options, environment, host, address, port, user} = parts;
  const alias = firstWord(options, 'hostkeyalias');
  const {expand, unknownTokens} = pathExpander({host, address, port, user, alias}, environment);
  const fromFile = options.flatMap(({key, words}) => (key === 'identityfile' ? words : []));
  const configuredKeys = (ssh.identity_file === undefined ? fromFile : [ssh.identity_file]).map((path) => ({
    path: expand(path),
    isExplicit: true,
  }));
  const defaultKeys = defaultKeyNames.map((name) => ({path: join(environment.home, '.ssh', name), isExplicit: false}));
  const proxyCommand = proxyOf(options, 'proxycommand');
  return {
    host,
    address,
    port,
    user,
    identityFiles: configuredKeys.length > 0 ? configuredKeys : defaultKeys,
    identitiesOnly: firstWord(options, 'identitiesonly')?.toLowerCase() === 'yes',
    agent: agentOf(firstWord(options, 'identityagent'), environment, expand),
    knownHosts: knownHostsOf(ssh, options, environment).map(expand),
    aliases: [...(alias === undefined ? [] : [alias]), ...parts.aliases],
    hostKey: ssh.host_key,
    jumps: parseJumps(parts.jump),
    proxyCommand: parts.jump === undefined && proxyCommand?.toLowerCase() !== 'none' ? proxyCommand : undefined,
    connectTimeoutMs: ssh.connect_timeout * 1000,
    unsupported: [...new Set([...options.flatMap(unsupportedIn), ...unknownTokens])],
  };
}

/** ssh2 cannot log in with a certificate. */
function unsupportedIn({key, words}: SshLine): readonly string[] {
  if (key === 'certificatefile') return ['CertificateFile'];
  return key === 'match' ? words.map((criterion) => `Match ${criterion}`) : [];
}

function knownHostsOf(ssh: SshConfig, options: readonly SshLine[], environment: SshEnvironment): readonly string[] {
  if (ssh.known_hosts !== undefined) return [ssh.known_hosts];
  const words = (key: string): readonly string[] =>
    (options.find((line) => line.key === key)?.words ?? []).filter((one) => one !== 'none');
  const own = words('userknownhostsfile');
  const system = words('globalknownhostsfile');
  return [
    ...(own.length > 0
      ? own
      : [join(environment.home, '.ssh', 'known_hosts'), join(environment.home, '.ssh', 'known_hosts2')]),
    ...(system.length > 0 ? system : ['/etc/ssh/ssh_known_hosts', '/etc/ssh/ssh_known_hosts2']),
  ];
}

function agentOf(
  identityAgent: string | undefined,
  environment: SshEnvironment,
  expand: (path: string) => string,
): string | undefined {
  if (identityAgent === undefined || identityAgent === 'SSH_AUTH_SOCK') return environment.agent;
  return identityAgent.toLowerCase() === 'none' ? undefined : expand(identityAgent);
}

function numberOf(text: string | undefined, otherwise: number): number {
  const value = Number(text);
  return text !== undefined && Number.isInteger(value) && value > 0 && value < 65536 ? value : otherwise;
}
