// Korean for the Slurm lease and the replicated Slurm state.

import {definePhrases} from '../../core/message.ts';

export const slurmLeaseTexts = definePhrases(() => ({}));
