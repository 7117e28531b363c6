// What to do about each code whose message does not say so itself. Only the findings reference uses these texts.

import type {Messages} from '../../core/message.ts';
import {drillAdvice} from './advice/drills.ts';
import {galeraAdvice} from './advice/galera.ts';
import {glusterAdvice} from './advice/gluster.ts';
import {hostAdvice} from './advice/host.ts';
import {keepalivedAdvice} from './advice/keepalived.ts';
import {maintenanceAdvice} from './advice/maintenance.ts';
import {redisAdvice} from './advice/redis.ts';
import {slurmAdvice} from './advice/slurm.ts';
import {slurmLeaseAdvice} from './advice/slurm-lease.ts';
import {webAdvice} from './advice/web.ts';

export const advice: Messages = {
  ...galeraAdvice,
  ...glusterAdvice,
  ...hostAdvice,
  ...keepalivedAdvice,
  ...redisAdvice,
  ...slurmAdvice,
  ...slurmLeaseAdvice,
  ...webAdvice,
  ...maintenanceAdvice,
  ...drillAdvice,
};
