// The keys `slurm.licenses` and `slurm.prices`.

import * as z from 'zod';

/** Slurm's accounting converts these names to lower case, but `sbatch --licenses` does not. */
const licenseName = z.string().regex(/^[a-z][a-z0-9_.-]{0,63}$/, 'a name of lower-case letters, digits, _ . and -');
const price = z.number().min(0).max(1e9);

export const licenseKeys = {
  licenses: z
    .record(
      licenseName,
      z.strictObject({
        count: z.int().min(1).max(1e9).describe('Number of seats.'),
        command: z
          .array(z.string().regex(/^\P{Cc}*$/u, 'one line'))
          .refine(([program]) => program?.startsWith('/'), 'a list that starts with the absolute path of a program')
          .optional()
          .describe(
            'Program on the controllers, followed by its arguments, that prints the number of seats taken outside Slurm. It runs every minute as the user nobody. Jobs cannot use those seats.',
          ),
      }),
    )
    .optional()
    .describe('Software licences by name, which jobs request with --licenses. The accounting records their use.'),
  prices: z
    .strictObject({
      currency: z
        .string()
        .regex(/^[\p{L}\p{Sc}]{1,8}$/u, 'a currency such as USD or KRW')
        .optional()
        .describe('Currency that report shows beside the cost.'),
      cpu_hour: price.optional().describe('Price of one allocated CPU for one hour. Default: 0.'),
      gpu_hour: price.optional().describe('Price of one allocated GPU for one hour. Default: 0.'),
      license_hour: z.record(z.string(), price).optional().describe('Price of one seat for one hour, by licence name.'),
    })
    .optional()
    .describe('Prices with which report calculates the cost of each account and user.'),
};
