// Reads the Gluster volume from a snapshot for the operations on it, and lists its bricks as an evidence table.

import type {GlusterVolumeFacts} from '../../base/core/facts/gluster.ts';
import {asFinding, type Finding, type FindingArgs, type FindingCode} from '../../base/core/finding.ts';
import type {EvidenceTable, PlanResult} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {type ProbeId, readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext} from '../action.ts';

export const glusterNeeds: readonly ProbeId[] = ['reach', 'glusterfs', 'glusterVolume'];

export type Volume = NonNullable<GlusterVolumeFacts['volume']>;
export type ObservedVolume = {readonly volume: Volume; readonly askedOf: HostName};

/** This is long, because a brick that was offline for a day has much to receive. */
export const healTimeoutMs = 3_600_000;

/** A finding that blocks an operation on the volume. */
export function blocker<Code extends FindingCode>(
  code: Code,
  where: HostName | 'cluster',
  ...[params = {}]: FindingArgs<Code>
): Finding {
  return asFinding({code, level: 'critical', where, service: 'glusterfs', params});
}

/** Returns the volume and the controller on which to run commands, or the reason why the volume could not be read. */
export function observedVolume({snapshot}: Pick<ActionContext<object>, 'snapshot'>): ObservedVolume | Finding {
  const reading = snapshot.shared.glusterVolume;
  if (reading.kind === 'seen' && reading.value.volume !== null) {
    const {volume, askedOf} = reading.value;
    // Prefer the first online brick to the controller that was queried, which varies. Planning twice must give the same
    // plan.
    return {volume, askedOf: volume.bricks.find(({online}) => online)?.host ?? askedOf};
  }
  const unreachable = Object.keys(snapshot.hosts.glusterfs).filter(
    (host) => readingOf(snapshot, 'reach', host).kind === 'lost',
  );
  const isAnyReachable = Object.keys(snapshot.hosts.glusterfs).some(
    (host) => readingOf(snapshot, 'reach', host).kind === 'seen',
  );
  if (reading.kind !== 'seen' && unreachable.length > 0 && !isAnyReachable)
    return blocker('GlusterControllersUnreachable', 'cluster', {hosts: unreachable.join(', ')});
  const why =
    reading.kind === 'lost'
      ? reading.error.what
      : reading.kind === 'none'
        ? t('GlusterFS is not deployed')
        : t('the volume does not exist in the storage pool');
  return blocker('GlusterVolumeNotRead', 'cluster', {why});
}

/** Whether the brick's process has ended and no glusterd runs on its host to start it. */
export function lacksDaemon(
  {snapshot}: Pick<ActionContext<object>, 'snapshot'>,
  {host, path}: Volume['bricks'][number],
): boolean {
  const facts = readingValue(readingOf(snapshot, 'glusterfs', host));
  return facts !== undefined && !isRunning(facts.unit) && !facts.brickProcesses.includes(path);
}

export function refused(...findings: readonly Finding[]): PlanResult {
  return {kind: 'refusal', findings};
}

/** The brick's name exactly as it is registered in the volume, because glfsheal compares it literally. */
export function brickName({host, path, registeredAs}: Volume['bricks'][number]): string {
  return registeredAs ?? `${host}:${path}`;
}

/** One row per brick. */
export function brickTable(volume: Volume): EvidenceTable {
  return {
    head: [t('brick'), t('process'), t('pending heals'), t('split brain')],
    rows: volume.bricks.map(({host, path, online, healPending, splitBrain}) => [
      `${host}:${path}`,
      t(online ? 'online' : 'OFFLINE'),
      String(healPending ?? '?'),
      String(splitBrain ?? '?'),
    ]),
  };
}
