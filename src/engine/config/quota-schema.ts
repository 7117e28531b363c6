// The section `storage.quotas`.

import * as z from 'zod';
import {bytesOf} from '../../base/core/quotas.ts';
import {unixNamePattern} from '../../base/core/unix-name.ts';

/** It keeps every size exact as a number, and below what GlusterFS accepts. */
const maxBytes = 2 ** 52;

const expected = 'a size from 1M to 4096T, such as 500G or 1.5T, or unlimited';
const size = z
  .string(expected)
  .refine((text) => text === 'unlimited' || (bytesOf(text) ?? Number.POSITIVE_INFINITY) <= maxBytes, expected);

/** Gluster's CLI takes the names as parts of a path. Directory services allow more characters than useradd. */
const userName = z.string().regex(/^[\w][\w.@-]{0,255}$/, 'a Unix user or group name');

export const quotaSchema = z
  .strictObject({
    default: size.optional().describe('Quota of each home directory, such as 500G. Default: unlimited.'),
    users: z.record(userName, size).optional().describe('Quotas of single home directories, by user name.'),
    groups: z
      .record(z.string().regex(unixNamePattern, 'a Unix user or group name'), size)
      .optional()
      .describe('Quotas by group name. setup creates the directory groups/NAME on the Gluster volume for each.'),
  })
  .describe('Disk quotas. The Gluster volume enforces them. On other file systems they only raise a warning.');
