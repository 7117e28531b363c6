// Whether a running Galera member uses TLS (docs/database-tls.md).

import type {GaleraFacts, GaleraTlsMode} from '../../base/core/facts/galera.ts';
import {isEnabled, providerOption} from './galera-options.ts';

/** `options` is the wsrep_provider_options of a running server. */
export function tlsModeOf(options: string): GaleraTlsMode {
  if (!isEnabled(providerOption(options, 'socket.ssl'))) return 'off';
  return isEnabled(providerOption(options, 'socket.dynamic')) ? 'optional' : 'required';
}

/** Undefined unless the server runs with Galera and has responded. */
export function runningTlsMode({variables}: Pick<GaleraFacts, 'variables'>): GaleraTlsMode | undefined {
  const options = variables?.['wsrep_provider_options'] ?? '';
  return options === '' || variables?.['wsrep_on'] === 'OFF' ? undefined : tlsModeOf(options);
}

/**
 * socket.dynamic exists from Galera 26.4.8, and so in every supported distribution (Ubuntu 22.04 has 26.4.9). Builds
 * report their version as `26.4.23(r…)` or as `4.9(r…)`.
 */
export function lacksOptionalTls(providerVersion: string): boolean {
  const patch = /^(?:26\.)?4\.(\d+)/.exec(providerVersion)?.[1];
  return patch !== undefined && Number(patch) < 8;
}
