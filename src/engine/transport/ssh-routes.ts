// Resolves the route to each host: its SSH settings, and the jump host connections that several hosts share.

import {join} from 'node:path';
import type {Duplex} from 'node:stream';
import {HpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import type {SshConfig} from '../config/schema.ts';
import {bounded} from './deadlines.ts';
import {lostError, messageOf, timeoutError} from './errors.ts';
import {openProxyCommand} from './proxy-command.ts';
import {emptySshConfig, readSshConfig, type SshConfigFile} from './ssh-config-file.ts';
import {connectSsh, type OpenVia} from './ssh-connect.ts';
import {SshLink} from './ssh-link.ts';
import {SshSession} from './ssh-session.ts';
import {type JumpSpec, type SshSettings, settingsFor, settingsForJump} from './ssh-settings.ts';
import type {SshEnvironment} from './ssh-tokens.ts';

const openStreamMs = 4000;
/** Stops a loop of jump hosts. */
const maxJumpHosts = 8;

export type SshNode = {readonly hostname: string; readonly ip_address: string; readonly ssh: SshConfig};

export class SshRoutes {
  readonly #environment: SshEnvironment;
  readonly #files = new Map<string, SshConfigFile>();
  readonly #jumps = new Map<string, SshSession>();

  constructor(environment: SshEnvironment) {
    this.#environment = environment;
  }

  /**
   * `password` applies only to the host itself; jump hosts use keys. Throws `config` if ~/.ssh/config or `ssh.jump`
   * cannot be parsed.
   */
  link(node: SshNode, password?: Secret): SshLink {
    return new SshLink(this.#session(this.settings(node), node.ssh, 0, password));
  }

  /** Returns the host's SSH settings. Throws like `link`. */
  settings(node: SshNode): SshSettings {
    return settingsFor(node, this.#file(node.ssh), this.#environment);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#jumps.values()].map((one) => one.close()));
    this.#jumps.clear();
  }

  #session(settings: SshSettings, ssh: SshConfig, depth: number, password?: Secret): SshSession {
    if (depth > maxJumpHosts) {
      throw new HpchaError({
        code: 'config',
        where: settings.host,
        what: t('the chain of jump hosts is longer than {count}; check ssh.jump and ProxyJump for a loop', {
          count: maxJumpHosts,
        }),
      });
    }
    const via = this.#via(settings, ssh, depth);
    return new SshSession(settings, (progress, signal) => connectSsh(settings, via, progress, signal, password));
  }

  /** Opens the stream through ProxyCommand or the last jump host. Each is reached through the previous one. */
  #via(settings: SshSettings, ssh: SshConfig, depth: number): OpenVia | undefined {
    const {proxyCommand} = settings;
    if (proxyCommand !== undefined) return (signal) => openProxyCommand(proxyCommand, settings, signal);
    let previous: SshSession | undefined;
    for (const spec of settings.jumps) previous = this.#jump(spec, previous, ssh, depth + 1);
    const last = previous;
    return last === undefined ? undefined : (signal) => openThrough(last, settings, signal);
  }

  #jump(spec: JumpSpec, previous: SshSession | undefined, ssh: SshConfig, depth: number): SshSession {
    const settings = settingsForJump(spec, ssh, this.#file(ssh), this.#environment);
    const key = [previous?.settings.address ?? '', settings.user, settings.address, settings.port].join(' ');
    const known = this.#jumps.get(key);
    if (known !== undefined) return known;
    const session =
      previous === undefined
        ? this.#session(settings, ssh, depth)
        : new SshSession(settings, (progress, signal) =>
            connectSsh(settings, (inner) => openThrough(previous, settings, inner), progress, signal),
          );
    this.#jumps.set(key, session);
    return session;
  }

  #file(ssh: SshConfig): SshConfigFile {
    if (ssh.config_file === false) return emptySshConfig;
    const path =
      ssh.config_file?.replace(/^~(?=\/)/, this.#environment.home) ?? join(this.#environment.home, '.ssh', 'config');
    const known = this.#files.get(path);
    if (known !== undefined) return known;
    const file = readSshConfig(path, this.#environment.home);
    this.#files.set(path, file);
    return file;
  }
}

async function openThrough(jump: SshSession, target: SshSettings, signal: AbortSignal): Promise<Duplex> {
  const where = target.host;
  const live = await jump.live(signal);
  const onTimeout = (): HpchaError =>
    timeoutError(
      where,
      t('connecting from {jump} to {target}', {jump: jump.settings.host, target: `${target.address}:${target.port}`}),
      openStreamMs,
    );
  return bounded<Duplex>({signal, timeoutMs: openStreamMs, where, onTimeout}, (resolve, reject) => {
    const stopListening = live.onLost((error) => reject(lostError(where, t('jump host: {why}', {why: error.what}))));
    try {
      live.client.forwardOut('127.0.0.1', 0, target.address, target.port, (error, channel) => {
        stopListening();
        if (error === undefined) resolve(channel);
        else reject(throughFailure(jump, target, error));
      });
    } catch (error) {
      stopListening();
      reject(lostError(where, t('jump host: {why}', {why: messageOf(error)})));
    }
    return stopListening;
  });
}

function throughFailure(jump: SshSession, target: SshSettings, error: Error): HpchaError {
  return new HpchaError({
    code: 'unreachable',
    where: target.host,
    what: t('the jump host {jump} cannot reach {address}: {why}', {
      jump: jump.settings.host,
      address: `${target.address}:${target.port}`,
      why: messageOf(error),
    }),
    hint: t('test the connection from the jump host: {command}', {
      command: `ssh ${jump.settings.user}@${jump.settings.address} nc -zv ${target.address} ${target.port}`,
    }),
  });
}
