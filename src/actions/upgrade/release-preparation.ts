import {t} from '../../text/phrases.ts';
import {act, everyTime, shellProgram} from '../command-operations.ts';
import {inOrder, type Part, part} from '../compose.ts';
import {brickOwners} from '../glusterfs/deploy-volume.ts';
import {hostnames} from '../hostnames.ts';
import {copyTimeoutMs} from '../mariadb/backup.ts';
import {accountingHosts, slurmPaths} from '../slurm/paths.ts';
import {check} from '../step.ts';
import type {Context} from './release-context.ts';
import {accounting, jobsInTheWay, keeperOf} from './release-context.ts';
import {copiesFirst} from './steps.ts';

export function preparation(context: Context): Part {
  const {config, input} = context;
  const on = keeperOf(config);
  const {volume_name: volume, replica_count} = config.storage.gluster;
  const [brick] = hostnames(brickOwners(config));
  return inOrder(
    copiesFirst(context),
    part(
      'upgrade-healed',
      t('wait for the volume to heal'),
      brick === undefined || replica_count === 1
        ? []
        : [
            {
              on: brick,
              title: t('wait until no heal entries are pending'),
              operation: act(['true']),
              after: [check('gluster-heal-zero', {volume})],
            },
          ],
    ),
    part(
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
                    ...everyTime(accounting(context, 'export')),
                    timeoutMs: copyTimeoutMs,
                  },
                ]
              : []),
            {
              on,
              title: t('prevent new jobs from starting'),
              ...everyTime(
                shellProgram(
                  'upgrade/close-queue',
                  slurmPaths(config).bin,
                  input.emptyQueue ? 'INACTIVE' : 'DOWN',
                  jobsInTheWay(input.emptyQueue).join(),
                ),
              ),
            },
          ],
    ),
  );
}
