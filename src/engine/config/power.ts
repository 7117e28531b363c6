// Finds the BMC of each host in the `power` section.

import {addressAfter} from '../../base/core/ipv4.ts';
import {memoizeByObject} from '../../base/core/memoize.ts';
import type {HostName} from '../../base/core/service.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import type {PowerEntry} from './power-schema.ts';
import type {ClusterConfig} from './schema.ts';
import {ipv4} from './value-schemas.ts';

/** The settings for one host, with its own address and options. */
export type BmcSettings = Omit<PowerEntry, 'hosts' | 'address' | 'options'> & {
  readonly host: HostName;
  /** Empty for a fence agent that needs none. */
  readonly address: string;
  readonly options: Readonly<Record<string, string>>;
};

/** A fence agent often controls many hosts through one address, so its addresses are not consecutive. */
export function expandPowerEntry({hosts, address = '', options = {}, ...shared}: PowerEntry): readonly BmcSettings[] {
  const isConsecutive = shared.protocol !== 'agent' && ipv4.safeParse(address).success;
  return expandHostlist(hosts).map((host, position) => ({
    ...shared,
    host,
    address: isConsecutive ? addressAfter(address, position) : address.replaceAll('{host}', host),
    options: Object.fromEntries(
      Object.entries(options).map(([key, value]) => [key, String(value).replaceAll('{host}', host)]),
    ),
  }));
}

const bmcsByHost = memoizeByObject(
  ({power = []}: ClusterConfig) => new Map(power.flatMap(expandPowerEntry).map((bmc) => [bmc.host, bmc])),
);

/** If several entries name the host, the last one applies. */
export function bmcOf(config: ClusterConfig, host: HostName): BmcSettings | undefined {
  return bmcsByHost(config).get(host);
}
