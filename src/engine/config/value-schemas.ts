// Schemas of the values that occur in several sections of the configuration.

import * as z from 'zod';
import {Secret} from '../../base/core/secret.ts';
import {slurmNamePattern} from '../../base/core/slurm-conf.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';

export const hostname = z
  .string()
  .regex(/^[A-Za-z0-9]([A-Za-z0-9.-]{0,62}[A-Za-z0-9])?$/, 'a host name of up to 64 letters, digits, dots and hyphens')
  .describe('Short host name, exactly as the host itself reports it.');

export const ipv4 = z.ipv4('an IPv4 address such as 192.168.1.101');

export const secret = z
  .string()
  .min(1, 'a non-empty password or ${VARIABLE}')
  .transform((value) => new Secret(value))
  .describe('A password, or ${VARIABLE} filled from the environment section or the real environment.');

/** Normalised as in the kernel's mount table, with which it is compared: no trailing or repeated slashes. */
export const absolutePath = z
  .string()
  .regex(/^\/+[^/\p{Cc}\uE000\uE001][^\p{Cc}\uE000\uE001]*$/u, 'an absolute path other than /')
  .transform((path) => path.replaceAll(/\/{2,}/g, '/').replace(/\/+$/, ''));

/**
 * A path that fstab, Slurm, Gluster and systemd all read. Their quoting rules differ, so only characters that none of
 * them treats specially are allowed. Letters of any script are fine.
 */
export const sharedPath = z
  .string()
  .regex(
    /^(?!.*\/\.{1,2}(\/|$))\/+[\p{L}\p{M}\p{N}._+@=,:~-][\p{L}\p{M}\p{N}._+@=,:~/-]*$/u,
    'an absolute path other than / that contains only letters, digits and . _ - + @ = , : ~',
  )
  .transform((path) => path.replaceAll(/\/{2,}/g, '/').replace(/\/+$/, ''));

export const port = z.int().min(1).max(65535);

/** A name that needs no quoting in SQL, file names or service configurations. */
export const plainName = z
  .string()
  .regex(/^[A-Za-z][A-Za-z0-9_-]{0,62}$/, 'letters, digits, _ and -, beginning with a letter');

export const slurmName = z
  .string()
  .regex(slurmNamePattern, 'up to 64 letters, digits and _ . @ + -, beginning with a letter or a digit');

/** 0 is root, and 65534 and 65535 are reserved for the account `nobody`. */
export const accountNumber = z
  .int()
  .min(1)
  .max(4_294_967_293)
  .refine(
    (number) => number !== 65534 && number !== 65535,
    'a UID or GID other than 65534 and 65535, which are reserved',
  );

/** A path on the host that runs hpcha-tui, relative to the configuration file. */
export const localPath = z.string().min(1);

/** The value of a service's own setting. */
export const settingValue = z.union([
  z.string().regex(/^[^"\\\p{Cc}\uE000\uE001]*$/u, 'one line without " and \\'),
  z.number(),
]);

export const settingName = /^[A-Za-z][\w-]*$/;

/** The message of the issue that `ownSettings` raises for a setting that it does not accept. */
export const rejectedSettingIssue = 'this setting is not allowed';

/**
 * Settings under a service's own names. `isAllowed` rejects those that are derived from other keys or that high
 * availability depends on.
 */
export function ownSettings(isAllowed: (key: string, value: string) => boolean) {
  return z
    .record(z.string(), settingValue)
    .superRefine((options, context) => {
      for (const [key, value] of Object.entries(options))
        if (!settingName.test(key) || !isAllowed(key, String(value)))
          context.addIssue({code: 'custom', path: [key], message: rejectedSettingIssue});
    })
    .optional();
}

/** A host name, or a range in Slurm's notation. Slurm also accepts _ inside the name of a node. */
export const hostRange = z
  .string()
  .superRefine((text, context) => {
    const names = /^[^,[]*\[\d+(-\d+)?(,\d+(-\d+)?)*\][^,]*$/.test(text) ? expandHostlist(text) : [text];
    const message =
      names.length === 0 || names.length > 50_000
        ? 'an ascending range of at most 50,000 names'
        : hostname.safeParse(names.at(-1)?.replaceAll('_', '-')).error?.issues[0]?.message;
    if (message !== undefined) context.addIssue({code: 'custom', message});
  })
  .describe('Host name, or a range such as node[001-128].');

/** The name is written into the configurations of nginx and OpenSSL, so it must not need quoting. */
export const domainName = z
  .string()
  .regex(/^(?=.{1,253}$)[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?(\.[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$/, {
    message: 'a domain name such as hpc.example.org',
  });

export const timeOfDayOrOff = z.union([
  z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'a time such as 02:30'),
  z.literal(false),
]);
