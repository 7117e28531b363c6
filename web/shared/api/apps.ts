// Apps, templates and sessions as the Job API shows them, and the questions about them.

import type {Message} from '../../../src/core/message.ts';
import {fieldTypes, sessionStates} from '../../../src/core/web/services.ts';
import type {Question} from './ask.ts';
import {job} from './jobs.ts';
import {
  boolean,
  fact,
  list,
  maybe,
  number,
  type Of,
  object,
  oneOf,
  orElse,
  record,
  type Shape,
  string,
} from './shape.ts';

const message: Shape<Message> = (value, where) =>
  typeof value === 'string' ? {en: value, ko: value} : object({en: string, ko: string})(value, where);
const text: Shape<string> = (value, where) => String(fact(value, where));
const serve = oneOf('terminal', 'vnc', 'http');

const field = object({
  label: orElse(message, undefined),
  type: oneOf(...fieldTypes),
  default: orElse(text, undefined),
  optional: boolean,
  min: orElse(number, undefined),
  max: orElse(number, undefined),
  choices: orElse(list(text), undefined),
});
const template = {
  title: message,
  fields: orElse(record(field), {}),
  slurm: record(text),
  script: string,
  needs: orElse(list(string), []),
};
const app = object({
  ...template,
  fields: record(field),
  id: string,
  version: string,
  serve: maybe(serve),
  owner: maybe(string),
  group: maybe(string),
  partitions: list(object({name: string, lacks: list(string)})),
});
const catalogue = object({
  apps: list(app),
  broken: list(object({file: string, fault: string})),
  images: list(string),
  groups: list(string),
  home: string,
});
const session = object({
  id: string,
  app: string,
  title: message,
  serve,
  values: record(string),
  partition: maybe(string),
  state: oneOf(...sessionStates),
  host: maybe(string),
  job: maybe(job),
  log: string,
  port: number,
});
const launched = object({session: maybe(string), job: maybe(string)});

export type Field = Of<typeof field>;
export type App = Of<typeof app>;
export type Template = Pick<App, keyof typeof template>;
export type Catalogue = Of<typeof catalogue>;
export type AppSession = Of<typeof session>;
export type Choices = Pick<AppSession, 'values' | 'partition'>;

/** null: apps are not switched on. */
export function askApps(): Question<Catalogue | null> {
  return {path: '/api/jobs/apps', shape: maybe(catalogue)};
}

export function askSessions(): Question<readonly AppSession[]> {
  return {path: '/api/jobs/sessions', shape: list(session)};
}

export function launchApp(
  {id, version}: App,
  {values, partition}: Choices,
  dryRun = false,
): Question<Of<typeof launched>> {
  return {
    path: `/api/jobs/apps/${id}`,
    method: 'POST',
    body: {version, values, partition: partition || undefined, dryRun},
    shape: launched,
    seconds: 60,
  };
}

export function endSession(id: string): Question<null> {
  return {path: `/api/jobs/sessions/${id}`, method: 'DELETE', shape: () => null, seconds: 60};
}

export function extendSession(id: string, minutes: number): Question<null> {
  return {path: `/api/jobs/sessions/${id}/extend`, method: 'POST', body: {minutes}, shape: () => null};
}

export function saveTemplate(id: string, saved: Template, group: string | null): Question<null> {
  return {path: `/api/jobs/templates/${id}`, method: 'PUT', body: {template: saved, group}, shape: () => null};
}

export function removeTemplate(id: string): Question<null> {
  return {path: `/api/jobs/templates/${id}`, method: 'DELETE', shape: () => null};
}

export function askJobTemplate(id: string): Question<Template> {
  return {path: `/api/jobs/${encodeURIComponent(id)}/template`, shape: object(template)};
}
