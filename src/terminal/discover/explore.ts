// Discovers a cluster from one host, by following the hosts that its services list, and then the hosts that those list.

import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import {t} from '../../base/text/phrases.ts';
import {isAddress} from '../../probes/host-names.ts';
import {parseSlurmConf} from '../../probes/slurm/conf.ts';
import type {DiscoveredHost, MemberService, Mention} from './machine.ts';

export type Member = {
  readonly hostname: HostName;
  readonly address: string;
  /** Other addresses under which the services list this host. */
  readonly aliases: readonly string[];
  /** The one address among `aliases` under which GlusterFS, Galera and Redis all list this host. */
  readonly storageAddress?: string;
  readonly services: DiscoveredHost['services'];
  /** Absent if the host could not be read. It is then described from its peers' configuration. */
  readonly machine?: DiscoveredHost;
  readonly unreached?: Text;
};

const replicatedServices: readonly MemberService[] = ['glusterfs', 'mariadb', 'redis'];

/** A larger group is probably a pool of storage servers, not a set of controllers. */
const maxMembers = 64;

/** Returns the members in Slurm's failover order. `visit` rejects with an HpchaError if a host cannot be read. */
export async function explore(
  first: DiscoveredHost,
  visit: (mention: Mention) => Promise<DiscoveredHost>,
): Promise<readonly Member[]> {
  const machines = [first];
  const failures = new Map<string, Text>();
  const mentions = (): readonly Mention[] => {
    const floating = floatingAddresses(machines);
    return machines
      .flatMap((each) => each.mentions)
      .filter(({address}) => !address.startsWith('127.') && !floating.includes(address));
  };
  const machineAt = (address: string): DiscoveredHost | undefined =>
    machines.find(({addresses}) => addresses.includes(address));
  const tried = new Set<string>();
  for (;;) {
    const next = mentions().find(({address}) => !tried.has(address) && machineAt(address) === undefined);
    if (next === undefined) break;
    if (tried.add(next.address).size > maxMembers)
      throw new HpchaError({
        code: 'refused',
        where: first.hostname,
        what: t('the configuration of its services lists more than {count} hosts', {count: maxMembers}),
        hint: 'hpcha-tui config init',
      });
    try {
      machines.push(await visit(next));
    } catch (thrown) {
      if (!isHpchaError(thrown) || thrown.code === 'cancelled') throw thrown;
      failures.set(next.address, thrown.what);
    }
  }
  const all = mentions();
  const byName = Map.groupBy(all, ({address}) => machineAt(address)?.hostname ?? nameOf(address, all, first));
  const order = [
    ...parseSlurmConf(first.inventory.slurm.conf)
      .controllers.map(shortName)
      .filter((name) => byName.has(name) || name === first.hostname),
    ...[...byName.keys(), first.hostname].sort(),
  ];
  return [...new Set(order)].map((hostname) => memberOf(hostname, byName.get(hostname) ?? [], machines, failures));
}

function floatingAddresses(machines: readonly DiscoveredHost[]): readonly string[] {
  return machines.flatMap(({inventory}) =>
    inventory.vrrp.flatMap(({addresses}) => addresses.map((each) => each.split('/')[0] ?? '')),
  );
}

function nameOf(address: string, mentions: readonly Mention[], {inventory}: DiscoveredHost): HostName {
  const name =
    mentions.find((each) => each.address === address && !isAddress(each.name))?.name ??
    inventory.hosts.find(([each]) => each === address)?.[1];
  return name?.split('.')[0] ?? `host-${address.replaceAll(/\W/g, '-')}`;
}

function memberOf(
  hostname: HostName,
  mentions: readonly Mention[],
  machines: readonly DiscoveredHost[],
  failures: ReadonlyMap<string, Text>,
): Member {
  const machine = machines.find((each) => each.hostname === hostname);
  const own = machine?.addresses.find(
    (each) => !each.startsWith('127.') && !floatingAddresses(machines).includes(each),
  );
  const [address = own ?? '', ...aliases] = [...new Set(mentions.map((each) => each.address))].sort(
    (a, b) => Number(failures.has(a)) - Number(failures.has(b)),
  );
  const [storageAddress = address, ...others] = new Set(
    mentions.filter(({service}) => replicatedServices.includes(service)).map((each) => each.address),
  );
  const addresses = {address, aliases, ...(storageAddress !== address && others.length === 0 && {storageAddress})};
  if (machine !== undefined) return {hostname, ...addresses, services: machine.services, machine};
  const isListed = (service: MemberService): boolean => mentions.some((each) => each.service === service);
  // Multicast VRRP and the web services keep no list of their members.
  const isListedOrOnAllOthers = (service: MemberService): boolean =>
    isListed(service) || machines.every(({services}) => services[service]);
  return {
    hostname,
    ...addresses,
    unreached: failures.get(address) ?? '',
    services: {
      glusterfs: isListed('glusterfs'),
      mariadb: isListed('mariadb'),
      redis: isListed('redis'),
      slurm: isListed('slurm'),
      web: isListedOrOnAllOthers('web'),
      keepalived: isListedOrOnAllOthers('keepalived'),
    },
  };
}
