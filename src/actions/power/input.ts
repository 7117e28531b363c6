// The input of `power`, and the hosts that it selects.

import {allHosts} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {ActionInput} from '../../core/action-form.ts';
import type {PowerState} from '../../core/power.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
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
