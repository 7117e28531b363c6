// Opens the way to every host of a cluster: one connection a host, made when it is first needed.

import {homedir, userInfo} from 'node:os';
import type {ClusterConfig, SshConfig} from '../config/schema.ts';
import {HpchaError} from '../core/error.ts';
import type {Secret, SecretValues} from '../core/secret.ts';
import type {HostName} from '../core/service.ts';
import {t} from '../text/phrases.ts';
import type {HostConnection, Transport} from './host.ts';
import {openFaces} from './host-connection.ts';
import type {Link} from './link.ts';
import {isLocalAddress, LocalLink} from './local-link.ts';
import {type PeerAccess, PeerLink} from './peer-link.ts';
import {type AskPassword, RootRights, SudoPasswords} from './root-rights.ts';
import {SshRoutes} from './ssh-routes.ts';

export type TransportOptions = {
  readonly secrets: SecretValues;
  /** Closes everything when it aborts. */
  readonly signal?: AbortSignal;
  /** Asks the operator for sudo's password; without it a host that wants one fails with `auth`. */
  readonly askPassword?: AskPassword;
  /** Controllers are reached through their helpers instead of ssh: on a controller itself, for a web user (docs/decisions/0019). */
  readonly peers?: PeerAccess;
  /** For hosts that take none of our keys yet: nothing but this password is tried there. */
  readonly login?: PasswordLogin;
  /** Wins over the configuration (`--accept-new`). */
  readonly hostKey?: 'strict' | 'accept-new';
};

export type PasswordLogin = {readonly hosts: readonly HostName[]; readonly password: Secret};

type Node = {readonly hostname: string; readonly ip_address: string; readonly ssh: SshConfig};

/** Of the account that runs this program. */
export function sshSurroundings(): ConstructorParameters<typeof SshRoutes>[0] {
  return {home: homedir(), agent: process.env['SSH_AUTH_SOCK'] || undefined, login: userInfo().username};
}

/** Connects to nothing yet; each host is reached when something is asked of it. Close it, or the process does not end. */
export function openTransport(config: ClusterConfig, options: TransportOptions): Transport {
  return new ClusterTransport(config, options);
}

class ClusterTransport implements Transport {
  readonly #nodes: ReadonlyMap<HostName, Node>;
  readonly #secrets: SecretValues;
  readonly #passwords: SudoPasswords;
  readonly #routes: SshRoutes;
  readonly #peers: PeerAccess | undefined;
  readonly #login: PasswordLogin | undefined;
  readonly #open = new Map<HostName, HostConnection>();

  constructor(config: ClusterConfig, options: TransportOptions) {
    const nodes: readonly Node[] = [...config.nodes.controllers, ...config.nodes.compute_nodes];
    const {hostKey} = options;
    const withKey = (ssh: SshConfig): SshConfig => (hostKey === undefined ? ssh : {...ssh, host_key: hostKey});
    this.#nodes = new Map(nodes.map((node) => [node.hostname, {...node, ssh: withKey(node.ssh)}]));
    this.#secrets = options.secrets;
    this.#peers = options.peers;
    this.#login = options.login;
    this.#passwords = new SudoPasswords(options.askPassword);
    this.#routes = new SshRoutes(sshSurroundings());
    options.signal?.addEventListener('abort', () => void this.close(), {once: true});
  }

  connection(host: HostName): HostConnection {
    const known = this.#open.get(host);
    if (known !== undefined) return known;
    const node = this.#nodes.get(host);
    if (node === undefined) {
      throw new HpchaError({code: 'bug', where: host, what: t('is not a host of this cluster')});
    }
    const link = this.#link(node);
    const faces = openFaces(link, new RootRights(link, node.ssh.become, this.#passwords), this.#secrets);
    this.#open.set(host, faces);
    return faces;
  }

  async close(): Promise<void> {
    const open = [...this.#open.values()];
    this.#open.clear();
    await Promise.all(open.map((one) => one.close()));
    await this.#routes.close();
  }

  #link(node: Node): Link {
    if (isLocalAddress(node.ip_address)) return new LocalLink(node.hostname, node.ip_address);
    if (this.#peers !== undefined) return new PeerLink(node.hostname, node.ip_address, this.#peers);
    const login = this.#login?.hosts.includes(node.hostname) === true ? this.#login.password : undefined;
    return this.#routes.link(node, login);
  }
}
