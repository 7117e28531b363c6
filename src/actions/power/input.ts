// The input of `power`, and the hosts that it selects.

import type {ActionInput} from '../../base/core/action-form.ts';
import type {PowerState} from '../../base/core/power.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {allHosts} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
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

/** `power on --all` takes several runs, and `part` limits the first one to the controllers. */
export function readPowerInput({state, hosts, all, force, part}: ActionInput, config: ClusterConfig): PowerInput {
  const isWholeSite = all === true;
  if (isWholeSite === (typeof hosts === 'string'))
    throw inputError('power', t('give either host names or --all'), `hpcha-tui power ${String(state)} 'node[001-008]'`);
  if (isWholeSite && force === true)
    throw inputError('power', t('--force needs host names, because it would cut the power of running controllers'));
  const siteHosts = part === 'controllers' ? config.nodes.controllers : allHosts(config);
  return {
    state: state === 'on' ? 'on' : 'off',
    hosts: isWholeSite ? hostnames(siteHosts) : [...new Set(knownHosts(config, String(hosts), 'power'))],
    isWholeSite,
    force: force === true,
  };
}
