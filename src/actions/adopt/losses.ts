// What a takeover would lose or cannot do, and what it leaves behind: said before anything is touched.

import {vipOwners} from '../../cluster/keepalived.ts';
import {controllerNamed} from '../../config/order.ts';
import {
  fixedSlurmSettings,
  isAccountingOption,
  isSlurmOption,
  presetSlurmSettings,
} from '../../config/slurm-options.ts';
import {type InventoryFacts, redisDirective, takeoverFolder} from '../../core/facts/host.ts';
import {asFinding, type CodeWith, type Finding} from '../../core/finding.ts';
import {fewOf} from '../../core/quantity.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName, ManagedService} from '../../core/service.ts';
import {type SlurmLine, sameKey, slurmEntities, slurmGlobals, slurmSetting, slurmValue} from '../../core/slurm-conf.ts';
import {readingOf} from '../../core/snapshot.ts';
import {webServices} from '../../core/web/services.ts';
import {serverSettingsFile} from '../../core/written-files.ts';
import {slurmMeaning} from '../hand-edits.ts';
import {processTracking, scriptKeeping, slurmConf} from '../slurm/conf.ts';
import {hasFile, hostsWith, oldWebUnitsOn, type Takeover} from './takeover.ts';

/** One finding for all of `items`, none where there is none. A loss can be accepted by --override, an obstacle cannot. */
function finding(
  kind: 'obstacle' | 'loss' | 'note',
  code: CodeWith<'list'>,
  items: readonly string[],
): readonly Finding[] {
  const all = [...new Set(items)];
  const list = fewOf(all, 40);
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

function onEach(
  takeover: Takeover,
  service: ManagedService,
  find: (inventory: InventoryFacts, host: HostName) => readonly string[],
): readonly string[] {
  return [...takeover.inventories].flatMap(([host, inventory]) =>
    hostsWith(takeover, service).includes(host) ? find(inventory, host) : [],
  );
}

export function takeoverBlockers(takeover: Takeover): readonly Finding[] {
  const {config} = takeover;
  return [
    ...finding('obstacle', 'AdoptNotWhole', unwell(takeover)),
    ...finding('obstacle', 'AdoptUnsupported', unsupported(takeover)),
    ...finding(
      'obstacle',
      'AdoptRedisOpen',
      onEach(takeover, 'redis', ({redis}, host) =>
        redis !== null && redisDirective(redis, 'requirepass') === undefined ? [host] : [],
      ),
    ),
    ...finding(
      'obstacle',
      'AdoptOptionsWin',
      hostsWith(takeover, 'mariadb').flatMap((host) => {
        const file = seenValue(readingOf(takeover.snapshot, 'mariadb', host))?.addressFile ?? '';
        return file > serverSettingsFile && file.startsWith('/etc/mysql/') ? [`${host}:${file}`] : [];
      }),
    ),
    ...finding(
      'obstacle',
      'AdoptPortTaken',
      onEach(takeover, 'web', ({listening}, host) =>
        listening
          .filter(({port}) => [80, 443, ...webServices.map((each) => each.port)].includes(port))
          .filter(({unit}) => !unit.startsWith('hpcha-') && !['nginx', ...oldWebUnitsOn(takeover, host)].includes(unit))
          .map(({port, unit}) => `${host}:${port} (${unit})`),
      ),
    ),
    ...finding(
      'loss',
      'AdoptSlurmSettings',
      onEach(takeover, 'slurm', ({slurm}) => changedSettings(slurm.conf, takeover)),
    ),
    ...finding(
      'loss',
      'AdoptAccountingSettings',
      onEach(takeover, 'slurm', ({slurm}) =>
        slurmGlobals(slurm.accountingConf)
          .filter(
            ([key]) =>
              isAccountingOption(key) &&
              !['DebugLevel', ...Object.keys(config.slurm.accounting_options ?? {})].some((each) => sameKey(each, key)),
          )
          .map(([key, value]) => slurmSetting(key, value)),
      ),
    ),
    ...finding(
      'loss',
      'AdoptAccountsByName',
      onEach(takeover, 'mariadb', ({accounts}) =>
        (accounts ?? [])
          .filter(({user, host}) => user !== '' && /[a-z]/i.test(host) && host !== 'localhost' && !host.includes(':'))
          .map(({user, host}) => `${user}@${host}`),
      ),
    ),
    ...finding('loss', 'AdoptOtherClients', otherClients(takeover)),
    ...finding(
      'loss',
      'AdoptOtherAddresses',
      onEach(takeover, 'keepalived', ({vrrp}) =>
        vrrp.flatMap(({addresses}) => addresses).filter((each) => each.split('/')[0] !== config.network.vip),
      ),
    ),
  ];
}

/** Restarts take the cluster's one spare controller, so it must have it. A takeover that was begun may have stopped these itself. */
function unwell(takeover: Takeover): readonly string[] {
  const {snapshot} = takeover;
  const fresh = (service: 'mariadb' | 'redis'): readonly HostName[] =>
    hostsWith(takeover, service).filter((host) => !hasFile(takeover, host, `${takeoverFolder}/begun`));
  const owners = vipOwners(takeover);
  return [
    ...fresh('mariadb')
      .filter((host) => {
        const facts = seenValue(readingOf(snapshot, 'mariadb', host));
        return facts !== undefined && facts.status?.['wsrep_local_state_comment'] !== 'Synced';
      })
      .map((host) => `MariaDB ${host}`),
    ...fresh('redis')
      .filter((host) => seenValue(readingOf(snapshot, 'redis', host))?.instances[0]?.info === null)
      .map((host) => `Redis ${host}`),
    ...(seenValue(snapshot.shared.glusterVolume)?.volume?.bricks ?? [])
      .filter(({online, splitBrain}) => !online || (splitBrain ?? 0) > 0)
      .map(({host}) => `GlusterFS ${host}`),
    ...(owners.length > 1 ? owners.map((host) => `VIP ${host}`) : []),
  ];
}

function unsupported(takeover: Takeover): readonly string[] {
  const {config, snapshot} = takeover;
  const other = (text: string, fixed: Readonly<Record<string, string>>): readonly string[] =>
    Object.entries(fixed).flatMap(([key, only]) => {
      const value = slurmValue(slurmGlobals(text), key) ?? only;
      return value === only ? [] : [slurmSetting(key, value)];
    });
  const elsewhere = (text: string, key: string): readonly string[] => {
    const host = slurmValue(slurmGlobals(text), key) ?? 'localhost';
    const here =
      ['localhost', '127.0.0.1', config.network.vip].includes(host) ||
      [host, ...host.split('.', 1)].some((name) => controllerNamed(config, name));
    return here ? [] : [slurmSetting(key, host)];
  };
  return [
    ...Object.entries(config.units ?? {}).map(([usual, name]) => `units.${usual}=${name}`),
    ...onEach(takeover, 'slurm', ({slurm}) => [
      ...other(slurm.conf, fixedSlurmSettings),
      ...other(slurm.accountingConf, {StorageLoc: 'slurm_acct_db'}),
      ...elsewhere(slurm.conf, 'AccountingStorageHost'),
      ...elsewhere(slurm.accountingConf, 'StorageHost'),
      ...(slurm.conf !== '' && slurm.prefix !== (config.slurm.prefix ?? null)
        ? [`slurm.prefix=${slurm.prefix ?? '/usr'}`]
        : []),
    ]),
    ...hostsWith(takeover, 'mariadb').flatMap((host) => {
      const {otherDatadir: path, variables} = seenValue(readingOf(snapshot, 'mariadb', host)) ?? {};
      // Our provider options replace theirs: a node without TLS could not join those with it.
      const encrypted = variables?.['wsrep_provider_options']?.match(/socket\.ssl = (?:YES|true)/i) ?? [];
      return [...(path === undefined ? [] : [`datadir=${path}`]), ...encrypted];
    }),
  ];
}

/** Settings of the running slurm.conf that ours would drop or give another value, and those that ours would set against Slurm's default. */
function changedSettings(conf: string, {snapshot, config}: Takeover): readonly string[] {
  if (conf === '') return [];
  const ours = slurmConf(config, processTracking(snapshot, config), scriptKeeping(snapshot, config)).join('');
  const differing = (theirs: SlurmLine, wanted: SlurmLine): readonly string[] =>
    theirs.flatMap(([key]) => {
      const value = slurmValue(theirs, key) ?? '';
      return !isSlurmOption(key) || slurmMeaning(key, value) === slurmMeaning(key, slurmValue(wanted, key) ?? '')
        ? []
        : [slurmSetting(key, value)];
    });
  return [
    ...differing([...presetSlurmSettings.map((key) => [key, ''] as const), ...slurmGlobals(conf)], slurmGlobals(ours)),
    ...(['NodeName', 'PartitionName', 'NodeSet'] as const).flatMap((kind) => {
      const wanted = slurmEntities(ours, kind);
      return [...slurmEntities(conf, kind)].flatMap(([name, settings]) => {
        const same = wanted.get(name);
        return same === undefined
          ? [`${kind}=${name}`]
          : differing(settings, same).map((setting) => `${name} ${setting}`);
      });
    }),
  ];
}

/** The volume's auth.allow and the firewall let only the configuration's machines in. */
function otherClients({config, inventories}: Takeover): readonly string[] {
  const known = [
    config.network.vip,
    ...[...config.nodes.controllers, ...config.nodes.compute_nodes].map(({ip_address}) => ip_address),
  ];
  const guarded = config.network.firewall === 'off' ? [24007] : [24007, 3306, 4567, 6379, 26379, 6817, 6819];
  return [...inventories.values()]
    .flatMap(({connections}) => connections)
    .filter(({port, peer}) => guarded.includes(port) && !known.includes(peer) && !/^127\.|^\[::1\]/.test(peer))
    .map(({peer, port}) => `${peer} → ${port}`)
    .sort();
}

export function takeoverNotes(takeover: Takeover): readonly Finding[] {
  const {config, inventories} = takeover;
  const hosts = [...inventories.keys()];
  const machines = [...config.nodes.controllers, ...config.nodes.compute_nodes];
  const addresses = new Map(machines.map(({hostname, ip_address}) => [hostname, ip_address]));
  return [
    ...finding('note', 'AdoptLeftovers', [`${takeoverFolder}/before.tar`]),
    ...finding(
      'note',
      'AdoptOldSite',
      hosts.filter((host) => oldWebUnitsOn(takeover, host).length > 0),
    ),
    ...finding(
      'note',
      'AdoptSecondSlurm',
      hosts.filter((host) => config.slurm.prefix === undefined && hasFile(takeover, host, '/etc/profile.d/slurm.sh')),
    ),
    ...finding(
      'note',
      'AdoptRedisEviction',
      onEach(takeover, 'redis', ({redis}) => redisDirective(redis, 'maxmemory-policy') ?? []).filter(
        (policy) => policy !== 'noeviction',
      ),
    ),
    ...finding(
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
