// The API for apps, job templates and interactive sessions.

import * as z from 'zod/mini';
import type {Message} from '../../../src/base/core/message.ts';
import {fieldTypes, sessionStates} from '../../../src/base/core/web/apps.ts';
import type {ApiRequest} from './call-api.ts';
import {job} from './jobs.ts';
import {fact, ignoredBody, maybe, object, record, type Schema, string, text} from './schema.ts';

const message: Schema<Message> = z.union([
  z.pipe(
    z.string(),
    z.transform((value) => ({en: value, ko: value})),
  ),
  object({en: string, ko: string}),
]);
const scalar: Schema<string> = z.pipe(fact, z.transform(String));
const serve = z.enum(['terminal', 'vnc', 'http']);

const field = object({
  label: z.optional(message),
  type: z.enum(fieldTypes),
  default: z.optional(scalar),
  optional: z.boolean(),
  min: z.optional(z.number()),
  max: z.optional(z.number()),
  choices: z.optional(z.array(scalar)),
});
const template = {
  title: message,
  fields: z._default(record(field), {}),
  slurm: record(scalar),
  script: string,
  needs: z._default(z.array(string), []),
};
const app = object({
  ...template,
  fields: record(field),
  id: string,
  version: string,
  serve: maybe(serve),
  owner: maybe(string),
  group: maybe(string),
  partitions: z.array(object({name: string, lacks: z.array(string)})),
});
const catalogue = object({
  apps: z.array(app),
  broken: z.array(object({file: string, fault: text})),
  images: z.array(string),
  groups: z.array(string),
  home: string,
});
const session = object({
  id: string,
  app: string,
  title: message,
  serve,
  values: record(string),
  partition: maybe(string),
  state: z.enum(sessionStates),
  host: maybe(string),
  job: maybe(job),
  log: string,
  /** The path that opens the session's pages, or null if it has none. */
  open: z.nullable(string),
});
const launched = object({session: maybe(string), job: maybe(string)});

export type Field = z.infer<typeof field>;
export type App = z.infer<typeof app>;
export type Template = Pick<App, keyof typeof template>;
export type Catalogue = z.infer<typeof catalogue>;
export type AppSession = z.infer<typeof session>;
export type Choices = Pick<AppSession, 'values' | 'partition'>;

/** The response is null if apps are not enabled. */
export function listApps(): ApiRequest<Catalogue | null> {
  return {path: '/api/jobs/apps', schema: maybe(catalogue)};
}

export function listSessions(): ApiRequest<readonly AppSession[]> {
  return {path: '/api/jobs/sessions', schema: z.array(session)};
}

export function launchApp(
  {id, version}: App,
  {values, partition}: Choices,
  dryRun = false,
): ApiRequest<z.infer<typeof launched>> {
  return {
    path: `/api/jobs/apps/${id}`,
    method: 'POST',
    body: {version, values, partition: partition || undefined, dryRun},
    schema: launched,
    seconds: 60,
  };
}

export function endSession(id: string): ApiRequest<null> {
  return {path: `/api/jobs/sessions/${id}`, method: 'DELETE', schema: ignoredBody, seconds: 60};
}

export function extendSession(id: string, minutes: number): ApiRequest<null> {
  return {path: `/api/jobs/sessions/${id}/extend`, method: 'POST', body: {minutes}, schema: ignoredBody};
}

export function saveTemplate(id: string, saved: Template, group: string | null): ApiRequest<null> {
  return {path: `/api/jobs/templates/${id}`, method: 'PUT', body: {template: saved, group}, schema: ignoredBody};
}

export function removeTemplate(id: string): ApiRequest<null> {
  return {path: `/api/jobs/templates/${id}`, method: 'DELETE', schema: ignoredBody};
}
