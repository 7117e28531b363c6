// The findings of `adopt`: what prevents the adoption, what it would lose, and what it leaves behind. All of them are
// reported before anything changes.

import {adoptionDirectory, type InventoryFacts, redisDirective} from '../../base/core/facts/inventory.ts';
import {asFinding, type CodeWith, type Finding} from '../../base/core/finding.ts';
import {isInBlock} from '../../base/core/ipv4.ts';
import {abbreviateList} from '../../base/core/quantity.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName, ManagedService} from '../../base/core/service.ts';
import {
  type SlurmLine,
  sameKey,
  slurmEntities,
  slurmGlobals,
  slurmSetting,
  slurmValue,
} from '../../base/core/slurm-conf.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {webServices} from '../../base/core/web/services.ts';
import {galeraTlsDirectory, serverSettingsFile} from '../../base/core/written-files.ts';
import {vipOwners} from '../../engine/cluster/keepalived.ts';
import {addressesOf, clusterAddresses, controllerNamed} from '../../engine/config/hosts.ts';
import {allVips} from '../../engine/config/networks.ts';
import {
  fixedSlurmSettings,
  isAccountingOption,
  isSlurmOption,
  presetSlurmSettings,
} from '../../engine/config/slurm-options.ts';
import {slurmMeaning} from '../hand-edits.ts';
import {type PortSource, permittedSource} from '../host/service-ports.ts';
import {derivedOptions, slurmConf} from '../slurm/conf.ts';
import {processTracking} from '../slurm/process-tracking.ts';
import {type Adoption, hostHasFile, hostsWith, oldWebUnitsOn} from './adoption.ts';

/**
 * One finding that lists all `items`, or none if there are none. `--override` can accept a loss, but not an obstacle.
 */
function listFinding(
  kind: 'obstacle' | 'loss' | 'note',
  code: CodeWith<'list'>,
  items: readonly string[],
): readonly Finding[] {
  const all = [...new Set(items)];
  const list = abbreviateList(all, 40);
  return all.length === 0
    ? []
    : [
        asFinding({
          code,
          level: kind === 'note' ? 'warning' : 'critical',
          where: 'cluster',
          params: {list},
          ...(kind === 'loss' && {overridable: true}),
        }),
      ];
}

function collectFromHosts(
  adoption: Adoption,
  service: ManagedService,
  find: (inventory: InventoryFacts, host: HostName) => readonly string[],
): readonly string[] {
  return [...adoption.inventories].flatMap(([host, inventory]) =>
    hostsWith(adoption, service).includes(host) ? find(inventory, host) : [],
  );
}

export function adoptionBlockers(adoption: Adoption): readonly Finding[] {
  const {config} = adoption;
  return [
    ...listFinding('obstacle', 'AdoptNotWhole', unhealthyMembers(adoption)),
    ...listFinding('obstacle', 'AdoptUnsupported', unsupportedSettings(adoption)),
    ...listFinding(
      'obstacle',
      'AdoptRedisOpen',
      collectFromHosts(adoption, 'redis', ({redis}, host) =>
        redis !== null && redisDirective(redis, 'requirepass') === undefined ? [host] : [],
      ),
    ),
    ...listFinding(
      'obstacle',
      'AdoptOptionsWin',
      hostsWith(adoption, 'mariadb').flatMap((host) => {
        const file = readingValue(readingOf(adoption.snapshot, 'mariadb', host))?.addressFile ?? '';
        return file > serverSettingsFile && file.startsWith('/etc/mysql/') ? [`${host}:${file}`] : [];
      }),
    ),
    ...listFinding(
      'obstacle',
      'AdoptPortTaken',
      collectFromHosts(adoption, 'web', ({listening}, host) =>
        listening
          .filter(({port}) => [80, 443, ...webServices.map((each) => each.port)].includes(port))
          .filter(({unit}) => !unit.startsWith('hpcha-') && !['nginx', ...oldWebUnitsOn(adoption, host)].includes(unit))
          .map(({port, unit}) => `${host}:${port} (${unit})`),
      ),
    ),
    ...listFinding(
      'loss',
      'AdoptSlurmSettings',
      collectFromHosts(adoption, 'slurm', ({slurm}) => changedSettings(slurm.conf, adoption)),
    ),
    ...listFinding(
      'loss',
      'AdoptAccountingSettings',
      collectFromHosts(adoption, 'slurm', ({slurm}) =>
        slurmGlobals(slurm.accountingConf)
          .filter(
            ([key]) =>
              isAccountingOption(key) &&
              !['DebugLevel', ...Object.keys(config.slurm.accounting_options ?? {})].some((each) => sameKey(each, key)),
          )
          .map(([key, value]) => slurmSetting(key, value)),
      ),
    ),
    ...listFinding(
      'loss',
      'AdoptAccountsByName',
      collectFromHosts(adoption, 'mariadb', ({accounts}) =>
        (accounts ?? [])
          .filter(({user, host}) => user !== '' && /[a-z]/i.test(host) && host !== 'localhost' && !host.includes(':'))
          .map(({user, host}) => `${user}@${host}`),
      ),
    ),
    ...listFinding('loss', 'AdoptOtherClients', otherClients(adoption)),
    ...listFinding(
      'loss',
      'AdoptOtherAddresses',
      collectFromHosts(adoption, 'keepalived', ({vrrp}) =>
        vrrp.flatMap(({addresses}) => addresses).filter((each) => !allVips(config).includes(each.split('/')[0] ?? '')),
      ),
    ),
  ];
}

/**
 * The rolling restarts use up the cluster's fault tolerance, so every member must be healthy. Hosts on which an
 * adoption has begun are skipped, because that run may have stopped their services.
 */
function unhealthyMembers(adoption: Adoption): readonly string[] {
  const {snapshot} = adoption;
  const untouchedHosts = (service: 'mariadb' | 'redis'): readonly HostName[] =>
    hostsWith(adoption, service).filter((host) => !hostHasFile(adoption, host, `${adoptionDirectory}/begun`));
  const owners = vipOwners(adoption);
  return [
    ...untouchedHosts('mariadb')
      .filter((host) => {
        const facts = readingValue(readingOf(snapshot, 'mariadb', host));
        return facts !== undefined && facts.status?.['wsrep_local_state_comment'] !== 'Synced';
      })
      .map((host) => `MariaDB ${host}`),
    ...untouchedHosts('redis')
      .filter((host) => readingValue(readingOf(snapshot, 'redis', host))?.instances[0]?.info === null)
      .map((host) => `Redis ${host}`),
    ...(readingValue(snapshot.shared.glusterVolume)?.volume?.bricks ?? [])
      .filter(({online, splitBrain}) => !online || (splitBrain ?? 0) > 0)
      .map(({host}) => `GlusterFS ${host}`),
    ...(owners.length > 1 ? owners.map((host) => `VIP ${host}`) : []),
  ];
}

function unsupportedSettings(adoption: Adoption): readonly string[] {
  const {config, snapshot} = adoption;
  const differentFrom = (text: string, fixed: Readonly<Record<string, string>>): readonly string[] =>
    Object.entries(fixed).flatMap(([key, only]) => {
      const value = slurmValue(slurmGlobals(text), key) ?? only;
      return value === only ? [] : [slurmSetting(key, value)];
    });
  const externalHost = (text: string, key: string): readonly string[] => {
    const host = slurmValue(slurmGlobals(text), key) ?? 'localhost';
    const isLocal =
      ['localhost', '127.0.0.1', config.network.vip].includes(host) ||
      [host, ...host.split('.', 1)].some((name) => controllerNamed(config, name));
    return isLocal ? [] : [slurmSetting(key, host)];
  };
  return [
    ...Object.entries(config.units ?? {}).map(([usual, name]) => `units.${usual}=${name}`),
    ...collectFromHosts(adoption, 'slurm', ({slurm}) => [
      ...differentFrom(slurm.conf, fixedSlurmSettings),
      ...differentFrom(slurm.accountingConf, {StorageLoc: 'slurm_acct_db'}),
      ...externalHost(slurm.conf, 'AccountingStorageHost'),
      ...externalHost(slurm.accountingConf, 'StorageHost'),
      ...(slurm.conf !== '' && slurm.prefix !== (config.slurm.prefix ?? null)
        ? [`slurm.prefix=${slurm.prefix ?? '/usr'}`]
        : []),
    ]),
    ...hostsWith(adoption, 'mariadb').flatMap((host) => {
      const {otherDatadir: path, variables} = readingValue(readingOf(snapshot, 'mariadb', host)) ?? {};
      // Our provider options replace the existing ones, and a node with our CA could not join the nodes that trust another.
      // TLS with our own certificates is the work of an interrupted adoption.
      const options = variables?.['wsrep_provider_options'] ?? '';
      const encrypted = options.includes(galeraTlsDirectory)
        ? []
        : (options.match(/socket\.ssl = (?:YES|true)/i) ?? []);
      return [...(path === undefined ? [] : [`datadir=${path}`]), ...encrypted];
    }),
  ];
}

/**
 * The settings of the running slurm.conf that ours would drop or change, and the Slurm defaults that ours would
 * override.
 */
function changedSettings(conf: string, {snapshot, config}: Adoption): readonly string[] {
  if (conf === '') return [];
  const ours = slurmConf(config, processTracking(snapshot, config), derivedOptions(snapshot, config)).join('');
  const changedOptions = (existing: SlurmLine, wanted: SlurmLine): readonly string[] =>
    existing.flatMap(([key]) => {
      const value = slurmValue(existing, key) ?? '';
      return !isSlurmOption(key) || slurmMeaning(key, value) === slurmMeaning(key, slurmValue(wanted, key) ?? '')
        ? []
        : [slurmSetting(key, value)];
    });
  return [
    ...changedOptions(
      [...presetSlurmSettings.map((key) => [key, ''] as const), ...slurmGlobals(conf)],
      slurmGlobals(ours),
    ),
    ...(['NodeName', 'PartitionName', 'NodeSet'] as const).flatMap((kind) => {
      const wanted = slurmEntities(ours, kind);
      return [...slurmEntities(conf, kind)].flatMap(([name, settings]) => {
        const same = wanted.get(name);
        return same === undefined
          ? [`${kind}=${name}`]
          : changedOptions(settings, same).map((setting) => `${name} ${setting}`);
      });
    }),
  ];
}

/** Clients that would be locked out by the port guard, or by the firewall if it is on. */
function otherClients({config, inventories}: Adoption): readonly string[] {
  const isTrusted = (peer: string): boolean => config.network.trusted?.some((block) => isInBlock(peer, block)) ?? false;
  const controllers = new Set([config.network.vip, ...addressesOf(config.nodes.controllers)]);
  const cluster = new Set(clusterAddresses(config));
  const isAdmitted = (peer: string, source: PortSource): boolean =>
    controllers.has(peer) ||
    /^127\.|^\[::1\]/.test(peer) ||
    (source !== 'controllers' && isTrusted(peer)) ||
    (source === 'cluster' && cluster.has(peer));
  return [...inventories.values()]
    .flatMap(({connections}) => connections)
    .filter(({port, peer}) => {
      const source = permittedSource(config, port);
      return source !== undefined && !isAdmitted(peer, source);
    })
    .map(({peer, port}) => `${peer} → ${port}`)
    .sort();
}

export function adoptionNotes(adoption: Adoption): readonly Finding[] {
  const {config, inventories} = adoption;
  const hosts = [...inventories.keys()];
  const configuredHosts = [...config.nodes.controllers, ...config.nodes.compute_nodes];
  const addresses = new Map(configuredHosts.map(({hostname, ip_address}) => [hostname, ip_address]));
  return [
    ...listFinding('note', 'AdoptLeftovers', [`${adoptionDirectory}/before.tar`]),
    ...listFinding(
      'note',
      'AdoptOldSite',
      hosts.filter((host) => oldWebUnitsOn(adoption, host).length > 0),
    ),
    ...listFinding(
      'note',
      'AdoptSecondSlurm',
      hosts.filter(
        (host) => config.slurm.prefix === undefined && hostHasFile(adoption, host, '/etc/profile.d/slurm.sh'),
      ),
    ),
    ...listFinding(
      'note',
      'AdoptRedisEviction',
      collectFromHosts(adoption, 'redis', ({redis}) => redisDirective(redis, 'maxmemory-policy') ?? []).filter(
        (policy) => policy !== 'noeviction',
      ),
    ),
    ...listFinding(
      'note',
      'AdoptHostsDiffer',
      [...inventories].flatMap(([host, inventory]) =>
        inventory.hosts.flatMap(([address = '', ...names]) =>
          names
            .filter((name) => !/^127\.|:/.test(address) && (addresses.get(name) ?? address) !== address)
            .map((name) => `${host}: ${address} ${name}`),
        ),
      ),
    ),
  ];
}
