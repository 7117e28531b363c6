// The variables with which slurmctld loads the hook.

import {leasePaths} from '../../../base/core/slurm-lease.ts';
import {passingMessages} from './passing-messages.ts';

export const hookEnvironment = {LD_PRELOAD: leasePaths.hook, HPCHA_HOOK_PASSES: passingMessages.join()} as const;
