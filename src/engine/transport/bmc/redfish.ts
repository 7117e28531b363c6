// Controls a BMC over Redfish: finds its computer system, reads PowerState, and posts the reset action.

import {isRecord} from '../../../base/core/json.ts';
import {identityOf} from '../../../base/core/machine-identity.ts';
import {t} from '../../../base/text/phrases.ts';
import type {BmcSettings} from '../../config/power.ts';
import {type Bmc, bmcError} from './bmc.ts';
import {redfishRequest} from './redfish-request.ts';

const systemsPath = '/redfish/v1/Systems';
const statesWithPower: readonly unknown[] = ['On', 'PoweringOn', 'PoweringOff', 'Paused'];

export function redfish(settings: BmcSettings): Bmc {
  const {host} = settings;
  const readSystem = async (signal: AbortSignal): Promise<unknown> =>
    redfishRequest(settings, await systemPath(settings, signal), signal);
  return {
    async state(signal) {
      const state = field(await readSystem(signal), 'PowerState');
      if (state === 'Off') return 'off';
      if (statesWithPower.includes(state)) return 'on';
      throw bmcError(host, 'parse', t('the response has no valid {field}', {field: 'PowerState'}));
    },
    async identity(signal) {
      const system = await readSystem(signal);
      // Dell reports the service tag, which is the serial number in SMBIOS, as SKU.
      const serviceTag = /dell/i.test(String(field(system, 'Manufacturer'))) && field(system, 'SKU');
      return identityOf([field(system, 'UUID'), field(system, 'SerialNumber'), serviceTag]);
    },
    async set(state, signal) {
      const target = field(await readSystem(signal), 'Actions', '#ComputerSystem.Reset', 'target');
      if (typeof target !== 'string')
        throw bmcError(host, 'parse', t('the response has no valid {field}', {field: 'ComputerSystem.Reset'}));
      await redfishRequest(settings, target, signal, {ResetType: state === 'on' ? 'On' : 'ForceOff'});
    },
  };
}

/** A chassis may contain several systems. Guessing one of them could power off the wrong host. */
async function systemPath(settings: BmcSettings, signal: AbortSignal): Promise<string> {
  if (settings.system !== undefined) return `${systemsPath}/${settings.system}`;
  const members = field(await redfishRequest(settings, systemsPath, signal), 'Members');
  const paths = Array.isArray(members) ? members.map((member: unknown) => field(member, '@odata.id')) : [];
  const [first] = paths;
  if (paths.length === 1 && typeof first === 'string') return first;
  throw bmcError(
    settings.host,
    'config',
    t('it manages {count} systems', {count: paths.length}),
    t('set system in the power section to the ID of the system, as listed in {path}', {path: systemsPath}),
  );
}

function field(document: unknown, ...path: readonly string[]): unknown {
  return path.reduce<unknown>((value, key) => (isRecord(value) ? value[key] : undefined), document);
}
