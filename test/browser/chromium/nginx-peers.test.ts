// A real nginx passes a request on to another controller if its own service is down, and only with TLS.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {existsSync, rmSync, writeFileSync} from 'node:fs';
import {createServer} from 'node:https';
import {text} from 'node:stream/consumers';
import {describe, expect, it, onTestFinished} from 'vitest';
import {WebSocket, WebSocketServer} from 'ws';
import {internalCertificateFile} from '../../../src/actions/web/deploy-proxy.ts';
import {revealContent, Secret} from '../../../src/base/core/secret.ts';
import {httpRequest} from '../../../src/base/system/http-request.ts';
import {createInternalCertificate} from '../../../src/engine/runner/internal-certificate.ts';
import {siteOf} from '../../portal/apps/nginx-site.ts';
import {identity} from '../../portal/support/internal-tls.ts';
import {configureNginx, freePorts, makeNginxDirectory, nginxProgram} from './site/nginx.ts';
import {canBrowse} from './use-site.ts';

/** The own services and those of the second controller are down. The third responds with this identity. */
async function startFront(peerIdentity: Secret) {
  const folder = makeNginxDirectory();
  const secrets = new Map([['generated.web_internal_tls', identity]]);
  writeFileSync(`${folder}/internal.crt`, revealContent(internalCertificateFile.content, secrets));
  const portal = await freePorts(10);
  const [peerPort, servicePorts] = [portal + 1, ['5000', '5001', '5002', '5003', '5010', '5173', '5174', '5175']];
  const received: object[] = [];
  const peer = createServer({key: peerIdentity.reveal(), cert: peerIdentity.reveal()}, async (request, response) => {
    received.push({url: request.url, ...request.headers, body: await text(request)});
    response.end('from the peer');
  }).listen(peerPort, '127.0.0.1');
  new WebSocketServer({server: peer}).on('connection', (socket) => socket.send('hello'));
  const site = siteOf(3, {apps: undefined})
    .replaceAll(/server 10\.0\.0\.103:\d+/g, `server 127.0.0.1:${peerPort}`)
    .replaceAll('server 10.0.0.102:', 'server 127.0.0.3:')
    .replaceAll(/(?<=[:_])5\d{3}\b/g, (port) => String(portal + 2 + servicePorts.indexOf(port)))
    .replace('listen 443 ', `listen 127.0.0.1:${portal} `)
    .replace('listen 80 ', `listen unix:${folder}/80 `);
  expect(site).not.toContain('server 10.');
  const child = spawn(nginxProgram(), configureNginx(folder, site), {stdio: ['ignore', 'ignore', 'inherit']});
  onTestFinished(async () => {
    child.kill();
    await once(child, 'exit');
    peer.close().closeAllConnections();
    rmSync(folder, {recursive: true});
  });
  await expect.poll(() => existsSync(`${folder}/pid`), {timeout: 30_000}).toBe(true);
  const signIn = () =>
    httpRequest(`https://127.0.0.1:${portal}/api/auth/login?next=a%2Fb`, {
      ...{method: 'POST', body: 'a password', headers: {host: 'portal.example.org'}},
      ...{agent: false, rejectUnauthorized: false, timeoutMs: 20_000},
    });
  return {portal, received, signIn};
}

describe.runIf(canBrowse)('nginx, while its own service is down,', () => {
  it('passes a request on unchanged, with the IP address of its client', async () => {
    const {received, signIn} = await startFront(identity);
    expect(String((await signIn()).body)).toBe('from the peer');
    expect(received).toMatchObject([
      {
        ...{url: '/api/auth/login?next=a%2Fb', host: 'portal.example.org', body: 'a password'},
        ...{'x-forwarded-for': '127.0.0.1', 'x-forwarded-proto': 'https'},
      },
    ]);
  });

  it('passes a WebSocket on', async () => {
    const {portal} = await startFront(identity);
    const socket = new WebSocket(`wss://127.0.0.1:${portal}/ws`, {rejectUnauthorized: false});
    expect(String((await once(socket, 'message'))[0])).toBe('hello');
    socket.terminate();
  });

  it('sends nothing to a host with another certificate, and tells the client to try again', async () => {
    const {received, signIn} = await startFront(new Secret(await createInternalCertificate()));
    const {status, headers, body} = await signIn();
    expect([status, headers['retry-after'], JSON.parse(String(body)).error.code]).toEqual([503, '2', 'unavailable']);
    expect(received).toEqual([]);
  });
});
