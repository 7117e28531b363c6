// Opens the transport to the hosts of a cluster. Each host gets one connection, on first use.

import {homedir, userInfo} from 'node:os';
import {HpchaError} from '../../base/core/error.ts';
import type {Secret, SecretValues} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {bmcOf} from '../config/power.ts';
import type {ClusterConfig, SshConfig} from '../config/schema.ts';
import {openBmc} from './bmc/open-bmc.ts';
import type {HostConnection, Transport} from './host.ts';
import {openHostConnection} from './host-connection.ts';
import type {Link} from './link.ts';
import {isLocalAddress, LocalLink} from './local-link.ts';
import {type PeerAccess, PeerLink} from './peer-link.ts';
import {RootAccess} from './root-rights.ts';
import {SshRoutes} from './ssh-routes.ts';
import {type AskPassword, SudoPasswords} from './sudo-passwords.ts';

export type TransportOptions = {
  readonly secrets: SecretValues;
  /** Closes everything when it aborts. */
  readonly signal?: AbortSignal;
  /** Prompts the operator for the sudo password. Without it, a host that requires one fails with `auth`. */
  readonly askPassword?: AskPassword;
  /** Reaches controllers through their peer helpers instead of SSH. The web services use this (docs/decisions/0019). */
  readonly peers?: PeerAccess;
  /** Replaces the SSH settings of every host. A controller uses it to bring other hosts up to date. */
  readonly ssh?: SshConfig | undefined;
  /** For hosts that do not accept any of our keys yet. Only this password is tried on them. */
  readonly login?: PasswordLogin;
  /** Overrides the configuration (`--accept-new`). */
  readonly hostKey?: 'strict' | 'accept-new';
};

export type PasswordLogin = {readonly hosts: readonly HostName[]; readonly password: Secret};

type Node = {readonly hostname: string; readonly ip_address: string; readonly ssh: SshConfig};

/** Returns the SSH environment of the account that runs hpcha-tui. */
export function localSshEnvironment(): ConstructorParameters<typeof SshRoutes>[0] {
  return {home: homedir(), agent: process.env['SSH_AUTH_SOCK'] || undefined, login: userInfo().username};
}

/** Does not connect until a host is used. The caller must close the transport, or the process will not exit. */
export function openTransport(config: ClusterConfig, options: TransportOptions): Transport {
  return new ClusterTransport(config, options);
}

class ClusterTransport implements Transport {
  readonly #nodes: ReadonlyMap<HostName, Node>;
  readonly #config: ClusterConfig;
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
    this.#nodes = new Map(nodes.map((node) => [node.hostname, {...node, ssh: withKey(options.ssh ?? node.ssh)}]));
    this.#config = config;
    this.#secrets = options.secrets;
    this.#peers = options.peers;
    this.#login = options.login;
    this.#passwords = new SudoPasswords(options.askPassword);
    this.#routes = new SshRoutes(localSshEnvironment());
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
    const rights = new RootAccess(link, node.ssh.become, this.#passwords);
    const connection = openHostConnection(link, rights, this.#secrets, openBmc(host, bmcOf(this.#config, host)));
    this.#open.set(host, connection);
    return connection;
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
