// The schemas of requests about apps, templates and sessions. The routes and the helper both validate with them.

import * as z from 'zod';
import type {Role} from '../../base/core/web/accounts.ts';
import {appNameSchema, appSchema} from '../../engine/config/app-schema.ts';
import type {UnixAccount} from '../helpers/user/unix-account.ts';
import {jobIdSchema, submitOptionsSchema} from '../jobs/job.ts';
import type {SlurmRun} from '../jobs/run-slurm.ts';
import type {WebSettings} from '../settings.ts';

/** The ID of a session or a template. It is not a secret and grants no access. */
export const randomIdSchema = z.string().regex(/^[0-9a-f]{16}$/);

export const launchSchema = z.strictObject({
  /**
   * The version from the catalogue, so that a user never runs a colleague's script that has changed since they read it.
   */
  version: z.string().max(64),
  values: z.record(z.string().max(32), z.string().max(4096)).default({}),
  partition: submitOptionsSchema.shape.partition,
  /** Validates everything, but submits nothing. */
  dryRun: z.boolean().default(false),
});

export const templateSchema = z.strictObject({
  template: appSchema.pick({title: true, needs: true, fields: true, slurm: true, script: true}),
  group: z.string().max(256).nullable().default(null),
});

export const extensionSchema = z.strictObject({minutes: z.int().min(1).max(10_080)});

export const appRequests = [
  z.strictObject({kind: z.literal('apps')}),
  launchSchema.extend({kind: z.literal('app-launch'), id: appNameSchema}),
  templateSchema.extend({kind: z.literal('template-save'), id: randomIdSchema}),
  z.strictObject({kind: z.literal('template-remove'), id: randomIdSchema}),
  z.strictObject({kind: z.literal('template-of-job'), id: jobIdSchema}),
  z.strictObject({kind: z.literal('sessions')}),
  z.strictObject({kind: z.literal('session-route'), id: randomIdSchema}),
  z.strictObject({kind: z.literal('session-end'), id: randomIdSchema}),
  extensionSchema.extend({kind: z.literal('session-extend'), id: randomIdSchema}),
] as const;

export type AppRequest = z.output<(typeof appRequests)[number]>;

export function isAppRequest(request: {readonly kind: string}): request is AppRequest {
  return appRequests.some(({shape}) => shape.kind.value === request.kind);
}

/** The user that the helper works for, with only that account's permissions. */
export type AppUser = {
  readonly run: SlurmRun;
  readonly account: UnixAccount;
  readonly role: Role;
  /** The first of the user's roots. */
  readonly home: string;
  readonly settings: WebSettings;
  readonly apps: NonNullable<WebSettings['apps']>;
};
