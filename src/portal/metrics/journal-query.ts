// The query for one page of a controller's systemd journal, and its result.

import * as z from 'zod';
import {expects} from '../../base/text/web/field-rules.ts';
import {pageFields} from './time-pages.ts';

export const linesPerPage = 500;

export const journalQuery = z.object({
  span: z.enum(['recent', '10min', '1h', '6h', '1d']).default('recent'),
  unit: z
    .string()
    .regex(/^[\w@.-]{1,80}$/, expects('unit'))
    .optional(),
  /** The lowest syslog severity to include. */
  priority: z.coerce.number().int().min(0).max(7).optional(),
  ...pageFields,
});
export type JournalQuery = z.output<typeof journalQuery>;

const lineSchema = z.object({
  at: z.number(),
  host: z.string(),
  unit: z.string(),
  priority: z.number(),
  text: z.string(),
});
export type JournalLine = z.output<typeof lineSchema>;

/** The lines are newest first. `cut` means that there are older ones. */
export const journalSchema = z.object({lines: z.array(lineSchema), cut: z.boolean()});
export type Journal = z.output<typeof journalSchema>;
