// The schemas of the user helper's requests and responses (docs/development/web-services.md#helpers).

import * as z from 'zod';
import {appRequests} from '../../apps/requests.ts';
import {listOrderFields} from '../../files/entry.ts';
import {contentRequests, pathSchema as path} from '../../files/requests.ts';
import {jobRequests} from '../../jobs/requests.ts';

export const uploadIdSchema = z.string().regex(/^[0-9a-f]{32}$/);
const header = z.string().max(512).nullable();

const fileRequests = [
  z.strictObject({kind: z.literal('roots')}),
  z.strictObject({kind: z.literal('disk-usage')}),
  z.strictObject({
    kind: z.literal('list'),
    path,
    offset: z.int().min(0),
    limit: z.int().min(1).max(1000),
    ...listOrderFields,
    descending: z.boolean().default(false),
  }),
  z.strictObject({kind: z.literal('stat'), path}),
  z.strictObject({kind: z.literal('read'), path, range: header, ifRange: header, ifNoneMatch: header}),
  z.strictObject({kind: z.literal('free-path'), path}),
  z.strictObject({kind: z.literal('mkdir'), path, parents: z.boolean().default(false)}),
  z.strictObject({kind: z.literal('move'), path, to: path, overwrite: z.boolean()}),
  z.strictObject({kind: z.literal('delete'), path, recursive: z.boolean()}),
  z.strictObject({kind: z.literal('uploads')}),
  z.strictObject({
    kind: z.literal('upload-create'),
    id: uploadIdSchema,
    path,
    size: z.int().min(0),
    overwrite: z.boolean(),
    sha256: z
      .string()
      .regex(/^[0-9a-f]{64}$/)
      .nullable(),
    /** The file's modification time at its source, in the sender's own format. It is only compared for equality. */
    modified: z
      .string()
      .regex(/^[\w.:+-]{1,32}$/)
      .nullable(),
  }),
  z.strictObject({kind: z.literal('upload-status'), id: uploadIdSchema}),
  z.strictObject({kind: z.literal('upload-append'), id: uploadIdSchema, offset: z.int().min(0)}),
  z.strictObject({kind: z.literal('upload-finish'), id: uploadIdSchema}),
  z.strictObject({kind: z.literal('upload-remove'), id: uploadIdSchema}),
] as const;

export const asRequestSchema = z.discriminatedUnion('kind', [
  ...fileRequests,
  ...contentRequests,
  ...jobRequests,
  ...appRequests,
]);
export type AsRequest = z.output<typeof asRequestSchema>;
/** A request as the client sends it, in which fields with a default may be omitted. */
export type AsQuestion = z.input<typeof asRequestSchema>;
export type AsKind = AsRequest['kind'];
export type AsRequestOf<K extends AsKind> = Extract<AsRequest, {kind: K}>;

/** The requests whose line is followed by a framed body. */
export const kindsWithBody: ReadonlySet<AsKind> = new Set<AsKind>(['submit', 'upload-append', 'save']);

export const asEnvelopeSchema = z.strictObject({token: z.string().max(4096), request: asRequestSchema});

/** The limit for a request line. Scripts and files are sent as bodies. */
export const maxRequestLineBytes = 64 * 1024;
/** The limit for a response line, which is enough for 1000 names of 255 bytes, or 1000 jobs. */
export const maxResponseLineBytes = 16 * 1024 * 1024;

export const asRefusalSchema = z.object({
  refusal: z.string(),
  params: z.record(z.string(), z.union([z.string(), z.number()])),
});

export const asResponseSchema = z.discriminatedUnion('ok', [
  z.object({ok: z.literal(true), value: z.unknown(), body: z.boolean()}),
  /** `ends` means that the helper closes the connection. */
  asRefusalSchema.extend({ok: z.literal(false), ends: z.boolean()}),
]);
export type AsResponse = z.output<typeof asResponseSchema>;
