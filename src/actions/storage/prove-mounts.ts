// Stages that prove a file system of the site instead of trusting its type: each controller writes, and the others read.

import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {holdsSlurmState, isReadOnly, siteMountsOn} from '../../engine/config/storage.ts';
import type {SiteMount} from '../../engine/config/storage-schema.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {timeouts} from '../timeouts.ts';

/** By default, an NFS client may use a cached directory entry for 60 s (acdirmax in nfs(5)). */
const generalLimitSeconds = 90;

type Round = {
  readonly verb: 'write' | 'read' | 'rename' | 'reread' | 'clean';
  readonly stageTitle: Text;
  /** Whether only the controllers take part. Every host reads. */
  readonly writes: boolean;
};

const rounds: readonly Round[] = [
  {verb: 'write', stageTitle: t('write a file on each controller and measure fsync'), writes: true},
  {verb: 'read', stageTitle: t('read those files on every host'), writes: false},
  {verb: 'rename', stageTitle: t('replace the files by renaming'), writes: true},
  {verb: 'reread', stageTitle: t('measure how late the renamed files are seen'), writes: true},
  {verb: 'clean', stageTitle: t('delete the test files'), writes: true},
];

/** `hosts` are the hosts of the plan that have a mount. A mount that no controller can write to is only read. */
export function proveMounts(hosts: readonly HostName[], config: ClusterConfig): PlanFragment {
  const controllers = hostnames(config.nodes.controllers);
  const writersOf = (mount: SiteMount): readonly HostName[] =>
    isReadOnly(mount) ? [] : controllers.filter((host) => siteMountsOn(config, host).includes(mount));
  const roundSteps = ({verb, writes}: Round, on: HostName): readonly HostStep[] =>
    siteMountsOn(config, on).flatMap((mount) => {
      const writers = writersOf(mount);
      if (writes && !writers.includes(on)) return [];
      const holdsState = holdsSlurmState(config, mount) && writers.includes(on);
      const limitSeconds = holdsState ? stateLimitSeconds(config) : generalLimitSeconds;
      const use = holdsState ? 'state' : mount.root_squash ? 'squashed' : 'files';
      const argv = shellProgram(
        'storage/prove',
        verb,
        mount.path,
        use,
        `${limitSeconds}`,
        writes ? on : '-',
        ...writers,
      );
      return {
        on,
        title: t('test {path}', {path: mount.path}),
        operation: verifyCommand(argv),
        timeoutMs: limitSeconds * 1000 + timeouts.quick,
      };
    });
  return inSequence(
    ...rounds.map((round) =>
      stageFragment(
        `storage-${round.verb}`,
        round.stageTitle,
        hosts.flatMap((on) => roundSteps(round, on)),
      ),
    ),
  );
}

/**
 * The active slurmctld replaces its heartbeat file several times per SlurmctldTimeout. A standby that sees the file too
 * late takes over beside it, or starts from an outdated queue.
 */
function stateLimitSeconds({slurm}: ClusterConfig): number {
  return Math.ceil(slurm.controller_timeout / 3);
}
