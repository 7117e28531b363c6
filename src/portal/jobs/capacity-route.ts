// The route for the free resources and the expected wait of the partitions that the caller may use.

import * as z from 'zod';
import type {WebApp, WebContext} from '../app/web-app.ts';
import type {AsHelper} from '../helpers/user/as-client.ts';
import {createTtlCache} from '../metrics/ttl-cache.ts';
import {callerOf} from '../session/gate.ts';
import {expectedWait, waitSchema} from './expected-wait.ts';
import {freeResourcesOf, freeResourcesSchema} from './free-resources.ts';
import {type Partition, partitionSchema} from './partitions.ts';
import type {Queue} from './queue.ts';

/** `wait` is null if Slurm hides other users' jobs. */
const capacitySchema = freeResourcesSchema.extend({isDefault: z.boolean(), wait: waitSchema.nullable()});

/** The partitions of an account rarely change, and asking for them starts a helper process. */
const ownPartitionsMs = 10 * 60_000;

export function addCapacityRoute(app: WebApp, context: WebContext, ask: AsHelper, queue: Queue): void {
  const ownPartitions = createTtlCache<readonly Partition[]>({
    ttlMs: ownPartitionsMs,
    maxEntries: 2000,
    now: context.now,
  });
  app.get(
    '/capacity',
    {
      onRequest: context.gate.requireUser,
      schema: {
        summary: 'Free CPUs and GPUs, and the expected wait, in each partition that you may use',
        tags: ['jobs'],
        querystring: z.object({fresh: z.stringbool().default(false)}),
        response: {200: z.array(capacitySchema)},
      },
    },
    async (request) => {
      const {unix} = callerOf(request).claims;
      // Other requests may share this response, so it is not aborted with this one.
      const askHelper = () => ask.client.ask(ask.change(request), {kind: 'partitions'}, z.array(partitionSchema));
      const [visible, nodes, schedules] = await Promise.all([
        unix === null ? queue.partitions() : ownPartitions(unix, askHelper),
        queue.nodes(request.query.fresh),
        queue.hidesJobs().then((isHidden) => (isHidden ? null : queue.schedules(request.query.fresh))),
      ]);
      const nowSeconds = Date.now() / 1000;
      return visible.map(({name, isDefault, up}) => {
        const free = freeResourcesOf({name, up}, nodes);
        return {...free, isDefault, wait: schedules && expectedWait(free, schedules.get(name), nowSeconds)};
      });
    },
  );
}
