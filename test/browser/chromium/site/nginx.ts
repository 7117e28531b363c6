// A real nginx with the generated configuration in front of the test site, with all its ports on loopback.

import {execFileSync, spawn} from 'node:child_process';
import {createHash, randomInt, X509Certificate} from 'node:crypto';
import {once} from 'node:events';
import {chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {createServer} from 'node:net';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, vi} from 'vitest';
import {projectRoot} from '../../../../scripts/build/bundle.ts';
import {proxyFiles} from '../../../../src/actions/web/deploy-proxy.ts';
import {nginxSiteFile} from '../../../../src/base/core/written-files.ts';
import type {ClusterConfig} from '../../../../src/engine/config/schema.ts';
import {bareSnapshot} from '../../../actions/support/cluster.ts';

/** Debian's package is only unpacked, because installing it would start a server on port 80. */
export function nginxProgram(): string {
  const folder = join(projectRoot, 'dist/test/nginx');
  const unpacked = `${folder}/usr/sbin/nginx`;
  const found = [process.env['HPCHA_TEST_NGINX'], '/usr/sbin/nginx', unpacked].find((each) => each && existsSync(each));
  if (found !== undefined) return found;
  mkdirSync(folder, {recursive: true});
  const download = 'apt-get download nginx nginx-light';
  const script = `${download} || { apt-get update; ${download}; }; for each in *.deb; do dpkg-deb -x "$each" .; done`;
  execFileSync('sh', ['-ec', script], {cwd: folder, stdio: 'pipe'});
  return unpacked;
}

/** Returns the first of `count` free ports. They are below the ephemeral range, so no connection takes one meanwhile. */
export async function freePorts(count: number): Promise<number> {
  const isFree = (port: number) =>
    new Promise<boolean>((resolve) => {
      const server = createServer().on('error', () => resolve(false));
      server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
    });
  const first = randomInt(20_000, 24_000);
  const free = await Promise.all(Array.from({length: count}, (_, index) => isFree(first + index)));
  return free.every(Boolean) ? first : freePorts(count);
}

/** A temporary directory with a self-signed certificate, which nginx's workers can enter. */
export function makeNginxDirectory(): string {
  const folder = mkdtempSync(join(tmpdir(), 'hpcha-nginx-'));
  chmodSync(folder, 0o755);
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', 'server.key'];
  execFileSync('openssl', ['req', '-x509', ...key, '-subj', '/CN=a', '-out', 'server.crt'], {
    cwd: folder,
    stdio: 'pipe',
  });
  return folder;
}

/** Writes nginx.conf around the site, and returns the arguments that start nginx with it. */
export function configureNginx(folder: string, site: string): readonly string[] {
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((each) => `${each}_temp_path ${each};`);
  const main = `daemon off; pid pid; error_log error.log; events {} http { access_log off; ${paths.join(' ')}\n${site}}`;
  writeFileSync(`${folder}/nginx.conf`, main.replaceAll('/etc/hpcha/web/tls', folder));
  return ['-p', folder, '-e', 'stderr', '-c', 'nginx.conf'];
}

export type Nginx = {
  /** The hash of the certificate's public key, for Chromium's `--ignore-certificate-errors-spki-list`. */
  readonly keyHash: string;
  readonly close: () => Promise<void>;
};

/** `portal` replaces port 443, and `upstream` the ports of all services. */
export async function startNginx(config: ClusterConfig, ports: {portal: number; upstream: number}): Promise<Nginx> {
  const folder = makeNginxDirectory();
  const files = config.nodes.controllers.flatMap((each) => proxyFiles(config, each, bareSnapshot(config), false));
  const site = String(files.find(({path}) => path === nginxSiteFile)?.content)
    .replace('listen 443 ', `listen ${ports.portal} `)
    .replace('listen 80 ', `listen unix:${folder}/80 `)
    .replaceAll(/listen (?=\d)/g, 'listen 127.0.0.1:')
    .replaceAll(/server 127\.0\.0\.1:\d+/g, `server 127.0.0.1:${ports.upstream}`);
  const args = configureNginx(folder, site);
  const child = spawn(nginxProgram(), args, {stdio: ['ignore', 'ignore', 'inherit']});
  const exited = once(child, 'exit');
  await vi.waitFor(() => expect(child.exitCode ?? existsSync(`${folder}/pid`)).toBe(true), 30_000);
  const {publicKey} = new X509Certificate(readFileSync(`${folder}/server.crt`));
  return {
    keyHash: createHash('sha256')
      .update(publicKey.export({type: 'spki', format: 'der'}))
      .digest('base64'),
    close: async () => {
      child.kill();
      await exited;
      rmSync(folder, {recursive: true});
    },
  };
}
