// A real in-process SSH server that can hang, refuse, change its key, flood and disappear.

import {spawn} from 'node:child_process';
import {mkdtempSync, writeFileSync} from 'node:fs';
import type {AddressInfo, Socket, Server as TcpServer} from 'node:net';
import {connect, createServer} from 'node:net';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import type {Connection, ServerChannel} from 'ssh2';
import ssh2 from 'ssh2';
import type {SshConfig} from '../../src/engine/config/schema.ts';
import {generateEd25519Pair, type KeyPair} from '../../src/engine/transport/generate-ed25519-pair.ts';

const {generateKeyPairSync, parseKey} = ssh2.utils;

export const newKeys = (): KeyPair => generateEd25519Pair();
export const newEcdsaKeys = (): KeyPair => generateKeyPairSync('ecdsa', {bits: 256});

export type Sshd = {
  readonly port: number;
  /** Connections that got as far as TCP. */
  accepted(): number;
  /** Exec channels that were open at the same time, at most. */
  mostChannels(): number;
  refusedChannels(): number;
  /** Different keys that clients have offered. */
  offeredKeys(): number;
  /** Passwords that clients have sent, right or wrong. */
  passwords(): number;
  readonly commands: string[];
  /** Stops responding without closing any connection, like a host whose cable was pulled. */
  freeze(): void;
  /** Ends every connection that is open. */
  hangUp(): void;
  close(): Promise<void>;
};

export type SshdOptions = {
  readonly hostKeys: readonly KeyPair[];
  readonly authorized: readonly KeyPair[];
  /** A password that sshd requests directly or through PAM. Without it, only keys are accepted. */
  readonly password?: {readonly text: string; readonly by: 'password' | 'keyboard-interactive'};
  /** Instead of running the command by /bin/sh. */
  readonly onExec?: (command: string, channel: ServerChannel) => void;
  readonly port?: number;
  /** Sessions at once; more are refused, as sshd's MaxSessions does. */
  readonly maxSessions?: number;
};

/** Runs commands by /bin/sh, as a real sshd does. Listens on 127.0.0.2, which is no address of a controller. */
export async function startSshd(options: SshdOptions): Promise<Sshd> {
  const sockets = new Set<Socket>();
  const commands: string[] = [];
  const offered = new Set<string>();
  let accepted = 0;
  let passwords = 0;
  let open = 0;
  let most = 0;
  let refused = 0;
  let sessions = 0;
  const server = new ssh2.Server({hostKeys: options.hostKeys.map((one) => one.private)}, (client) => {
    admit(client, options, offered, () => (passwords += 1));
    client.on('error', () => undefined);
    client.on('session', (accept, reject) => {
      if (sessions >= (options.maxSessions ?? 10)) {
        refused += 1;
        reject();
        return;
      }
      const session = accept();
      sessions += 1;
      session.on('close', () => (sessions -= 1));
      session.on('exec', (acceptExec, _reject, info) => {
        const channel = acceptExec();
        commands.push(info.command);
        open += 1;
        most = Math.max(most, open);
        channel.on('close', () => (open -= 1));
        (options.onExec ?? runByShell)(info.command, channel);
      });
    });
    client.on('tcpip', (accept, reject, info) => {
      if (info.destPort === 1) return reject();
      const channel = accept();
      const socket = connect(info.destPort, info.destIP);
      socket.on('error', () => channel.close());
      channel.pipe(socket).pipe(channel);
    });
  });
  // Our own listener, so that connections can be counted and frozen below ssh.
  const front = createServer((socket) => {
    accepted += 1;
    sockets.add(socket);
    socket.on('error', () => undefined);
    socket.on('close', () => sockets.delete(socket));
    server.injectSocket(socket);
  });
  const port = await listen(front, options.port ?? 0);
  return {
    port,
    accepted: () => accepted,
    mostChannels: () => most,
    refusedChannels: () => refused,
    offeredKeys: () => offered.size,
    passwords: () => passwords,
    commands,
    freeze: () => {
      for (const socket of sockets) {
        socket.removeAllListeners('data');
        socket.pause();
        socket.write = () => true;
      }
    },
    hangUp: () => {
      for (const socket of sockets) socket.destroy();
    },
    close: async () => {
      for (const socket of sockets) socket.destroy();
      await new Promise<void>((resolve) => front.close(() => resolve()));
    },
  };
}

/** Accepts TCP connections and sends nothing, like an sshd stopped by SIGSTOP. */
export async function startSilent(): Promise<{readonly port: number; close(): Promise<void>}> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on('error', () => undefined);
  });
  const port = await listen(server, 0);
  return {
    port,
    close: async () => {
      for (const socket of sockets) socket.destroy();
      await new Promise<void>((resolve) => server.close(() => resolve()));
    },
  };
}

/** A directory with a private key and a known_hosts for that server, and the ssh section that names them. */
export function clientSide(
  keys: KeyPair,
  port: number,
  knownKeys: readonly KeyPair[],
  more: Partial<SshConfig> = {},
): SshConfig {
  const dir = mkdtempSync(join(tmpdir(), 'hpcha-client-'));
  const identity = join(dir, 'id');
  const knownHosts = join(dir, 'known_hosts');
  writeFileSync(identity, keys.private, {mode: 0o600});
  writeFileSync(knownHosts, knownKeys.map((one) => `[127.0.0.2]:${port} ${one.public}\n`).join(''));
  return {
    user: 'root',
    port,
    become: 'none',
    host_key: 'strict',
    connect_timeout: 8,
    mesh: false,
    config_file: false,
    identity_file: identity,
    known_hosts: knownHosts,
    ...more,
  };
}

export const nodeOn = (ssh: SshConfig): {hostname: string; ip_address: string; ssh: SshConfig} => ({
  hostname: 'server1',
  ip_address: '127.0.0.2',
  ssh,
});

function admit(client: Connection, options: SshdOptions, offered: Set<string>, onPassword: () => void): void {
  const allowed = options.authorized.map((one) => parseKey(one.public)).filter((one) => !(one instanceof Error));
  client.on('authentication', (context) => {
    const {password} = options;
    const taken = ['publickey' as const, ...(password === undefined ? [] : [password.by])];
    if (context.method === 'password') onPassword();
    if (context.method === 'password' && password?.by === 'password')
      return context.password === password.text ? context.accept() : context.reject(taken);
    if (context.method === 'keyboard-interactive' && password?.by === 'keyboard-interactive') {
      context.prompt([{prompt: 'Password: ', echo: false}], ([answer]) =>
        answer === password.text ? context.accept() : context.reject(taken),
      );
      return;
    }
    if (context.method !== 'publickey') return context.reject(taken);
    offered.add(context.key.data.toString('base64'));
    const key = allowed.find((one) => !(one instanceof Error) && one.getPublicSSH().equals(context.key.data));
    if (key === undefined || key instanceof Error) return context.reject(['publickey']);
    if (context.signature === undefined || context.blob === undefined) return context.accept();
    return key.verify(context.blob, context.signature, context.hashAlgo) ? context.accept() : context.reject();
  });
}

function runByShell(command: string, channel: ServerChannel): void {
  const child = spawn('/bin/sh', ['-c', command]);
  child.stdout.on('data', (data: Buffer) => channel.write(data));
  child.stderr.on('data', (data: Buffer) => channel.stderr.write(data));
  child.stdin.on('error', () => undefined);
  channel.on('data', (data: Buffer) => child.stdin.write(data));
  channel.on('end', () => child.stdin.end());
  channel.on('close', () => child.kill());
  child.on('close', (code, signal) => {
    if (code === null) channel.exit(signal?.replace(/^SIG/, '') ?? 'KILL');
    else channel.exit(code);
    channel.end();
  });
}

async function listen(server: TcpServer, port: number): Promise<number> {
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.2', resolve));
  const address = server.address();
  return (address as AddressInfo).port;
}
