// The operators' routes for the compute nodes.

import * as z from 'zod';
import type {WebApp, WebContext} from '../app/web-app.ts';
import type {Queue} from './queue.ts';

const share = z.object({used: z.number(), total: z.number()});

const nodeSchema = z.object({
  name: z.string(),
  /** sinfo's state with its flags, such as `idle`, `draining` or `down*`. */
  state: z.string(),
  reason: z.string().nullable(),
  partitions: z.array(z.string()).readonly(),
  cpus: share,
  memoryMiB: share,
  gpus: share,
});

const pageQuery = z.object({
  /** A part of the name, the state, the reason or a partition. */
  search: z.string().max(256).default(''),
  offset: z.coerce.number().int().min(0).default(0),
  limit: z.coerce.number().int().min(0).max(500).default(50),
});

const pageSchema = z.object({
  nodes: z.array(nodeSchema),
  matching: z.number(),
  total: z.number(),
  available: z.number(),
});

/** `*` marks a node that does not respond. A reserved or powered-down node can still run jobs. */
const unavailableState = /^(down|drain|fail|inval|error|unknown)|\*/;

export function addNodeRoutes(app: WebApp, context: WebContext, queue: Queue): void {
  const onRequest = context.gate.requireRole('operator');
  const tags = ['jobs'];
  app.get(
    '/nodes',
    {onRequest, schema: {summary: 'Every compute node', tags, response: {200: z.array(nodeSchema)}}},
    async () => [...(await queue.nodes(true))],
  );
  app.get(
    '/nodes/page',
    {
      onRequest,
      schema: {
        summary: 'A page of the compute nodes, the unavailable ones first',
        tags,
        querystring: pageQuery,
        response: {200: pageSchema},
      },
    },
    async ({query: {search, offset, limit}}) => {
      const all = await queue.nodes();
      const {unavailable = [], available = []} = Object.groupBy(all, ({state}) =>
        unavailableState.test(state) ? 'unavailable' : 'available',
      );
      const matching = [...unavailable, ...available].filter(({name, state, reason, partitions}) =>
        [name, state, reason, ...partitions].join('\n').toLowerCase().includes(search.toLowerCase()),
      );
      const nodes = matching.slice(offset, offset + limit);
      return {nodes, matching: matching.length, total: all.length, available: available.length};
    },
  );
}
