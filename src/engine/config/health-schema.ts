// The `health` section: the user checks on the controllers, and the health checks of the compute nodes.

import * as z from 'zod';
import {defaultMaxDrainedPercent, defaultMaxPrologSeconds, nodeCheckNames} from '../../base/core/node-health.ts';
import {userCheckNames} from '../../base/core/user-checks.ts';

export const healthSchema = z.strictObject({
  user: z
    .string()
    .regex(/^[A-Za-z_][\w.@-]{0,63}$/, 'a Unix user name without spaces')
    .refine((name) => name !== 'root', 'an unprivileged user')
    .optional()
    .describe(
      'Existing Unix account that logs in and runs jobs for the user checks. Default: hpcha-probe, which setup creates.',
    ),
  job_options: z
    .array(z.string().regex(/^--[a-z-]+(=[\w.,:@+/-]+)?$/, 'a long option of sbatch, such as --account=ops'))
    .optional()
    .describe('Additional sbatch options that the test job needs at your site, such as --account=ops.'),
  skip: z
    .array(z.enum([...new Set([...userCheckNames, ...nodeCheckNames])]))
    .optional()
    .describe('User checks and node health checks that do not run.'),
  max_prolog_seconds: z
    .int()
    .min(10)
    .optional()
    .describe(
      `A node is drained while a prolog or epilog runs for longer than this, and a job that is completing for longer is reported. Default: ${defaultMaxPrologSeconds}.`,
    ),
  max_drained_percent: z
    .int()
    .min(0)
    .max(100)
    .optional()
    .describe(
      `Largest share of the compute nodes that the periodic health check drains, rounded up. Default: ${defaultMaxDrainedPercent}.`,
    ),
});
