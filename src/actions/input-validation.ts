// Helpers that validate the input of an action and throw usage errors.

import {HpchaError} from '../base/core/error.ts';
import type {Text} from '../base/core/message.ts';
import type {HostName} from '../base/core/service.ts';
import {compressHostlist, expandHostlist} from '../base/core/slurm-hostlist.ts';
import {t} from '../base/text/phrases.ts';
import {allHosts, hostNamed} from '../engine/config/hosts.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';

export function inputError(action: string, what: Text, hint?: Text): HpchaError {
  return new HpchaError({code: 'usage', where: action, what, ...(hint === undefined ? {} : {hint})});
}

export function requiredText(action: string, field: string, value: unknown): string {
  if (typeof value === 'string' && value.trim() !== '') return value.trim();
  throw inputError(action, t('--{flag} is required', {flag: field}));
}

/** Expands a host list such as `node[01-08],gpu1`. Throws a usage error if a host is not in the configuration. */
export function knownHosts(config: ClusterConfig, list: string, action: string): readonly HostName[] {
  const names = expandHostlist(list);
  const unknown = names.length === 0 ? list : names.find((name) => hostNamed(config, name) === undefined);
  if (unknown === undefined) return names;
  throw inputError(
    action,
    t('the configuration has no host "{host}"', {host: unknown}),
    t('one of: {names}', {names: compressHostlist(allHosts(config).map(({hostname}) => hostname))}),
  );
}
