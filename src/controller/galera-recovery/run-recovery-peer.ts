// `hpcha-tui helper galera-peer`: lets the automatic recovery of another controller read and change this one.

import {localController} from '../../engine/transport/this-controller.ts';
import {serveStdioPeer} from '../peer/run-peer-helper.ts';
import {readRecoverySettings} from './recovery-settings.ts';

/** The TLS handshake with the recovery key is the only authentication, because there is no operator with a token. */
export async function runRecoveryPeer(): Promise<number> {
  const {config, key} = await readRecoverySettings();
  return serveStdioPeer(localController(config), key, () => Promise.resolve());
}
