// Resumable uploads with the tus protocol. Any controller can continue an upload that another one started.

import {randomBytes} from 'node:crypto';
import {Readable} from 'node:stream';
import {DataStore, MemoryLocker, Server, Upload} from '@tus/server';
import type {FastifyReply, FastifyRequest} from 'fastify';
import * as z from 'zod';
import {formatBytes} from '../../base/core/quantity.ts';
import {inputFault} from '../app/input-fault.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AsClient, AsHelper, OnBehalf} from '../helpers/user/as-client.ts';
import {uploadIdSchema} from '../helpers/user/protocol.ts';
import {uploadLifeMs} from './path-rules.ts';

export const uploadStateSchema = z.object({
  id: z.string(),
  path: z.string(),
  size: z.number(),
  offset: z.number(),
  createdAt: z.string(),
  /** The upload is deleted unless it is resumed before this time. */
  expiresAt: z.string(),
  /** The modification time of the source file, which distinguishes it from another file with the same name and size. */
  modified: z.string().nullable(),
  placed: z.boolean(),
  /** The upload replaces an existing file of that name. */
  overwrite: z.boolean(),
});
export type UploadState = z.output<typeof uploadStateSchema>;

const offsetSchema = z.object({offset: z.number()});

/**
 * The tus data store, which forwards everything to the user helper. An instance serves one request, because it holds
 * that request's user.
 */
export class UploadStore extends DataStore {
  readonly #client: AsClient;
  readonly #whose: OnBehalf;
  readonly #completes: boolean;

  /** With `completes`, a status query also moves a complete upload into place, and is refused if that fails. */
  constructor(client: AsClient, whose: OnBehalf, completes = false) {
    super();
    this.#client = client;
    this.#whose = whose;
    this.#completes = completes;
    this.extensions = ['creation', 'creation-with-upload', 'termination', 'expiration'];
  }

  override async create(upload: Upload): Promise<Upload> {
    const {path, overwrite, sha256, modified} = locationIn(upload.metadata ?? {});
    if (upload.size === undefined) throw new WebRefusal('input-invalid', {field: 'Upload-Length', rule: 'needed'});
    const {id, size} = upload;
    const requested = {kind: 'upload-create', id, path, size, overwrite, sha256, modified} as const;
    return asUpload(await this.#client.ask(this.#whose, requested, uploadStateSchema));
  }

  override async getUpload(id: string): Promise<Upload> {
    const state = await this.#client.ask(this.#whose, {kind: 'upload-status', id}, uploadStateSchema);
    // The controller failed between the last byte and the rename. The client takes a full offset for success, so finish
    // now.
    if (this.#completes && !state.placed && state.offset === state.size) await this.finish(id);
    return asUpload(state);
  }

  /** Moves a complete upload to its final name. Idempotent. */
  async finish(id: string): Promise<void> {
    await this.#client.ask(this.#whose, {kind: 'upload-finish', id}, z.unknown());
  }

  override async write(stream: Readable, id: string, offset: number): Promise<number> {
    const requested = {kind: 'upload-append', id, offset} as const;
    return (await this.#client.send(this.#whose, requested, stream, offsetSchema)).offset;
  }

  override async remove(id: string): Promise<void> {
    await this.#client.ask(this.#whose, {kind: 'upload-remove', id}, z.unknown());
  }

  override getExpiration(): number {
    return uploadLifeMs;
  }
}

/** tus computes the expiry from `creation_date`, so that is set to the time of the last chunk. */
function asUpload(state: UploadState): Upload {
  const upload = new Upload({id: state.id, size: state.size, offset: state.offset, metadata: {path: state.path}});
  upload.creation_date = new Date(Date.parse(state.expiresAt) - uploadLifeMs).toISOString();
  return upload;
}

const metadataSchema = z.object({
  path: z.string().min(1).max(8192),
  overwrite: z.enum(['true', 'false']).default('false'),
  sha256: z
    .string()
    .regex(/^[0-9a-f]{64}$/)
    .nullable()
    .default(null),
  modified: z
    .string()
    .regex(/^[\w.:+-]{1,32}$/)
    .nullable()
    .default(null),
});

/**
 * Parses Upload-Metadata: `path`, and optionally `overwrite`, `modified` and `sha256`, which is verified for the whole
 * file before the rename.
 */
function locationIn(metadata: Readonly<Record<string, string | null>>): {
  path: string;
  overwrite: boolean;
  sha256: string | null;
  modified: string | null;
} {
  const parsed = metadataSchema.safeParse(metadata, {reportInput: true});
  if (!parsed.success) throw inputFault(parsed.error);
  return {...parsed.data, overwrite: parsed.data.overwrite === 'true'};
}

/** How long a request waits for the previous request on the same upload to release its lock. */
const lockMs = 15_000;
/** How long a broken connection may still deliver data once another request wants to resume. */
const drainMs = 1000;

export async function addUploadRoutes(app: WebApp, context: WebContext, ask: AsHelper): Promise<void> {
  const onRequest = context.gate.requireUnixAccount;
  const tags = ['uploads'];
  const listSchema = z.array(uploadStateSchema);
  app.get(
    '/uploads',
    {
      onRequest,
      exposeHeadRoute: false,
      schema: {summary: 'Your unfinished uploads', tags, response: {200: listSchema}},
    },
    async (request, reply) => ask.client.ask(ask.read(request, reply), {kind: 'uploads'}, listSchema),
  );
  await app.register(async (scope: WebApp) => {
    // Fastify must not read the body of a chunk, which is streamed to the storage.
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser('*', (_request, _payload, done) => done(null));
    const speak = makeTus(context, ask);
    const summaries = {
      POST: 'Start an upload (tus 1.0.0); Upload-Metadata: path, optionally overwrite and sha256',
      HEAD: 'The current offset of an upload',
      PATCH: 'Append a chunk to an upload',
      DELETE: 'Cancel an upload',
    };
    scope.post('/uploads', {onRequest, schema: {summary: summaries.POST, tags}}, speak);
    scope.options('/uploads', {schema: {hide: true}}, speak);
    const params = z.object({id: uploadIdSchema});
    scope.head('/uploads/:id', {onRequest, schema: {summary: summaries.HEAD, tags, params}}, speak);
    scope.patch('/uploads/:id', {onRequest, schema: {summary: summaries.PATCH, tags, params}}, speak);
    scope.delete('/uploads/:id', {onRequest, schema: {summary: summaries.DELETE, tags, params}}, speak);
  });
}

type TusHandler = (request: FastifyRequest, reply: FastifyReply) => Promise<FastifyReply>;

/**
 * Creates one tus server per request, because the store holds the request's user. The locks are shared by the service.
 */
function makeTus(context: WebContext, ask: AsHelper): TusHandler {
  const locker = new MemoryLocker({acquireLockTimeout: lockMs});
  const path = `${context.service.path}/uploads`;
  const [origin = 'https://localhost'] = context.settings.origins;
  const {maxUploadBytes} = context.settings.files;
  return async (request, reply) => {
    const isQuestion = request.method === 'OPTIONS';
    // The tus library would refuse this too, but with its own message.
    if (request.method === 'POST' && Number(request.headers['upload-length']) > maxUploadBytes)
      throw new WebRefusal('upload-too-large', {limit: formatBytes(maxUploadBytes)});
    const whose = isQuestion ? {token: '', unix: '', signal: context.signal} : ask.change(request);
    const store = new UploadStore(ask.client, whose, request.method === 'HEAD');
    let refused: unknown;
    const tus = new Server({
      path,
      datastore: store,
      locker,
      lockDrainTimeout: drainMs,
      maxSize: maxUploadBytes,
      relativeLocation: true,
      allowedOrigins: context.settings.origins,
      namingFunction: () => randomBytes(16).toString('hex'),
      onUploadFinish: async (_request, upload) => {
        await store.finish(upload.id);
        return {};
      },
      onResponseError: (_request, error) => {
        if (error instanceof Error) refused = error;
        return undefined;
      },
    });
    const response = await tus.handleWeb(asWebRequest(request, origin));
    if (refused instanceof WebRefusal) throw refused;
    // tus's own errors are plain objects. An Error is one of its limits or a bug of ours.
    if (refused !== undefined && response.status >= 500) throw refused;
    for (const [name, value] of response.headers) void reply.header(name, value);
    return reply.status(response.status).send(response.status === 204 ? undefined : await response.text());
  };
}

function asWebRequest(request: FastifyRequest, origin: string): Request {
  const headers = new Headers();
  for (const [name, value] of Object.entries(request.headers)) {
    if (typeof value === 'string' && !name.startsWith(':')) headers.set(name, value);
  }
  const hasBody = request.method === 'POST' || request.method === 'PATCH';
  const init: RequestInit = {method: request.method, headers};
  if (!hasBody) return new Request(new URL(request.url, origin), init);
  const body = Readable.toWeb(request.raw);
  return new Request(new URL(request.url, origin), {...init, body, duplex: 'half'});
}
