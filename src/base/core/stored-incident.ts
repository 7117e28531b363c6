// The schema of a stored incident, in a console's incident log and in the controllers' history.

import * as z from 'zod';
import {asFinding} from './finding.ts';
import {causeKinds, incidentStages} from './incident.ts';
import {isText, type Text} from './message.ts';
import {services} from './service.ts';

export const storedLevel = z.enum(['ok', 'warning', 'critical', 'unknown']);
const params = z.record(z.string(), z.union([z.custom<Text>(isText), z.number()]));
const service = z.enum(services);
export const storedFinding = z
  .object({
    code: z.string(),
    level: z.enum(['ok', 'warning', 'critical', 'unknown', 'info']),
    where: z.string(),
    service: service.exactOptional(),
    params,
  })
  .transform(asFinding);
export const storedIncident = z.object({
  id: z.string(),
  kind: z.enum(causeKinds),
  cause: storedFinding,
  since: z.number(),
  witnessed: z.boolean(),
  confirmed: z.boolean(),
  level: storedLevel,
  worst: storedLevel,
  course: z.array(z.object({at: z.number(), stage: z.enum(incidentStages)})),
  consequences: z.array(z.string()),
  moves: z.array(z.object({service, from: z.string(), to: z.string(), withinMs: z.number()})),
  outages: z.array(z.object({service, from: z.number(), until: z.number().nullable()})),
});
