// Lists every `*.findings.ts` file under its chapter of the findings reference.

import {adoptRecords} from '../../actions/adopt/adopt.findings.ts';
import {backupRecords} from '../../actions/archive/backup.findings.ts';
import {drillRecords} from '../../actions/drills/drills.findings.ts';
import {glusterOperationRecords} from '../../actions/glusterfs/operations.findings.ts';
import {hostSetupRecords} from '../../actions/host/deploy.findings.ts';
import {userRecords} from '../../actions/host/users.findings.ts';
import {vipOperationRecords} from '../../actions/keepalived/operations.findings.ts';
import {maintenanceRecords} from '../../actions/maintenance.findings.ts';
import {galeraSetupRecords} from '../../actions/mariadb/deploy.findings.ts';
import {galeraOperationRecords} from '../../actions/mariadb/operations.findings.ts';
import {galeraRecoveryRecords} from '../../actions/mariadb/recovery.findings.ts';
import {lifecycleRecords} from '../../actions/members/lifecycle.findings.ts';
import {powerRecords} from '../../actions/power/power.findings.ts';
import {redisOperationRecords} from '../../actions/redis/operations.findings.ts';
import {revisionRecords} from '../../actions/revisions/revisions.findings.ts';
import {runRecords} from '../../actions/runs.findings.ts';
import {slurmSetupRecords} from '../../actions/slurm/deploy.findings.ts';
import {slurmOperationRecords} from '../../actions/slurm/operations.findings.ts';
import {softwareRecords} from '../../actions/software/software.findings.ts';
import {webOperationRecords} from '../../actions/web/operations.findings.ts';
import {clusterRecords} from '../../probes/cluster.findings.ts';
import {controllerRecords} from '../../probes/controllers.findings.ts';
import {glusterMemberRecords} from '../../probes/glusterfs/member.findings.ts';
import {glusterRepairRecords} from '../../probes/glusterfs/repair.findings.ts';
import {glusterVolumeRecords} from '../../probes/glusterfs/volume.findings.ts';
import {quotaRecords} from '../../probes/host/quotas.findings.ts';
import {hostResourceRecords} from '../../probes/host/resources.findings.ts';
import {revisionStateRecords} from '../../probes/host/revision.findings.ts';
import {updateRecords} from '../../probes/host/updates.findings.ts';
import {hostUpkeepRecords} from '../../probes/host/upkeep.findings.ts';
import {keepalivedRecords} from '../../probes/keepalived/daemon.findings.ts';
import {vipRecords} from '../../probes/keepalived/ownership.findings.ts';
import {galeraClusterRecords} from '../../probes/mariadb/cluster.findings.ts';
import {galeraNodeRecords} from '../../probes/mariadb/node.findings.ts';
import {galeraSettingRecords} from '../../probes/mariadb/settings.findings.ts';
import {realUserRecords} from '../../probes/real-users.findings.ts';
import {redisClusterRecords} from '../../probes/redis/cluster.findings.ts';
import {redisInstanceRecords} from '../../probes/redis/instance.findings.ts';
import {redisSentinelRecords} from '../../probes/redis/sentinels.findings.ts';
import {slurmClusterRecords} from '../../probes/slurm/cluster.findings.ts';
import {slurmControlRecords} from '../../probes/slurm/control.findings.ts';
import {slurmDaemonRecords} from '../../probes/slurm/daemons.findings.ts';
import {slurmLeaseRecords} from '../../probes/slurm/lease.findings.ts';
import {webRecords} from '../../probes/web/services.findings.ts';
import {doctorRecords} from '../../terminal/doctor/doctor.findings.ts';

export const chapters = {
  controllers: {
    ...controllerRecords,
    ...hostResourceRecords,
    ...quotaRecords,
    ...hostUpkeepRecords,
    ...revisionStateRecords,
    ...updateRecords,
    ...clusterRecords,
    ...realUserRecords,
  },
  glusterfs: {...glusterVolumeRecords, ...glusterRepairRecords, ...glusterMemberRecords, ...glusterOperationRecords},
  mariadb: {
    ...galeraClusterRecords,
    ...galeraNodeRecords,
    ...galeraSettingRecords,
    ...galeraSetupRecords,
    ...galeraRecoveryRecords,
    ...galeraOperationRecords,
  },
  redis: {...redisInstanceRecords, ...redisSentinelRecords, ...redisClusterRecords, ...redisOperationRecords},
  slurm: {
    ...slurmControlRecords,
    ...slurmDaemonRecords,
    ...slurmClusterRecords,
    ...slurmLeaseRecords,
    ...slurmSetupRecords,
    ...slurmOperationRecords,
  },
  keepalived: {...vipRecords, ...keepalivedRecords, ...vipOperationRecords},
  web: {...webRecords, ...webOperationRecords},
  doctor: doctorRecords,
  hosts: {...hostSetupRecords, ...revisionRecords, ...softwareRecords},
  users: userRecords,
  maintenance: maintenanceRecords,
  lifecycle: lifecycleRecords,
  power: powerRecords,
  adopt: adoptRecords,
  backup: backupRecords,
  runs: runRecords,
  drills: drillRecords,
};
