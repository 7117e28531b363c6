// Keeps a WebSocket to an interactive session, reconnecting through whichever controller holds the VIP.

import {heartbeatMs} from '../../../src/base/core/web/apps.ts';
import {renewSession} from '../../shared/api/call-api.ts';
import {withAccount} from '../../shared/api/session-account.ts';

export type LinkState = 'connected' | 'connecting' | 'refused';

export type ScreenProps = {readonly id: string; readonly tell: (state: LinkState) => void};

const silentMs = 5 * heartbeatMs;

/** `attach` receives each new socket and returns a function that detaches it. The result stops reconnecting. */
export function keepLinked({id, tell}: ScreenProps, attach: (socket: WebSocket) => () => void): () => void {
  let leave: () => void;
  let failures = 0;
  const connect = (): void => {
    const socket = new WebSocket(
      `${location.origin.replace('http', 'ws')}${withAccount(`/api/jobs/sessions/${id}/socket`)}`,
    );
    socket.binaryType = 'arraybuffer';
    const listening = new AbortController();
    const detach = attach(socket);
    let heardAt = performance.now();
    const lost = (isRefused: boolean): void => {
      leave();
      tell(isRefused ? 'refused' : 'connecting');
      // The browser does not reveal why a socket was rejected. The access token may have expired.
      if (++failures % 3 === 0 && !isRefused) void renewSession();
      const timer = setTimeout(connect, failures > 20 ? 5000 : isRefused ? 1000 : 250);
      leave = () => clearTimeout(timer);
    };
    // A new VIP owner responds to a heartbeat with a reset, long before the timeout would detect the failover.
    const beat = setInterval(() => {
      if (performance.now() - heardAt > silentMs) lost(false);
      else if (socket.readyState === WebSocket.OPEN) socket.send(new Uint8Array());
    }, heartbeatMs);
    leave = () => {
      clearInterval(beat);
      listening.abort();
      detach();
      socket.close();
    };
    socket.addEventListener('close', ({code}) => lost(code >= 4000), {signal: listening.signal});
    socket.addEventListener(
      'message',
      ({data}: MessageEvent<ArrayBuffer>) => {
        heardAt = performance.now();
        if (data.byteLength === 0) return;
        failures = 0;
        tell('connected');
      },
      {signal: listening.signal},
    );
  };
  connect();
  return () => leave();
}
