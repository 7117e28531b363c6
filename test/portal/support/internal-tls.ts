// The certificate of a test cluster, and a service that listens as another controller would.

import type {AddressInfo} from 'node:net';
import {createServer} from 'node:tls';
import {Secret} from '../../../src/base/core/secret.ts';
import {createInternalCertificate} from '../../../src/engine/runner/internal-certificate.ts';
import {internalAgent} from '../../../src/portal/app/internal-tls.ts';
import type {WebApp} from '../../../src/portal/app/web-app.ts';

export const identity = new Secret(await createInternalCertificate());
export const agent = internalAgent(identity);

/** Resolves to the port. */
export async function listenAsPeer(app: WebApp): Promise<number> {
  const pem = identity.reveal();
  const door = createServer({key: pem, cert: pem}, (socket) => app.server.emit('connection', socket)).unref();
  await new Promise<void>((resolve) => door.listen(0, '127.0.0.1', resolve));
  return (door.address() as AddressInfo).port;
}
