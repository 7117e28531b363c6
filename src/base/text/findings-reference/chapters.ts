// The chapters of the findings reference, and the messages that each one lists.

import type {Message} from '../../core/message.ts';
import {adoptMessages} from '../findings/adopt.ts';
import {backupMessages} from '../findings/backup.ts';
import {doctorMessages} from '../findings/doctor.ts';
import {drillMessages} from '../findings/drills.ts';
import {galeraMessages} from '../findings/galera.ts';
import {galeraOperationMessages} from '../findings/galera-operations.ts';
import {galeraRecoveryMessages} from '../findings/galera-recovery.ts';
import {galeraSetupMessages} from '../findings/galera-setup.ts';
import {glusterMessages} from '../findings/gluster.ts';
import {glusterOperationMessages} from '../findings/gluster-operations.ts';
import {hostMessages} from '../findings/host.ts';
import {hostSetupMessages} from '../findings/host-setup.ts';
import {keepalivedMessages} from '../findings/keepalived.ts';
import {lifecycleMessages} from '../findings/lifecycle.ts';
import {maintenanceMessages} from '../findings/maintenance.ts';
import {powerMessages} from '../findings/power.ts';
import {redisMessages} from '../findings/redis.ts';
import {redisOperationMessages} from '../findings/redis-operations.ts';
import {runMessages} from '../findings/runs.ts';
import {slurmMessages} from '../findings/slurm.ts';
import {slurmLeaseMessages} from '../findings/slurm-lease.ts';
import {slurmOperationMessages} from '../findings/slurm-operations.ts';
import {slurmSetupMessages} from '../findings/slurm-setup.ts';
import {userMessages} from '../findings/users.ts';
import {vipOperationMessages} from '../findings/vip-operations.ts';
import {webMessages} from '../findings/web.ts';
import {webOperationMessages} from '../findings/web-operations.ts';
import type {FindingMessage} from '../message-kinds.ts';

export type Chapter = {readonly title: Message; readonly messages: Readonly<Record<string, FindingMessage>>};

export const chapters: readonly Chapter[] = [
  {title: {en: 'Controllers and the cluster', ko: '컨트롤러와 클러스터'}, messages: hostMessages},
  {title: {en: 'GlusterFS', ko: 'GlusterFS'}, messages: {...glusterMessages, ...glusterOperationMessages}},
  {
    title: {en: 'MariaDB Galera', ko: 'MariaDB Galera'},
    messages: {...galeraMessages, ...galeraSetupMessages, ...galeraRecoveryMessages, ...galeraOperationMessages},
  },
  {title: {en: 'Redis', ko: 'Redis'}, messages: {...redisMessages, ...redisOperationMessages}},
  {
    title: {en: 'Slurm', ko: 'Slurm'},
    messages: {...slurmMessages, ...slurmLeaseMessages, ...slurmSetupMessages, ...slurmOperationMessages},
  },
  {
    title: {en: 'keepalived and the VIP', ko: 'keepalived와 VIP'},
    messages: {...keepalivedMessages, ...vipOperationMessages},
  },
  {title: {en: 'Web services', ko: '웹 서비스'}, messages: {...webMessages, ...webOperationMessages}},
  {title: {en: 'Results of doctor', ko: 'doctor 점검 결과'}, messages: doctorMessages},
  {title: {en: 'Setup of hosts and packages', ko: '호스트와 패키지 설치'}, messages: hostSetupMessages},
  {title: {en: 'Users and groups', ko: '사용자와 그룹'}, messages: userMessages},
  {title: {en: 'Maintenance', ko: '유지보수'}, messages: maintenanceMessages},
  {title: {en: 'Node changes and upgrades', ko: '노드 변경과 업그레이드'}, messages: lifecycleMessages},
  {title: {en: 'Power control', ko: '전원 제어'}, messages: powerMessages},
  {title: {en: 'Adoption', ko: '기존 클러스터 인수'}, messages: adoptMessages},
  {title: {en: 'Backup and restore', ko: '백업과 복원'}, messages: backupMessages},
  {title: {en: 'Runs', ko: '실행'}, messages: runMessages},
  {title: {en: 'Tests and drills', ko: '테스트와 훈련'}, messages: drillMessages},
];
