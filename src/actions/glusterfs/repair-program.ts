// The command lines of programs/glusterfs/repair.sh, which the controllers run themselves and `heal-gluster` sends.

import {programText} from '../../assets.ts';
import {type Argv, script} from '../../base/core/argv.ts';
import {repairStateDirectory} from '../../base/core/brick-comparison.ts';
import {executablePath} from '../../base/core/executable-path.ts';
import type {Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {runAlways} from '../command-operations.ts';
import {check, step} from '../step.ts';
import {timeouts} from '../timeouts.ts';

export const guardScript = '/usr/local/lib/hpcha/gluster-guard-store';
const storeAndBackup = ['/var/lib/glusterd', '/var/lib/hpcha/glusterd-store.tar'];
export const saveStoreCommand = [guardScript, 'save', ...storeAndBackup];
export const restoreStoreCommand = [guardScript, 'restore', ...storeAndBackup];

export const handlesScript = '/usr/local/lib/hpcha/gluster-restore-handles';

export function restoreHandlesCommand({storage}: ClusterConfig): readonly string[] {
  return [handlesScript, storage.gluster.mount_point, storage.gluster.brick_path];
}

export function scriptFile(shell: 'sh' | 'bash', text: string): string {
  return `#!/bin/${shell}\n# Written by hpcha-tui.\n${text}\n`;
}

export const repairProgramText = programText('glusterfs/repair.sh');

type RepairVerb = 'check' | 'heal' | 'compare' | 'settle';

export function repairArguments(verb: RepairVerb, config: ClusterConfig, executable: string): readonly string[] {
  const {volume_name, mount_point, brick_path} = config.storage.gluster;
  return [verb, volume_name, mount_point, brick_path, repairStateDirectory, '/run/hpcha', executable];
}

/** The script is sent with the command, so that it also works on a cluster where `setup` has not installed it. */
export function repairCommand(
  verb: RepairVerb,
  config: ClusterConfig,
  executable: string,
  ...rest: readonly string[]
): Argv {
  // Without --norc, bash reads root's .bashrc when it is started over SSH.
  const start = 'program=$1; shift; exec bash --norc -c "$program" "$0" "$@"';
  const given = [...repairArguments(verb, config, executable), ...rest];
  return script('hpcha-gluster-repair', start, repairProgramText, ...given);
}

const temporaryExecutable = `${executablePath}-for-repair`;

/**
 * A controller on which `setup` has not installed the repair gets an executable for these steps only. Replacing the
 * installed one would upgrade its other services.
 */
export function withRepairExecutable(
  snapshot: Snapshot,
  where: Pick<Step, 'stage' | 'on'>,
  steps: (executable: string) => readonly Step[],
): readonly Step[] {
  if (readingValue(readingOf(snapshot, 'glusterfs', where.on))?.repair?.hasHelper === true)
    return steps(executablePath);
  return [
    step({
      ...where,
      title: t('install the hpcha-tui executable'),
      operation: {kind: 'program', path: temporaryExecutable},
      after: [check('path-exists', {path: temporaryExecutable})],
      timeoutMs: timeouts.executableUpload,
    }),
    ...steps(temporaryExecutable),
    step({
      ...where,
      title: t('delete the temporary executable'),
      ...runAlways(['rm', '-f', temporaryExecutable]),
    }),
  ];
}
