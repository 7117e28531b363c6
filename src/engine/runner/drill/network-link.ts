// A Link that connects directly over TCP. The observer uses it because it runs on a controller and has no SSH
// connections.

import {connect} from 'node:net';
import type {Duplex} from 'node:stream';
import {HpchaError} from '../../../base/core/error.ts';
import {systemCode} from '../../../base/core/system-code.ts';
import {t} from '../../../base/text/phrases.ts';
import {bounded} from '../../transport/deadlines.ts';
import {messageOf, timeoutError} from '../../transport/errors.ts';
import type {Link, RawOutput, StreamTarget} from '../../transport/link.ts';

export class NetworkLink implements Link {
  readonly batchesReads = false;
  readonly host: string;
  readonly address: string;
  readonly user = '';
  readonly #openMs: number;

  /** `openMs` is the connection timeout. */
  constructor(host: string, address: string, openMs: number) {
    this.host = host;
    this.address = address;
    this.#openMs = openMs;
  }

  async exec(): Promise<RawOutput> {
    throw new HpchaError({code: 'bug', where: this.host, what: 'a network link cannot run commands'});
  }

  /** A Unix socket is always opened on the local host. */
  async openStream(target: StreamTarget, signal: AbortSignal): Promise<Duplex> {
    const endpoint =
      target.kind === 'unix' ? {path: target.path} : {host: this.address, port: target.port, noDelay: true};
    const name = target.kind === 'unix' ? target.path : `${this.address}:${target.port}`;
    const onTimeout = (): HpchaError => timeoutError(this.host, t('opening {name}', {name}), this.#openMs);
    return bounded<Duplex>({signal, timeoutMs: this.#openMs, where: this.host, onTimeout}, (resolve, reject) => {
      const socket = connect(endpoint);
      socket.once('connect', () => resolve(socket));
      socket.on('error', (error) => {
        const absent = ['ENOENT', 'ECONNREFUSED'].includes(systemCode(error) ?? '');
        const code = absent ? 'missing' : 'unreachable';
        reject(new HpchaError({code, where: this.host, what: `${name}: ${messageOf(error)}`}));
      });
      return () => socket.destroy();
    });
  }

  /** There is nothing to close, because each stream is closed by the code that opened it. */
  close(): Promise<void> {
    return Promise.resolve();
  }
}
