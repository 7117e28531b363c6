// What each service needs beyond setup's own steps when somebody else has built it.

import {vipOwners} from '../../cluster/keepalived.ts';
import {controllersOf} from '../../config/order.ts';
import {takeoverFolder} from '../../core/facts/host.ts';
import {hostsAtOnce} from '../../core/many.ts';
import type {Operation} from '../../core/operation.ts';
import {seenValue} from '../../core/reading.ts';
import type {Content} from '../../core/secret.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf} from '../../core/snapshot.ts';
import {serverSettingsFile} from '../../core/written-files.ts';
import {t} from '../../text/phrases.ts';
import {knownVolume, wantedShape} from '../glusterfs/deploy-volume.ts';
import {surveyOf} from '../platform.ts';
import {firstInstance, sentinelFile} from '../redis/deploy-files.ts';
import {databasePassword, redisPassword, text} from '../render.ts';
import {slurmControl} from '../slurm/control.ts';
import {accountingHosts, slurmPaths} from '../slurm/paths.ts';
import {check, timeouts} from '../step.ts';
import {
  hasFile,
  hostsWith,
  type Insertion,
  insertion,
  oldSites,
  oldWebUnitsOn,
  once,
  program,
  type Takeover,
  unlessWell,
  type Work,
} from './takeover.ts';

const settings = ['fstab', 'hosts', 'keepalived', 'mysql', 'nginx', 'redis', 'slurm', 'chrony', 'systemd/system'].map(
  (name) => `/etc/${name}`,
);

/** In the order in which they run where two come before the same stage. */
export function insertionsOf(takeover: Takeover): readonly Insertion[] {
  const hosts = [...takeover.inventories.keys()];
  return [
    insertion(
      'first',
      {id: 'adopt-begin', title: t('back up the existing configuration'), mode: 'parallel', atOnce: hostsAtOnce},
      hosts.flatMap((on) => [
        {
          on,
          title: t('archive the configuration files'),
          operation: once(
            'begun',
            program('begin', takeoverFolder, ...new Set([...settings, slurmPaths(takeover.config).etc])),
          ),
        },
        {
          on,
          title: t('disable APT sources whose directory is missing'),
          operation: unlessWell(program('dead-sources', 'mend'), program('dead-sources', 'look')),
        },
      ]),
    ),
    ...[database, volume, address, redis, slurm, web].flatMap((part) => part(takeover)),
    insertion(
      'last',
      {id: 'adopt-end', title: t('mark the adoption as complete'), mode: 'parallel', atOnce: hostsAtOnce},
      hosts.map((on) => ({on, title: t('mark the adoption as complete'), operation: once('ended', ['true'])})),
    ),
  ];
}

function database(takeover: Takeover): readonly Insertion[] {
  const {config} = takeover;
  const hosts = hostsWith(takeover, 'mariadb');
  const [on] = hosts;
  if (on === undefined) return [];
  const members = controllersOf(config, 'mariadb')
    .map(({ip_address}) => ip_address)
    .join(',');
  const count = (where: string): Content => [`SELECT COUNT(*) AS n FROM mysql.global_priv WHERE ${where}`];
  const old = [['sstuser', 'localhost'], ...(accountingHosts(config).length > 0 ? [['slurm', '%']] : [])];
  return [
    insertion('first', {id: 'adopt-mariadb', title: t('MariaDB: prepare for a safe restart'), mode: 'parallel'}, [
      // Before anything else: a server with an empty gcomm:// that restarts now would begin a second cluster.
      ...hosts.map(
        (host): Work => ({
          on: host,
          title: t('list all members in wsrep_cluster_address'),
          operation: {
            kind: 'file',
            path: serverSettingsFile,
            seed: true,
            content: [`[mariadb]\nwsrep_cluster_address = gcomm://${members}\n`],
            mode: '0644',
            owner: 'root',
            group: 'root',
          },
        }),
      ),
      {
        on,
        title: t('enable unix_socket authentication for root'),
        operation: {
          kind: 'sql',
          look: {query: count("User='root' AND Host='localhost' AND Priv LIKE '%unix_socket%'"), expect: ['1']},
          statements: [
            text`ALTER USER root@localhost IDENTIFIED VIA unix_socket OR mysql_native_password USING '${databasePassword(config, 'mysql-native')}'`,
          ],
        },
      },
    ]),
    insertion(
      'last',
      {id: 'adopt-accounts', title: t('MariaDB: drop obsolete accounts'), mode: 'parallel'},
      old.map(([user, host]) => ({
        on,
        title: t('drop the account {user}@{host}', {user: String(user), host: String(host)}),
        operation: {
          kind: 'sql',
          look: {query: count(`User='${user}' AND Host='${host}'`), expect: ['0']},
          statements: [[`DROP USER IF EXISTS '${user}'@'${host}'`]],
        },
      })),
    ),
  ];
}

/** Bricks that would give one replica set the wanted number of copies; none where the volume has another shape, or their places are in use. */
export function missingBricks({snapshot, config}: Takeover): readonly string[] {
  const known = knownVolume(snapshot, config);
  const {bricks} = wantedShape(config);
  if (
    known === undefined ||
    known.replica !== known.bricks.length ||
    !known.bricks.every((each) => bricks.includes(each))
  )
    return [];
  const missing = bricks.filter((each) => !known.bricks.includes(each));
  return missing.every((each) => /absent|empty/.test(surveyOf(snapshot, each.split(':')[0] ?? '')?.brick ?? ''))
    ? missing
    : [];
}

function volume(takeover: Takeover): readonly Insertion[] {
  const missing = missingBricks(takeover);
  const [on] = hostsWith(takeover, 'glusterfs');
  if (on === undefined || missing.length === 0) return [];
  const {volume_name: name, arbiter} = takeover.config.storage.gluster;
  const {replica} = wantedShape(takeover.config);
  const shape = ['replica', String(replica), ...(arbiter ? ['arbiter', '1'] : [])];
  return [
    insertion(
      'glusterfs-volume',
      {id: 'adopt-glusterfs', title: t('GlusterFS: add the missing bricks'), mode: 'parallel'},
      [
        {
          on,
          title: t('add the bricks {bricks}', {bricks: missing.join(', ')}),
          operation: once(`replica-${replica}`, [
            'gluster',
            '--mode=script',
            'volume',
            'add-brick',
            name,
            ...shape,
            ...missing,
            'force',
          ]),
          after: [check('gluster-heal-zero', {volume: name})],
          timeoutMs: timeouts.packages,
        },
      ],
    ),
  ];
}

/** Old and new do not hear each other (another version, password, multicast), so they never run at the same time. */
function address(takeover: Takeover): readonly Insertion[] {
  const {vip} = takeover.config.network;
  const hosts = hostsWith(takeover, 'keepalived');
  const [owner] = vipOwners(takeover);
  const others = hosts.filter((host) => host !== owner);
  return [
    insertion(
      'vip-first',
      {id: 'adopt-vip-standbys', title: t('keepalived: stop the standbys'), mode: 'parallel'},
      others.map((on) => ({
        on,
        title: t('stop {unit}', {unit: 'keepalived'}),
        operation: once('keepalived', ['systemctl', 'stop', 'keepalived']),
        before: [check('vip-not-here', {vip})],
      })),
    ),
    insertion(
      'vip-first',
      {
        id: 'adopt-vip-owner',
        title: t('keepalived: reconfigure the VIP owner without releasing the VIP'),
        mode: 'parallel',
      },
      owner === undefined
        ? []
        : [
            {
              on: owner,
              title: t('restart keepalived and keep the VIP'),
              operation: once('keepalived', program('hand-over-vip', vip, `${takeoverFolder}/before.tar`)),
              before: [check('vip-owned-once', {vip, hosts})],
              after: [check('vip-owned-once', {vip, hosts})],
            },
          ],
    ),
  ];
}

/** The daemons run on with their own files, which also get our names; settings then change by protocol. */
function redis(takeover: Takeover): readonly Insertion[] {
  const work = hostsWith(takeover, 'redis').flatMap((on): readonly Work[] => {
    const {redis: server, sentinel} = takeover.inventories.get(on) ?? {};
    const link = (theirs: string, ours: string): Work => ({
      on,
      title: t('keep using {path}', {path: theirs}),
      operation: unlessWell(['ln', '-s', theirs, ours], ['test', '-e', ours]),
    });
    if (!server) return [];
    const login: Work = {
      on,
      title: t('set masterauth in Redis'),
      operation: {
        kind: 'redis',
        port: firstInstance.port,
        look: {command: ['CONFIG', 'GET', 'masterauth'], matches: 'masterauth\\s+\\S'},
        commands: [
          ['CONFIG', 'SET', 'masterauth', redisPassword(takeover.config)],
          ['CONFIG', 'REWRITE'],
        ],
      },
    };
    return [link(server.path, firstInstance.file), ...(sentinel ? [link(sentinel.path, sentinelFile)] : []), login];
  });
  return [
    insertion(
      'redis-files',
      {id: 'adopt-redis', title: t('Redis: keep the existing data and roles'), mode: 'parallel'},
      work,
    ),
  ];
}

/** The folder and the controller on which Slurm's state lies, where that is not the shared place. */
export function strayState(takeover: Takeover): {readonly on: HostName; readonly path: string} | undefined {
  const {snapshot, config} = takeover;
  const [first] = hostsWith(takeover, 'slurm');
  const on = slurmControl(snapshot, config).inControl ?? first ?? '';
  const path = seenValue(readingOf(snapshot, 'slurm', on))?.conf?.stateSaveLocation ?? null;
  return path === null || path === slurmPaths(config).state ? undefined : {on, path};
}

/** A new standby would take the slow heartbeat of an old slurmctld for its death: all stop, the one in control last, before any starts. */
function slurm(takeover: Takeover): readonly Insertion[] {
  const {config} = takeover;
  const hosts = hostsWith(takeover, 'slurm').toReversed();
  const stray = strayState(takeover);
  const {state} = slurmPaths(config);
  const stop =
    (daemon: string, ...how: string[]) =>
    (on: HostName): Work => ({
      on,
      title: t('stop {unit}', {unit: daemon}),
      operation: once(daemon, ['systemctl', ...how, daemon]),
    });
  const wholeUnits = [...takeover.inventories.keys()].flatMap((on) =>
    ['slurmctld', 'slurmdbd', 'slurmd'].flatMap((daemon): readonly Work[] => {
      const path = `/etc/systemd/system/${daemon}.service`;
      return config.slurm.prefix === undefined && hasFile(takeover, on, path)
        ? [
            {
              on,
              title: t('move {path} aside', {path}),
              operation: unlessWell(program('unit-aside', `${daemon}.service`), ['test', '!', '-f', path]),
            },
          ]
        : [];
    }),
  );
  const accounting = hosts.filter((host) => takeover.inventories.get(host)?.slurm.accountingConf !== '');
  return [
    insertion(
      stray ? 'slurm-ground' : 'slurm-accounting',
      {
        id: 'adopt-slurm-control',
        title: t('Slurm: stop the old slurmctld daemons (jobs keep running)'),
        mode: 'rolling',
      },
      hosts.map(stop('slurmctld', 'stop')),
    ),
    insertion(
      'slurm-ground',
      {id: 'adopt-slurm-state', title: t('Slurm: copy the state to the shared volume'), mode: 'parallel'},
      stray === undefined
        ? []
        : [
            {
              on: stray.on,
              title: t('copy {from} to {to}', {from: stray.path, to: state}),
              operation: once('slurm-state', program('move-state', stray.path, state)),
              before: [check('mounted', {path: config.storage.gluster.mount_point, fstype: 'fuse.glusterfs'})],
            },
          ],
    ),
    insertion(
      'slurm-munge',
      {
        id: 'adopt-slurm-units',
        title: t('Slurm: switch to the packaged systemd units'),
        mode: 'parallel',
        atOnce: hostsAtOnce,
      },
      wholeUnits,
    ),
    insertion(
      'slurm-accounting',
      {id: 'adopt-slurm-accounting', title: t('Slurm: stop the old slurmdbd daemons'), mode: 'parallel'},
      accounting.map(stop('slurmdbd', 'disable', '--now')),
    ),
  ];
}

function web(takeover: Takeover): readonly Insertion[] {
  const move = (from: string, to: string): Operation => unlessWell(['mv', from, to], ['test', '!', '-e', from]);
  const work = hostsWith(takeover, 'web').flatMap((on): readonly Work[] => [
    ...oldWebUnitsOn(takeover, on).map((name): Work => {
      const unit = `${name}.service`;
      return {
        on,
        title: t('stop {unit}', {unit: name}),
        operation: {kind: 'unit', unit, state: 'stopped', enabled: false},
        undo: {kind: 'unit', unit, state: 'started', enabled: true},
      };
    }),
    ...oldSites
      .filter((path) => hasFile(takeover, on, path))
      .map((path) => ({
        on,
        title: t('move {path} aside', {path}),
        operation: move(path, `${path}.replaced`),
        undo: move(`${path}.replaced`, path),
      })),
  ]);
  return [insertion('web-', {id: 'adopt-web', title: t('Web: disable the old portal'), mode: 'parallel'}, work)];
}
