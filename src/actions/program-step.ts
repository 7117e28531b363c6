// Installs the hpcha-tui executable on a controller. Several phases need it, and the first one to run replaces the
// file.

import {executablePath} from '../base/core/executable-path.ts';
import type {Step} from '../base/core/plan.ts';
import type {HostName} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import {controllersWith, hasSlurmLease, leaseVoters, observersOf} from '../engine/config/hosts.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import {check, step} from './step.ts';
import {timeouts} from './timeouts.ts';

/**
 * In whichever phase it runs, the step marks every long-running service on that host that uses the executable for a
 * restart.
 */
export function programStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const isHere = ({hostname}: {readonly hostname: HostName}): boolean => hostname === on;
  const voter = hasSlurmLease(config) ? leaseVoters(config).find(isHere) : undefined;
  const marks = [
    ...(observersOf(config).some(isHere) ? ['hpcha-web'] : []),
    ...(controllersWith(config, 'slurm').some(isHere) ? ['hpcha-user-checks'] : []),
    ...(voter === undefined ? [] : ['hpcha-slurm-store']),
    ...(voter?.services.slurm === true ? ['slurmctld'] : []),
  ];
  return step({
    stage,
    on,
    title: t('install the hpcha-tui executable'),
    operation: {kind: 'program', path: executablePath, marks},
    after: [check('path-exists', {path: executablePath})],
    timeoutMs: timeouts.executableUpload,
  });
}
