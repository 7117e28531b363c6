// The command lines of programs/glusterfs/repair.sh, which the controllers run themselves and `heal-gluster` sends.

import {programText} from '../../assets.ts';
import {type Argv, script} from '../../base/core/argv.ts';
import {repairStateDirectory} from '../../base/core/brick-comparison.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

export const guardScript = '/usr/local/lib/hpcha/gluster-guard-store';
const storeAndBackup = ['/var/lib/glusterd', '/var/lib/hpcha/glusterd-store.tar'];
export const saveStoreCommand = [guardScript, 'save', ...storeAndBackup];
export const restoreStoreCommand = [guardScript, 'restore', ...storeAndBackup];

export function scriptFile(shell: 'sh' | 'bash', text: string): string {
  return `#!/bin/${shell}\n# Written by hpcha-tui.\n${text}\n`;
}

export const repairProgramText = ['glusterfs/repair-handles.sh', 'glusterfs/repair-compare.sh', 'glusterfs/repair.sh']
  .map(programText)
  .join('\n');

type RepairVerb = 'check' | 'heal' | 'compare' | 'settle';

export function repairArguments(verb: RepairVerb, config: ClusterConfig): readonly string[] {
  const {volume_name, mount_point, brick_path} = config.storage.gluster;
  return [verb, volume_name, mount_point, brick_path, repairStateDirectory, '/run/hpcha'];
}

/** The program is sent with the command, so that it also works on a cluster where `setup` has not installed it. */
export function repairCommand(verb: RepairVerb, config: ClusterConfig, ...rest: readonly string[]): Argv {
  // Without --norc, bash reads root's .bashrc when it is started over SSH.
  const start = 'program=$1; shift; exec bash --norc -c "$program" "$0" "$@"';
  return script('hpcha-gluster-repair', start, repairProgramText, ...repairArguments(verb, config), ...rest);
}
