// Determines whether a controller's mount of the Gluster volume accepts writes.

import type {GlusterFacts} from '../../base/core/facts/gluster.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';

/** The reason why a controller's mount does not accept writes. */
export type MountFault =
  | {readonly kind: 'missing'}
  | {readonly kind: 'foreign'; readonly fstype: string}
  | {readonly kind: 'hangs'; readonly error: Text}
  /** `seconds` is the time since the write check last succeeded. */
  | {readonly kind: 'refuses-writes'; readonly seconds: number};

/**
 * The write check runs every 10 s and may take 5 s. After this long without success, it is failing and not just late.
 */
const writeCheckCriticalSeconds = 60;

export function mountFault({
  mount,
  mountAnswers,
  mountError,
  writeCheckAgeSeconds: age,
}: GlusterFacts): MountFault | null {
  if (mount === null) return {kind: 'missing'};
  if (mount.fstype !== 'fuse.glusterfs') return {kind: 'foreign', fstype: mount.fstype};
  if (mountAnswers === false) return {kind: 'hangs', error: mountError ?? t('no response')};
  return age !== null && age >= writeCheckCriticalSeconds ? {kind: 'refuses-writes', seconds: Math.round(age)} : null;
}
