// `hpcha-tui helper peer` serves one connection from another controller's helper. The client authenticates with the
// cluster's TLS pre-shared key and then with a token.

import {once} from 'node:events';
import type {Socket} from 'node:net';
import {createSecureContext, TLSSocket} from 'node:tls';
import {HpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import {stdioStream} from '../../base/system/json-lines.ts';
import type {ControllerConfig} from '../../engine/config/schema.ts';
import {LocalLink} from '../../engine/transport/local-link.ts';
import {peerIdentity, peerPsk, peerTls} from '../../engine/transport/peer-protocol.ts';
import {localController, publicConfig, readPeerKey} from '../../engine/transport/this-controller.ts';
import {verifyOperator} from '../../portal/session/verify-token.ts';
import {servePeer} from './serve-peer.ts';

/**
 * The server side of TLS-PSK between helpers. It emits `secure` after the handshake, or `error` and `close` if the
 * client has the wrong key.
 */
export function securePeer(socket: Socket, psk: Buffer): TLSSocket {
  const options = {
    isServer: true,
    secureContext: createSecureContext(peerTls),
    pskCallback: (_socket: unknown, identity: string) => (identity === peerIdentity ? psk : null),
  };
  const secured = new TLSSocket(socket, options);
  // The caller reports the error. Without a listener it would crash the process.
  secured.on('error', () => undefined);
  return secured;
}

const handshakeMs = 15_000;

/** Resolves to 0 when the peer disconnects, or to 77 if it has the wrong key. */
export async function runPeerHelper(): Promise<number> {
  const [config, key] = await Promise.all([publicConfig(), readPeerKey()]);
  return serveStdioPeer(localController(config), key, async (token) => void (await verifyOperator(token)));
}

/** Serves the connection that systemd has accepted. Rejects with `refused` if the client does not have the key. */
export async function serveStdioPeer(
  controller: ControllerConfig,
  key: Secret,
  admit: (token: string) => Promise<void>,
): Promise<number> {
  const secured = securePeer(stdioStream(), peerPsk(key));
  try {
    await once(secured, 'secure', {signal: AbortSignal.timeout(handshakeMs)});
  } catch (cause) {
    secured.destroy();
    const what = 'the client does not have this cluster’s key';
    throw new HpchaError({code: 'refused', where: 'peer', what, cause});
  }
  const link = new LocalLink(controller.hostname, controller.ip_address);
  try {
    await servePeer(secured, link, admit);
    return 0;
  } finally {
    await link.close();
  }
}
