// The stages that run before a release upgrade stops the cluster: backup, heal, and closing the Slurm partitions.

import {t} from '../../base/text/phrases.ts';
import {accountingHosts} from '../../engine/config/hosts.ts';
import {runAlways, shellProgram, waitOnly} from '../command-operations.ts';
import {brickOwners} from '../glusterfs/volume-shape.ts';
import {hostnames} from '../hostnames.ts';
import {backupTimeoutMs} from '../mariadb/backup-steps.ts';
import {inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check} from '../step.ts';
import type {ReleaseContext} from './release-context.ts';
import {accountingCommand, blockingJobStates, slurmAdminHost} from './release-context.ts';
import {backUpCluster} from './steps.ts';

export function prepareForRelease(context: ReleaseContext): PlanFragment {
  const {config, input} = context;
  const on = slurmAdminHost(config);
  const {volume_name: volume, replica_count} = config.storage.gluster;
  const [brick] = hostnames(brickOwners(config));
  return inSequence(
    backUpCluster(context),
    stageFragment(
      'upgrade-healed',
      t('wait for the volume to heal'),
      brick === undefined || replica_count === 1
        ? []
        : [
            {
              on: brick,
              title: t('wait until no heal entries are pending'),
              operation: waitOnly,
              after: [check('gluster-heal-zero', {volume})],
            },
          ],
    ),
    stageFragment(
      'upgrade-queue',
      t('prevent new jobs from starting'),
      on === undefined
        ? []
        : [
            ...(input.emptyQueue && accountingHosts(config).length > 0
              ? [
                  {
                    on,
                    title: t('export the Slurm accounts and job history'),
                    ...runAlways(accountingCommand(context, 'export')),
                    timeoutMs: backupTimeoutMs,
                  },
                ]
              : []),
            {
              on,
              title: t('prevent new jobs from starting'),
              ...runAlways(
                shellProgram(
                  'upgrade/close-queue',
                  slurmPaths(config).bin,
                  input.emptyQueue ? 'INACTIVE' : 'DOWN',
                  blockingJobStates(input.emptyQueue).join(),
                ),
              ),
            },
          ],
    ),
  );
}
