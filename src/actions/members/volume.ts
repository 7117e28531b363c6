// Brings Gluster's pool and bricks to a changed list of controllers, while the volume serves. A brick's files are never deleted.

import {controllerNamed, controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {GlusterFacts} from '../../core/facts/services.ts';
import type {Finding} from '../../core/finding.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {majorityOf} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {readingOf} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {act, converge, everyTime, shellProgram} from '../command-operations.ts';
import {objection} from '../common-findings.ts';
import type {Part} from '../compose.ts';
import {inOrder, part} from '../compose.ts';
import {brickOwners, brickSteps, optionStep} from '../glusterfs/deploy-volume.ts';
import type {Volume} from '../glusterfs/volume.ts';
import {brickName, healTimeoutMs, seenVolume} from '../glusterfs/volume.ts';
import {hostnames} from '../hostnames.ts';
import {surveyOf} from '../platform.ts';
import {check, checkOn} from '../step.ts';
import {back} from '../unit-steps.ts';

/** `snapshot`: as it will be afterwards, for the phases that follow. */
export type Reshaped = {readonly part: Part; readonly snapshot: Snapshot; readonly blockers: readonly Finding[]};

type Pool = {
  readonly snapshot: Snapshot;
  readonly config: ClusterConfig;
  readonly volume: Volume;
  readonly helper: HostName;
  readonly facts: GlusterFacts;
};

/** `config` is the one that shall hold; `gone`: the name and address of a controller that it no longer has. */
export function reshapeVolume(snapshot: Snapshot, config: ClusterConfig, gone: readonly string[]): Reshaped {
  const hosts = hostnames(controllersOf(config, 'glusterfs'));
  const refuse = (...blockers: readonly Finding[]): Reshaped => ({part: inOrder(), snapshot, blockers});
  if (hosts.length === 0) return refuse();
  const seen = seenVolume({snapshot});
  if ('code' in seen) return refuse(seen);
  const {volume} = seen;
  const owners = hostnames(brickOwners(config));
  const isBlank = (host: HostName): boolean => ['absent', 'empty'].includes(surveyOf(snapshot, host)?.brick ?? '');
  const knows = (host: HostName): boolean =>
    surveyOf(snapshot, host)?.glusterVolumes.some(({name}) => name === volume.name) === true;
  const staying = volume.bricks.filter(({host}) => owners.includes(host) && knows(host) && !isBlank(host));
  const helper = staying[0]?.host ?? '';
  const facts = seenValue(readingOf(snapshot, 'glusterfs', helper));
  const leaving = volume.bricks.filter(({host}) => !owners.includes(host));
  const coming = owners.filter((host) => !volume.bricks.some((brick) => brick.host === host));
  const whole = staying.filter(({online, splitBrain}) => online && (splitBrain ?? 0) === 0).length;
  if (facts === undefined || whole < staying.length || whole < majorityOf(volume.bricks.length) || leaving.length > 1)
    return refuse(objection('MembersVolumeUnfit', {whole, count: volume.bricks.length}));
  const path = config.storage.gluster.brick_path;
  const used = coming.filter((host) => !isBlank(host));
  if (used.length > 0)
    return refuse(...used.map((host) => objection('GlusterBrickUsed', {path, brick: t('used')}, host)));

  const pool = {snapshot, config, volume, helper, facts};
  const blank = volume.bricks.filter(({host}) => owners.includes(host) && isBlank(host));
  const filled = [...coming, ...blank.map(({host}) => host)];
  const changes = [
    ...blank.map(brickName).flatMap((name) => [
      ['reset-brick', name, 'start'],
      ['reset-brick', name, name, 'commit', 'force'],
    ]),
    ...brickChanges(
      leaving.map(brickName),
      coming.map((host) => `${host}:${path}`),
      owners.length,
      config.storage.gluster.arbiter,
    ),
  ];
  const before = [
    ...filled.map((host) => checkOn(host, 'gluster-brick-disk', {path, others: staying.map((each) => each.host)})),
  ];
  const healed = {
    on: helper,
    title: t('wait until no heal entries are pending'),
    operation: act(['true']),
    timeoutMs: 24 * healTimeoutMs,
    after: [
      check('gluster-bricks-online', {volume: volume.name, bricks: owners.length}),
      check('gluster-heal-zero', {volume: volume.name}),
    ],
  };
  const isLive = leaving.some(({host}) => !gone.includes(host));
  return {
    blockers: [],
    snapshot: asReshaped(pool),
    part: inOrder(
      joinPool(
        pool,
        hosts.filter((host) => !knows(host)),
      ),
      part(
        'members-spare',
        t('wait for the volume to heal'),
        isLive ? [{...healed, after: healed.after.slice(1)}] : [],
      ),
      part(
        'members-brick-place',
        t('create the brick directory'),
        brickSteps('', config)
          .filter(({on}) => filled.includes(on))
          .map((each) => ({...each, before})),
      ),
      // A glusterd that learnt of its brick before the folder was there calls the brick new (GlusterFS 10.3), until it starts again.
      part(
        'members-brick-path',
        t('restart glusterd so that it detects the brick'),
        blank.map(({host: on}) => ({
          on,
          title: t('restart glusterd so that it detects the brick'),
          ...everyTime(['systemctl', 'restart', 'glusterd.service']),
          after: [check('gluster-volume-started', {volume: volume.name})],
        })),
      ),
      part('members-bricks', t('update the bricks of the volume'), [
        optionStep('', helper, config),
        ...changes.map(([verb = '', ...args]) => ({
          on: helper,
          title: t('gluster {verb} {any}', {verb, any: args.join(' ')}),
          before,
          ...everyTime(shellProgram('members/gluster', 'volume', verb, volume.name, ...args)),
        })),
        ...facts.peers
          .filter(({hostname}) => gone.includes(hostname))
          .map(({hostname}) => ({
            on: helper,
            title: t('gluster peer detach {host}', {host: hostname}),
            ...everyTime(shellProgram('members/gluster', 'peer', 'detach', hostname, 'force')),
          })),
      ]),
      part('members-heal', t('wait for the volume to heal'), owners.length > 1 ? [healed] : []),
    ),
  };
}

/** A replacement takes the old brick's place, so the number of copies, and what is an arbiter, stay. */
function brickChanges(
  [old]: readonly string[],
  coming: readonly string[],
  replica: number,
  arbiter: boolean,
): readonly (readonly string[])[] {
  const add = (bricks: readonly string[]) =>
    bricks.length === 0
      ? []
      : [['add-brick', 'replica', String(replica), ...(arbiter ? ['arbiter', '1'] : []), ...bricks, 'force']];
  const [first, ...rest] = coming;
  if (old === undefined) return add(coming);
  return first === undefined
    ? [['remove-brick', 'replica', String(replica), old, 'force']]
    : [['replace-brick', old, first, 'commit', 'force'], ...add(rest)];
}

/** Whom the pool knows already would be rejected under a new identity (docs/services.md#replaced-controller). */
function joinPool({snapshot, config, volume, helper, facts}: Pool, strangers: readonly HostName[]): Part {
  const members = [{uuid: facts.uuid, hostname: helper}, ...facts.peers].toSorted((a, b) =>
    a.hostname.localeCompare(b.hostname),
  );
  const identity = (host: HostName) =>
    members.find(({hostname}) => controllerNamed(config, hostname)?.hostname === host)?.uuid;
  const version = surveyOf(snapshot, helper)?.glusterOpVersion ?? '';
  return inOrder(
    part(
      'members-glusterd',
      t('install and start glusterd'),
      strangers.flatMap((on) => {
        const own = identity(on);
        const peers = members.filter(({uuid}) => uuid !== own).map(({uuid, hostname}) => `${uuid}=${hostname}`);
        return [
          ...(own == null
            ? []
            : [
                {
                  on,
                  title: t('restore the previous UUID of glusterd'),
                  operation: converge('members/identity', 'give', own, version, ...peers),
                },
              ]),
          back('', on, 'glusterd.service', [check('port-open', {port: 24007})]),
        ];
      }),
    ),
    part(
      'members-gluster-pool',
      t('form the trusted storage pool'),
      strangers.map((host) => ({
        on: helper,
        title: t('probe the peer {host}', {host}),
        ...everyTime(shellProgram('members/gluster', 'peer', 'probe', host)),
        after: [checkOn(host, 'gluster-volume-started', {volume: volume.name})],
      })),
    ),
  );
}

function asReshaped({snapshot, config, volume, helper}: Pool): Snapshot {
  const {glusterVolume} = snapshot.shared;
  const [model] = volume.bricks;
  if (glusterVolume.kind !== 'seen' || model === undefined) return snapshot;
  const owners = hostnames(brickOwners(config));
  const bricks = owners.map((host) => ({
    ...(volume.bricks.find((each) => each.host === host) ?? {...model, path: config.storage.gluster.brick_path}),
    host,
  }));
  const survey = {...snapshot.hosts.survey};
  for (const host of owners) {
    const reading = survey[host];
    if (reading?.kind === 'seen')
      survey[host] = {
        ...reading,
        value: {...reading.value, brick: 'volume', glusterVolumes: surveyOf(snapshot, helper)?.glusterVolumes ?? []},
      };
  }
  const value = {...glusterVolume.value, volume: {...volume, bricks, replicaCount: bricks.length}};
  return {
    ...snapshot,
    hosts: {...snapshot.hosts, survey},
    shared: {...snapshot.shared, glusterVolume: {...glusterVolume, value}},
  };
}
