// The groups of secrets that `rotate` accepts, by the name that the operator types.

import {t} from '../../base/text/phrases.ts';
import {inputError} from '../input-validation.ts';
import {backupRotation} from './backup.ts';
import {catchUpRotation} from './catch-up.ts';
import {databaseRotation} from './database.ts';
import {galeraCaRotation} from './galera-ca.ts';
import {glusterCaRotation} from './gluster-ca.ts';
import {vipSshRotation, webCaRotation} from './identities.ts';
import {monitorRotation} from './monitor.ts';
import {mungeRotation} from './munge.ts';
import {redisRotation} from './redis.ts';
import type {Rotation} from './rotation.ts';
import {secondFactorRotation} from './second-factor.ts';
import {slurmCaRotation} from './slurm-ca.ts';
import {webRotation} from './web.ts';

export const rotations: ReadonlyMap<string, Rotation> = new Map([
  ['database', databaseRotation],
  ['redis', redisRotation],
  ['monitor', monitorRotation],
  ['munge', mungeRotation],
  ['web', webRotation],
  ['second-factor', secondFactorRotation],
  ['web-ca', webCaRotation],
  ['slurm-ca', slurmCaRotation],
  ['galera-ca', galeraCaRotation],
  ['gluster-ca', glusterCaRotation],
  ['vip-ssh', vipSshRotation],
  ['catch-up', catchUpRotation],
  ['backup', backupRotation],
]);

/** Throws a usage error for any other name. */
export function rotationNamed(name: string): Rotation {
  const rotation = rotations.get(name);
  if (rotation !== undefined) return rotation;
  const what =
    name === 'vrrp'
      ? t('keepalived is deployed without a VRRP password, so there is none to rotate')
      : t('unknown secret "{name}"', {name});
  throw inputError('rotate', what, t('one of: {names}', {names: [...rotations.keys()].join(', ')}));
}
