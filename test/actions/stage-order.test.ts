// The full stage order of the operations that insert their own stages into the plan of `setup`. A change here changes
// what happens to a production cluster, and in which order: confirm it in the long tests.

import {expect, it} from 'vitest';
import {lifecyclePlans} from './support/sample-plans.ts';

const glusterfs = `glusterfs-daemon glusterfs-peers glusterfs-names glusterfs-volume glusterfs-mount glusterfs-nodes
  storage-usage storage-quotas`;
const mariadb = 'mariadb-server mariadb-replication mariadb-accounts mariadb-join mariadb-restart mariadb-recovery';
const lease = `slurm-job-services slurm-lease-new-disks slurm-lease-resume slurm-lease-members slurm-lease-start
  slurm-lease-restart slurm-lease-disks`;
const mariadbToTls = mariadb.replace('mariadb-recovery', 'mariadb-tls mariadb-tls-restart mariadb-recovery');
const stateImport = 'slurm-state-stop slurm-state slurm-state-fence';
const slurmDaemons = `slurm-primary slurm-standbys slurm-nodes slurm-restart-accounting slurm-restart
  slurm-restart-nodes slurm-nodes-ready user-checks`;
const web = 'web-administrator web-start web-restart web-proxy web-proxy-reload web-ready';
const verify = 'verify-prove verify-see verify-clean';
const uninstall = `uninstall-check uninstall-record uninstall-nodes stop-keepalived stop-web-front stop-web-services
  stop-slurmctld stop-slurmdbd stop-mariadb stop-mariadb-record stop-sentinels stop-redis-replicas stop-redis-masters
  stop-gluster-mounts stop-gluster-volume stop-glusterd uninstall-remove`;

const expectedOrder: Readonly<Record<keyof typeof lifecyclePlans, string>> = {
  'node add': `
    preflight members-galera prepare port-guard members-glusterd members-gluster-pool members-bricks members-heal
    ${glusterfs} ${mariadb} redis-files redis-start redis-sentinels redis-settings members-redis redis-restart
    slurm-try slurm-ground slurm-munge ${lease} ${stateImport} slurm-accounting slurm-cluster ${slurmDaemons}
    vip-files vip-members vip-peers vip-first vip-others vip-reload web-files ${web} ${verify} members-compare`,
  'node add, a compute node': `
    preflight prepare port-guard ${glusterfs} ${mariadb} redis-files redis-start redis-sentinels redis-settings
    redis-restart slurm-try slurm-ground slurm-munge ${lease} ${stateImport} slurm-accounting slurm-cluster
    ${slurmDaemons} vip-files vip-members vip-first vip-others vip-reload web-files ${web} ${verify}`,
  'node replace, a dead controller': `
    preflight prepare port-guard members-glusterd members-gluster-pool members-brick-place members-bricks
    members-heal ${glusterfs} ${mariadb} redis-files redis-start redis-sentinels redis-settings members-redis
    redis-restart slurm-try slurm-ground slurm-munge ${lease} ${stateImport} members-slurmctld members-slurmdbd
    slurm-accounting slurm-cluster ${slurmDaemons} vip-files vip-members vip-peers vip-first vip-others vip-reload
    web-files ${web} ${verify} members-compare`,
  'node remove, a live controller': `
    preflight leave-vip leave-slurm leave-redis leave-mariadb leave-gluster members-retire prepare port-guard
    members-bricks members-heal ${glusterfs} ${mariadb} redis-files redis-start redis-sentinels redis-settings
    members-redis redis-restart slurm-try slurm-ground slurm-munge
    slurm-job-services slurm-state members-slurmctld members-slurmdbd
    slurm-accounting slurm-cluster ${slurmDaemons} vip-files vip-members vip-first vip-others vip-reload web-files
    ${web} ${verify} members-secrets`,
  'node remove, a compute node': `
    preflight members-drain prepare port-guard ${glusterfs} ${mariadb} redis-files redis-start redis-sentinels
    redis-settings redis-restart slurm-try slurm-ground slurm-munge ${lease} ${stateImport} slurm-accounting
    slurm-cluster ${slurmDaemons} vip-files vip-members vip-first vip-others vip-reload web-files ${web} ${verify}`,
  'node remove, without accounting and with the primary slurmctld masked': `
    preflight leave-vip leave-slurm leave-redis leave-gluster members-retire prepare port-guard members-bricks
    members-heal ${glusterfs} redis-files redis-start redis-sentinels redis-settings members-redis redis-restart
    slurm-try slurm-ground slurm-munge
    slurm-job-services slurm-state members-slurmctld members-slurmdbd slurm-primary slurm-standbys
    slurm-nodes slurm-restart slurm-restart-nodes slurm-nodes-ready user-checks vip-files vip-members vip-first
    vip-others vip-reload ${verify} members-garb members-secrets`,
  adopt: `
    preflight adopt-begin adopt-mariadb prepare port-guard ${glusterfs} vip-files vip-members adopt-vip-standbys
    adopt-vip-owner vip-first vip-others vip-reload ${mariadbToTls} adopt-redis redis-files redis-start redis-meet
    redis-gossip redis-ring redis-settings redis-restart slurm-try slurm-ground adopt-slurm-units slurm-munge
    ${lease} ${stateImport} adopt-slurm-control adopt-slurm-accounting slurm-accounting slurm-cluster ${slurmDaemons}
    ${verify} adopt-accounts adopt-end`,
  'adopt, with the Slurm state on a local disk': `
    preflight adopt-begin adopt-mariadb prepare port-guard ${glusterfs} vip-files vip-members adopt-vip-standbys
    adopt-vip-owner vip-first vip-others vip-reload ${mariadbToTls} adopt-redis redis-files redis-start redis-meet
    redis-gossip redis-ring redis-settings redis-restart slurm-try adopt-slurm-control adopt-slurm-state slurm-ground
    adopt-slurm-units slurm-munge ${lease} ${stateImport} adopt-slurm-accounting slurm-accounting slurm-cluster
    ${slurmDaemons} ${verify} adopt-accounts adopt-end`,
  'upgrade, the first controller': `
    upgrade-fetch backup-program backup-take backup-problems leave-vip leave-record leave-slurm leave-redis
    leave-mariadb leave-gluster upgrade-packages`,
  'upgrade --to, installation': `
    upgrade-fetch backup-program backup-take backup-problems upgrade-healed upgrade-queue upgrade-nodes
    stop-keepalived stop-web-front stop-web-services stop-slurmctld stop-slurmdbd stop-mariadb stop-mariadb-record
    stop-sentinels stop-redis-replicas stop-redis-masters stop-gluster-mounts stop-gluster-volume stop-glusterd
    upgrade-hold upgrade-packages`,
  'upgrade --to, start': `
    upgrade-release preflight prepare port-guard ${glusterfs} ${mariadb} redis-files redis-start redis-sentinels
    redis-settings redis-restart slurm-try slurm-ground slurm-munge ${lease} upgrade-tables upgrade-empty
    ${stateImport} upgrade-empty-stores slurm-accounting slurm-cluster upgrade-name-qos slurm-primary slurm-standbys
    upgrade-import slurm-nodes slurm-restart-accounting slurm-restart slurm-restart-nodes slurm-nodes-ready
    user-checks vip-files vip-members vip-first vip-others vip-reload web-files ${web} ${verify} finished
    upgrade-compare`,
  'upgrade --to, start without Slurm': `
    upgrade-release preflight prepare port-guard ${glusterfs} ${mariadb} redis-files redis-start redis-sentinels redis-settings
    redis-restart vip-files vip-members vip-first vip-others vip-reload web-files ${web} ${verify} upgrade-tables
    finished`,
  uninstall,
  'uninstall --purge': `${uninstall} uninstall-purge`,
  'restore --all, secrets': `
    archive-tools archive-fetch restore-unmount restore-secrets`,
  'restore --all, data': `
    preflight prepare port-guard ${glusterfs} mariadb-server mariadb-replication mariadb-bootstrap mariadb-accounts
    mariadb-join archive-tools archive-open redis-files redis-start redis-sentinels redis-settings redis-restart
    web-files mariadb-recovery slurm-ground slurm-munge ${lease} restore-data ${stateImport} slurm-accounting
    slurm-cluster ${slurmDaemons} vip-files vip-members vip-first vip-others vip-reload ${web} ${verify} finished`,
  'restore --all, data without Slurm': `
    preflight prepare port-guard ${glusterfs} mariadb-server mariadb-replication mariadb-bootstrap mariadb-accounts
    mariadb-join archive-tools archive-open redis-files redis-start redis-sentinels redis-settings redis-restart
    web-files mariadb-recovery restore-data vip-files vip-members vip-first vip-others vip-reload ${web} ${verify}
    finished`,
};

it.each(Object.keys(lifecyclePlans) as (keyof typeof lifecyclePlans)[])(
  '%s: the stages run in the expected order',
  async (name) => {
    const {stages, steps} = await lifecyclePlans[name]();
    const stageIds = stages.map(({id}) => id);
    expect(stageIds).toEqual(expectedOrder[name].trim().split(/\s+/));
    expect(new Set(steps.map(({stage}) => stage))).toEqual(new Set(stageIds));
  },
);
