// Builds the configuration of a discovered cluster, as the tree that is written to YAML. This is pure.

import {type InventoryFacts, redisDirective, redisDirectives} from '../../base/core/facts/inventory.ts';
import {
  type SlurmLine,
  sameKey,
  slurmEntities,
  slurmGlobals,
  slurmLines,
  slurmLineText,
  slurmValue,
} from '../../base/core/slurm-conf.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import type {SshConfig} from '../../engine/config/schema.ts';
import {isAccountingOption, isSlurmOption, presetSlurmSettings} from '../../engine/config/slurm-options.ts';
import {unitNames} from '../../probes/inventory.ts';
import {parseSlurmConf} from '../../probes/slurm/conf.ts';
import {describeStorage} from './describe-storage.ts';
import type {Member} from './explore.ts';
import type {DiscoveredHost, MemberService} from './machine.ts';

export type Discovery = {
  readonly members: readonly Member[];
  readonly ssh: Partial<SshConfig>;
  /** The VIP, with its prefix length if keepalived.conf has one. */
  readonly vip: string;
  readonly volume: string | undefined;
  /** Compute nodes whose names resolve. */
  readonly nodeAddresses: ReadonlyMap<string, string>;
  /** The keys are the variable names in the `environment` section. */
  readonly passwords: Readonly<
    Record<'DB_ROOT_PASSWORD' | 'DB_SLURM_PASSWORD' | 'REDIS_PASSWORD' | 'SESSION_SECRET', string>
  >;
};

/** The first host that could be read and runs that service. */
export function firstHostWith(members: readonly Member[], service: MemberService): DiscoveredHost | undefined {
  return members.find(({machine}) => machine?.services[service])?.machine;
}

export function describeCluster(found: Discovery): object {
  const {members} = found;
  const slurm = firstHostWith(members, 'slurm');
  const conf = slurm?.inventory.slurm.conf ?? '';
  const galera = firstHostWith(members, 'mariadb');
  const name = [parseSlurmConf(conf).clusterName, galera?.galeraName].find((each) =>
    /^[A-Za-z][\w-]*$/.test(each ?? ''),
  );
  return {
    cluster: {name: name ?? 'cluster'},
    ssh: found.ssh,
    nodes: {
      controllers: controllersOf(members),
      compute_nodes: [...slurmEntities(conf, 'NodeName')].flatMap(([hostname, settings]) =>
        found.nodeAddresses.has(hostname)
          ? [{hostname, ip_address: found.nodeAddresses.get(hostname), ...nodeOf(settings)}]
          : [],
      ),
    },
    network: networkOf(found),
    // Adoption sets this account's password and privileges, so it must not be an existing account.
    database: galera && {
      user: 'hpcha_admin',
      password: '${DB_ROOT_PASSWORD}',
      cluster_name: galera.galeraName ?? 'my_wsrep_cluster',
      arbitrator: members.some(({machine}) => unitNames.garb.some((unit) => machine?.inventory.units[unit])),
    },
    redis: redisOf(firstHostWith(members, 'redis')?.inventory),
    storage: describeStorage(firstHostWith(members, 'glusterfs'), found.volume, slurm),
    slurm: slurm && slurmOf(slurm.inventory.slurm, found.nodeAddresses),
    accounts: slurm?.accounts['slurm'] && {slurm: slurm.accounts['slurm']},
    units: unitsOf(members),
    web: {session_secret: '${SESSION_SECRET}'},
    environment: found.passwords,
  };
}

function controllersOf(members: readonly Member[]): readonly object[] {
  const hasStorageNetwork = members.every(({storageAddress}) => storageAddress !== undefined);
  return members.map(({hostname, address, storageAddress, aliases, services}) => {
    const storage_address = hasStorageNetwork ? storageAddress : undefined;
    const others = aliases.filter((alias) => alias !== storage_address);
    return {
      hostname,
      ip_address: address,
      storage_address,
      aliases: others.length === 0 ? undefined : others,
      services,
    };
  });
}

function networkOf({members, vip}: Discovery): object {
  const inventories = members.flatMap(({machine}) => machine?.inventory ?? []);
  const instance = inventories.flatMap(({vrrp}) => vrrp).find(({addresses}) => addresses.includes(vip));
  const [address, prefix] = vip.split('/');
  const additional = (instance?.addresses ?? [])
    .filter((each) => each !== vip && !each.includes(':'))
    .map((each) => {
      const [address, prefix = '32'] = each.split('/');
      return {address, prefix: Number(prefix), interface: instance?.otherDevices?.[each] ?? instance?.device};
    });
  return {
    vip: address,
    vip_prefix: prefix === undefined ? undefined : Number(prefix),
    interface: instance?.otherDevices?.[vip] ?? instance?.device,
    additional_vips: additional.length === 0 ? undefined : additional,
    vrid: instance?.routerId || undefined,
    // Login nodes and other clients cannot be discovered, and a managed firewall would lock them out.
    firewall: inventories.some(({files}) => files.includes('/etc/hpcha-firewall.nft')) ? 'managed' : 'off',
  };
}

function redisOf(inventory: InventoryFacts | undefined): object | undefined {
  if (inventory === undefined) return undefined;
  // The sentinels may also monitor the Redis servers of other applications.
  const monitors = redisDirectives(inventory.sentinel, 'sentinel', 'monitor');
  const [name, , , quorum] = monitors.findLast(([, , port]) => port === '6379') ?? monitors.at(-1) ?? [];
  const [, amount = '0', unit = ''] =
    /^(\d+)([kmg]?)/.exec(redisDirective(inventory.redis, 'maxmemory')?.[0]?.toLowerCase() ?? '') ?? [];
  return {
    mode: redisDirective(inventory.redis, 'cluster-enabled')?.[0] === 'yes' ? 'cluster' : 'sentinel',
    password: '${REDIS_PASSWORD}',
    sentinel: name === undefined ? undefined : {master_name: name, quorum: Number(quorum)},
    maxmemory: `${Math.ceil(Number(amount) * 1024 ** (['', 'k', 'm', 'g'].indexOf(unit) - 2))}mb`,
  };
}

/** The settings that have no configuration key of their own. */
function optionsOf(settings: SlurmLine, ...described: readonly string[]): object | undefined {
  const rest = settings.filter(
    ([key], index) =>
      isSlurmOption(key) &&
      !described.some((each) => sameKey(each, key)) &&
      slurmValue(settings.slice(index + 1), key) === undefined,
  );
  return rest.length === 0 ? undefined : Object.fromEntries(rest);
}

function nodeOf(settings: SlurmLine): object {
  const count = (key: string): number => Number(slurmValue(settings, key) ?? 1);
  const product = ['Boards', 'SocketsPerBoard', 'Sockets', 'CoresPerSocket', 'ThreadsPerCore'].reduce(
    (all, key) => all * count(key),
    1,
  );
  return {
    cpus: Number(slurmValue(settings, 'CPUs') ?? slurmValue(settings, 'Procs') ?? product),
    memory: count('RealMemory'),
    options: optionsOf(settings, 'CPUs', 'RealMemory'),
  };
}

function slurmOf({conf, prefix, accountingConf}: InventoryFacts['slurm'], nodes: Discovery['nodeAddresses']): object {
  const settings = slurmGlobals(conf);
  const accounting = slurmGlobals(accountingConf).filter(([key]) => isAccountingOption(key));
  const sets = slurmLines(conf)
    .filter((line) => sameKey(line[0]?.[0] ?? '', 'NodeSet'))
    .map(slurmLineText);
  const partitions = [...slurmEntities(conf, 'PartitionName')].map(([name, own]) => {
    const list = slurmValue(own, 'Nodes') ?? '';
    const hosts = expandHostlist(list);
    const areAllKnownNodes = hosts.length > 0 && hosts.every((host) => nodes.has(host));
    return {
      name,
      nodes: areAllKnownNodes ? hosts : 'ALL',
      default: sameKey(slurmValue(own, 'Default') ?? '', 'YES'),
      max_time: slurmValue(own, 'MaxTime'),
      options: optionsOf(
        [['Nodes', list], ...own],
        'Default',
        'MaxTime',
        ...(areAllKnownNodes || list === 'ALL' ? ['Nodes'] : []),
      ),
    };
  });
  return {
    prefix: prefix ?? undefined,
    accounting_options: accounting.length === 0 ? undefined : Object.fromEntries(accounting),
    lines: sets.length === 0 ? undefined : sets,
    cluster_name: slurmValue(settings, 'ClusterName'),
    accounting: slurmValue(settings, 'AccountingStorageType')?.endsWith('slurmdbd') === true,
    options: optionsOf([...[...presetSlurmSettings, 'DefMemPerCPU'].map((key) => [key, ''] as const), ...settings]),
    partitions: partitions.length === 0 ? undefined : partitions,
  };
}

function unitsOf(members: readonly Member[]): object | undefined {
  const inventories = members.flatMap(({machine}) => machine?.inventory ?? []);
  const present = inventories.flatMap(({units}) => Object.keys(units));
  const {redis, sentinel} = firstHostWith(members, 'redis')?.inventory ?? {};
  const others = Object.entries({
    ...Object.fromEntries(
      Object.entries(unitNames).map(([defaultName, names]) => [
        defaultName,
        names.find((name) => present.includes(name)),
      ]),
    ),
    'redis-server': redis?.unit,
    'redis-sentinel': sentinel?.unit,
  }).filter(([defaultName, found]) => found !== undefined && found !== defaultName);
  return others.length === 0 ? undefined : Object.fromEntries(others);
}
