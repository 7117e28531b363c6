import type {GlusterFacts} from '../core/facts/services.ts';
import type {Text} from '../core/message.ts';
import {t} from '../text/phrases.ts';

/** What keeps a controller's mount of the volume from taking writes; null: nothing that is known. */
export type MountFault =
  | {readonly kind: 'missing'}
  | {readonly kind: 'foreign'; readonly fstype: string}
  | {readonly kind: 'hangs'; readonly error: Text}
  /** Seconds since a write there last succeeded. */
  | {readonly kind: 'refuses-writes'; readonly seconds: number};

/** The write check runs every 10 s and may take 5: this long without success is no late check any more. */
const oldestWriteSeconds = 60;

export function mountFault({
  mount,
  mountAnswers,
  mountError,
  writeCheckAgeSeconds: age,
}: GlusterFacts): MountFault | null {
  if (mount === null) return {kind: 'missing'};
  if (mount.fstype !== 'fuse.glusterfs') return {kind: 'foreign', fstype: mount.fstype};
  if (mountAnswers === false) return {kind: 'hangs', error: mountError ?? t('no response')};
  return age !== null && age >= oldestWriteSeconds ? {kind: 'refuses-writes', seconds: Math.round(age)} : null;
}
