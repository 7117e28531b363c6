// The file of an app or a job template (docs/apps.md), and `web.apps`.

import {parseDocument} from 'yaml';
import * as z from 'zod';
import {roles} from '../core/web/accounts.ts';
import {builtInApps, fieldTypes} from '../core/web/apps.ts';
import {unixText} from './yaml-source.ts';

const words = z.string().min(1).max(120);
const message = z.union([words, z.strictObject({en: words, ko: words})]);
const value = z.union([z.string().max(4096), z.number()]);

export const appNameSchema = z.string().regex(/^[A-Za-z0-9][\w.-]{0,63}$/);

const fieldSchema = z.strictObject({
  label: message.optional(),
  type: z.enum(fieldTypes).default('text'),
  default: value.optional(),
  optional: z.boolean().default(false),
  min: z.number().optional(),
  max: z.number().optional(),
  choices: z.array(value).min(1).max(200).optional(),
});

export const appSchema = z.strictObject({
  title: message,
  /** Left out: a batch job, to which nobody connects. */
  serve: z.enum(['terminal', 'vnc', 'http']).optional(),
  strip_path: z.boolean().default(false),
  on: z.enum(['node', 'controller']).default('node'),
  role: z.enum(roles).default('user'),
  needs: z.array(words).max(32).default([]),
  /** Lower case, so that none is a variable that programs obey. */
  fields: z.record(z.string().regex(/^[a-z][a-z0-9_]{0,31}$/), fieldSchema).default({}),
  slurm: z.record(z.string(), value).default({}),
  script: z.string().min(1).max(16_000),
});

export type App = z.output<typeof appSchema>;
export type AppField = z.output<typeof fieldSchema>;

export const appsSchema = z.strictObject({
  built_in: z.array(z.enum(builtInApps)).default([...builtInApps]),
  own: z.record(appNameSchema, appSchema).default({}).describe('Further apps, by name.'),
  install: z.boolean().default(true).describe('What the built-in apps need, on nodes with node_type: viz.'),
  max_sessions: z.int().min(1).max(100).default(4).describe('Of one user at a time.'),
  idle_minutes: z
    .number()
    .min(0)
    .default(240)
    .describe('A session ends after so long without traffic or work; 0: never.'),
  port: z.int().min(1024).max(65_535).default(8443).describe('Where browsers reach apps that serve pages.'),
  images: z
    .string()
    .regex(/^(\/[\w.-]+)+$/)
    .default('/opt/apptainers')
    .describe('Folder of container images on the nodes.'),
});

/** The app, or the first thing that is wrong with its file. */
export function parseApp(bytes: Buffer): App | {readonly fault: string} {
  const document = parseDocument(unixText(bytes));
  try {
    if (document.errors[0] !== undefined) throw document.errors[0];
    const {data, error} = appSchema.safeParse(document.toJS());
    return data ?? {fault: [error.issues[0]?.path.join('.'), error.issues[0]?.message].filter(Boolean).join(': ')};
  } catch (thrown) {
    return {fault: String(thrown).replace(/^\w+: |:?\n.*/gs, '')};
  }
}
