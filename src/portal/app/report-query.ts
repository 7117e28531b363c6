// The period of a report in the portal, as its two routes and their helpers accept it.

import * as z from 'zod';
import {languages} from '../../base/core/message.ts';

const month = z.string().regex(/^2\d{3}-(0[1-9]|1[0-2])$/);

/** Both months are included. The default is that of `hpcha-tui report`. */
export const reportQuerySchema = z.strictObject({
  from: month.optional(),
  to: month.optional(),
  language: z.enum(languages).default('en'),
});

export type ReportQuery = z.output<typeof reportQuerySchema>;

/** nginx waits 60 s for a response. */
export const reportTimeoutMs = 50_000;
