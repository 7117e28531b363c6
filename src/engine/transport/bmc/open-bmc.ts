// Chooses the client for a host's BMC.

import {t} from '../../../base/text/phrases.ts';
import type {BmcSettings} from '../../config/power.ts';
import {type Bmc, bmcError} from './bmc.ts';
import {fenceAgent} from './fence-agent.ts';
import {ipmi} from './ipmi.ts';
import {redfish} from './redfish.ts';

const clients = {ipmi, redfish, agent: fenceAgent};

export function openBmc(host: string, settings: BmcSettings | undefined): Bmc {
  if (settings !== undefined) return clients[settings.protocol](settings);
  const reject = (): Promise<never> => Promise.reject(bmcError(host, 'config', t('not configured')));
  return {state: reject, identity: reject, set: reject};
}
