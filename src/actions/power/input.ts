// The input of `power`, and the hosts that it selects.

import type {PowerState} from '../../base/core/power.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {allHosts} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {InputOf} from '../action.ts';
import {hostnames} from '../hostnames.ts';
import {inputError, knownHosts} from '../input-validation.ts';

export type PowerInput = {
  readonly state: PowerState;
  readonly hosts: readonly HostName[];
  /** Set by `--all`. `power off` then also stops the services, and hosts without a usable BMC do not block the plan. */
  readonly isWholeSite: boolean;
  /** Cuts the power instead of shutting down. */
  readonly force: boolean;
};

export function withSelectedHosts(
  {state, hosts, all: isWholeSite, force, part}: InputOf<'power'>,
  config: ClusterConfig,
): PowerInput {
  if (isWholeSite === (hosts !== undefined))
    throw inputError('power', t('give either host names or --all'), `hpcha-tui power ${state} 'node[001-008]'`);
  if (isWholeSite && force)
    throw inputError('power', t('--force needs host names, because it would cut the power of running controllers'));
  const siteHosts = part === 'controllers' ? config.nodes.controllers : allHosts(config);
  return {
    state,
    hosts: hosts === undefined ? hostnames(siteHosts) : [...new Set(knownHosts(config, hosts, 'power'))],
    isWholeSite,
    force,
  };
}
