// Rotates the password of the restic repository and of the dumps. restic keeps its master key, so no snapshot is
// rewritten. The next backup encrypts the kept dumps with the new password.

import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {archivePasswordFile, archiveProgram, snapshotHosts} from '../archive/deploy.ts';
import {idempotentProgram} from '../command-operations.ts';
import {filesStep} from '../file-steps.ts';
import {hostnames} from '../hostnames.ts';
import {dumpPasswordFile} from '../mariadb/dump-password.ts';
import {inSequence, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {type Rotation, stagedPath, stageValue, writeNewValues} from './rotation.ts';

const password = {secret: 'backup.password'};
/** The change waits for a running snapshot. */
const changeTimeoutMs = 3_600_000;

export const backupRotation: Rotation = {
  secrets: (config) =>
    config.backup.password === undefined || controllersWith(config, 'mariadb').length === 0 ? [] : [password],
  services: [],
  interruption: () =>
    t('Nothing. Afterwards, only the new password opens the repository, including its older snapshots.'),
  stages({config}) {
    const hosts = snapshotHosts(config);
    const title = t('change the password of the restic repository');
    const operation = idempotentProgram(
      'rotate/restic-password',
      'apply',
      archiveProgram,
      stagedPath('restic'),
      archivePasswordFile,
    );
    const files = [archivePasswordFile, `${archivePasswordFile}.good`].map((path) => ({
      path,
      content: [password],
      mode: '0600',
      marks: [],
    }));
    return inSequence(
      stageFragment(
        'rotate-restic',
        title,
        hosts
          .slice(0, 1)
          .flatMap((on) => [stageValue(on, 'restic', [password]), {on, title, operation, timeoutMs: changeTimeoutMs}]),
      ),
      stageFragment(
        'rotate-restic-files',
        t('write the new values'),
        hosts.map((on) => filesStep(unassignedStage, on, t('write the new values'), files)),
      ),
      stageFragment(
        'rotate-dump-password',
        t('write the password of the dumps'),
        hostnames(controllersWith(config, 'mariadb')).flatMap((on) =>
          writeNewValues(on, [dumpPasswordFile(config)], [password]),
        ),
      ),
    );
  },
};
