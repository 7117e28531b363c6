// The keys of the `web` section for sign-in with Unix accounts and for the second factor.

import * as z from 'zod';
import {roles} from '../../base/core/web/accounts.ts';

export const pamSchema = z.strictObject({
  roles: z
    .record(z.string().min(1), z.enum(roles))
    .describe('Unix groups whose members may sign in, each with its portal role.'),
  session_hours: z.int().min(1).max(168).default(8).describe('Hours after which a user must enter the password again.'),
});

export const secondFactorSchema = z.strictObject({
  required_roles: z
    .array(z.enum(roles))
    .default([])
    .describe('Roles that must use a second factor. List each role; user does not imply the others.'),
});
