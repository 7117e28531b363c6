// Checks the `power` section. A mistake there could power off the wrong host.

import type {HostName} from '../../base/core/service.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {allHosts, hostNamed} from './hosts.ts';
import type {Report} from './message.ts';
import {bmcOf} from './power.ts';
import type {PowerEntry} from './power-schema.ts';
import type {ClusterConfig} from './schema.ts';

type Keys = readonly (keyof PowerEntry)[];

const login: Keys = ['address', 'user', 'password'];
const keysByProtocol: Readonly<Record<PowerEntry['protocol'], {readonly required: Keys; readonly own: Keys}>> = {
  ipmi: {required: login, own: ['cipher_suite']},
  redfish: {required: login, own: ['system', 'ca_file', 'verify_certificate']},
  agent: {required: ['agent'], own: ['agent', 'options']},
};

export function checkPower(config: ClusterConfig, report: Report): void {
  for (const [index, entry] of (config.power ?? []).entries()) {
    checkKeys(entry, index, report);
    // A range may have gaps, because `node remove` leaves this section as it is.
    if (expandHostlist(entry.hosts).every((host) => hostNamed(config, host) === undefined))
      report('warning', ['power', index, 'hosts'], t('the configuration has no host "{host}"', {host: entry.hosts}));
  }
  checkSharedBmcs(config, report);
}

function checkKeys(entry: PowerEntry, index: number, report: Report): void {
  const {protocol} = entry;
  for (const key of keysByProtocol[protocol].required.filter((each) => entry[each] === undefined))
    report('error', ['power', index], t('the protocol {protocol} requires {key}', {protocol, key}));
  for (const [other, {own}] of Object.entries(keysByProtocol).filter(([name]) => name !== protocol))
    for (const key of own.filter((each) => entry[each] !== undefined))
      report('error', ['power', index, key], t('this key requires protocol: {protocol}', {protocol: other}));
  if (/\p{Cc}/u.test(entry.password?.reveal() ?? ''))
    report('error', ['power', index, 'password'], t('the password must be one line of text'));
}

function checkSharedBmcs(config: ClusterConfig, report: Report): void {
  const hostsByBmc = new Map<string, HostName>();
  for (const {hostname: host} of allHosts(config)) {
    const bmc = bmcOf(config, host);
    if (bmc === undefined) continue;
    const key = JSON.stringify([bmc.protocol, bmc.address, bmc.port, bmc.system, bmc.agent, bmc.options]);
    const other = hostsByBmc.get(key);
    if (other !== undefined) {
      const hint = t('give each host its own address, system or plug; {placeholder} stands for the host name', {
        placeholder: '{host}',
      });
      report('error', ['power'], t('{other} and {host} have the same BMC', {other, host}), hint);
      return;
    }
    hostsByBmc.set(key, host);
  }
}
