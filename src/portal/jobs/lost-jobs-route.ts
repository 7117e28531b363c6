// The route that tells a user which of their jobs Slurm acknowledged and then lost.

import {readFile} from 'node:fs/promises';
import * as z from 'zod';
import {leasePaths} from '../../base/core/slurm-lease.ts';
import {unlessMissing} from '../../base/core/system-code.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {callerOf} from '../session/gate.ts';

const ownJobs = {count: z.int(), ids: z.array(z.int())};
const storeStatusSchema = z.object({
  lostJobs: z.array(z.object({at: z.int(), owners: z.array(z.object({user: z.string(), ...ownJobs})).default([])})),
});

/** `ids` has the first of the `count` jobs. */
const lossSchema = z.object({at: z.int(), ...ownJobs});

/** The file exists only on clusters with the lease, and only while this controller's state store runs. */
export async function readLosses(user: string | null, path: string): Promise<z.infer<typeof lossSchema>[]> {
  const text = await unlessMissing(readFile(path, 'utf8'));
  if (text === null) return [];
  const {lostJobs} = storeStatusSchema.parse(JSON.parse(text));
  return lostJobs.flatMap(({at, owners}) =>
    owners.filter((owner) => owner.user === user).map(({count, ids}) => ({at, count, ids})),
  );
}

export function addLostJobsRoute(app: WebApp, context: WebContext): void {
  app.get(
    '/lost',
    {
      onRequest: context.gate.requireUser,
      schema: {summary: 'Your jobs that Slurm has lost', tags: ['jobs'], response: {200: z.array(lossSchema)}},
    },
    (request) => readLosses(callerOf(request).claims.unix, leasePaths.storeStatus),
  );
}
