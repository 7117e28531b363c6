// The Gluster volume as its operations see it: its bricks as a table, or the reason why nothing can be done.

import type {GlusterVolumeFacts} from '../../core/facts/services.ts';
import {asFinding, type Finding, type FindingArgs, type FindingCode} from '../../core/finding.ts';
import type {EvidenceTable, PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {type ProbeId, readingOf} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';

export const glusterNeeds: readonly ProbeId[] = ['reach', 'glusterfs', 'glusterVolume'];

export type Volume = NonNullable<GlusterVolumeFacts['volume']>;
export type Seen = {readonly volume: Volume; readonly askedOf: HostName};

/** Generous: a brick that was away for a day has much to receive. */
export const healTimeoutMs = 3_600_000;

/** A finding that stands against an operation on the volume. */
export function blocker<Code extends FindingCode>(
  code: Code,
  where: HostName | 'cluster',
  ...[params = {}]: FindingArgs<Code>
): Finding {
  return asFinding({code, level: 'critical', where, service: 'glusterfs', params});
}

/** The volume as its vantage told it, or why it cannot be worked on. */
export function seenVolume({snapshot}: Pick<ActionContext<object>, 'snapshot'>): Seen | Finding {
  const reading = snapshot.shared.glusterVolume;
  if (reading.kind === 'seen' && reading.value.volume !== null) {
    const {volume, askedOf} = reading.value;
    // Not the vantage of that look, which is another one each time: the same plan must come out twice.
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

export function refused(...findings: readonly Finding[]): PlanResult {
  return {kind: 'refusal', findings};
}

/** The brick's name as the volume has it: glfsheal compares it letter by letter. */
export function brickName({host, path, registeredAs}: Volume['bricks'][number]): string {
  return registeredAs ?? `${host}:${path}`;
}

/** One row a brick. */
export function tableOf(volume: Volume): EvidenceTable {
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
