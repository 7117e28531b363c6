// The `web.apps` section, and the file format of an app or a job template (docs/configure/apps.md).

import {parseDocument} from 'yaml';
import * as z from 'zod';
import {roles} from '../../base/core/web/accounts.ts';
import {defaultSessionPorts} from '../../base/core/web/app-ports.ts';
import {builtInApps, fieldTypes} from '../../base/core/web/apps.ts';
import {characterFaults, unixText} from './file-text.ts';
import {domainName} from './value-schemas.ts';

const shortText = z.string().min(1).max(120);
const message = z.union([
  shortText,
  z.strictObject({en: shortText.describe('English text.'), ko: shortText.describe('Korean text.')}),
]);
const value = z.union([z.string().max(4096), z.number()]);

export const appNameSchema = z.string().regex(/^[A-Za-z0-9][\w.-]{0,63}$/);

const fieldSchema = z.strictObject({
  label: message.optional().describe('Label in the form, as one text or in both languages.'),
  type: z.enum(fieldTypes).default('text').describe('Kind of input.'),
  default: value.optional().describe('Initial value.'),
  optional: z.boolean().default(false).describe('Allow the field to be empty.'),
  min: z.number().optional().describe('Minimum of a number field.'),
  max: z.number().optional().describe('Maximum of a number field.'),
  choices: z.array(value).min(1).max(200).optional().describe('Values of a choice field.'),
});

export const appSchema = z.strictObject({
  title: message.describe('Name shown in the portal, as one text or in both languages.'),

  serve: z
    .enum(['terminal', 'vnc', 'http'])
    .optional()
    .describe(
      'How the browser connects. A vnc or http app listens on the Unix socket $SOCKET. Omit it for a batch job template.',
    ),
  strip_path: z
    .boolean()
    .default(false)
    .describe('Remove $BASE_PATH from request paths, for a server that cannot run under a path prefix.'),
  on: z
    .enum(['node', 'controller'])
    .default('node')
    .describe('Run the app as a Slurm job on a node, or directly on a controller.'),
  role: z.enum(roles).default('user').describe('Lowest portal role that may start the app.'),
  needs: z
    .array(shortText)
    .max(32)
    .default([])
    .describe('Commands that a node must have in /usr/bin or /usr/local/bin. Write a|b if either is enough.'),
  /** Field names are lower case, so that none can set an environment variable such as PATH. */
  fields: z
    .record(z.string().regex(/^[a-z][a-z0-9_]{0,31}$/), fieldSchema)
    .default({})
    .describe('Form fields by lower-case name. Each becomes a variable of the script.'),
  slurm: z
    .record(z.string(), value)
    .default({})
    .describe('Job options such as partition, timeLimit, memory or gpus. {field} inserts the value of a form field.'),
  script: z.string().min(1).max(16_000).describe('Bash script that starts the app.'),
});

export type App = z.output<typeof appSchema>;
export type AppField = z.output<typeof fieldSchema>;

const port = z.int().min(1024).max(65_535);

export const appsSchema = z.strictObject({
  built_in: z
    .array(z.enum(builtInApps))
    .default([...builtInApps])
    .describe('Built-in apps to offer. terminal runs on a controller and is for operators.'),
  own: z.record(appNameSchema, appSchema).default({}).describe('Custom apps by name.'),
  install: z
    .boolean()
    .default(true)
    .describe('Install the packages of the built-in apps on nodes with node_type: viz.'),
  max_sessions: z.int().min(1).max(100).default(4).describe('Maximum number of concurrent sessions per user.'),
  idle_minutes: z
    .number()
    .min(0)
    .default(240)
    .describe('Stop a session after this many minutes without traffic or CPU activity. 0 disables the limit.'),
  port: port
    .default(8443)
    .describe('HTTPS port for apps that serve web pages. Without domain, it redirects to the port of the session.'),
  session_ports: z
    .strictObject({
      first: port.describe('First port of the range.'),
      last: port.describe('Last port of the range.'),
    })
    .default(defaultSessionPorts)
    .describe(
      `HTTPS ports that separate the sessions of one user. They are not used if domain is set. Default: ${defaultSessionPorts.first} to ${defaultSessionPorts.last}.`,
    ),
  domain: domainName
    .optional()
    .describe(
      'Give each session its own host name below this domain. *.DOMAIN must resolve to the VIP. Apps that serve web pages, such as jupyter, need it.',
    ),
  accept_port_reuse: z
    .boolean()
    .optional()
    .describe(
      'Offer apps that serve web pages without domain. A tab that stays open can then control a later session at the same port. Default: false.',
    ),
  images: z
    .string()
    .regex(/^(\/[\w.-]+)+$/)
    .default('/opt/apptainers')
    .describe('Directory on the nodes whose .sif container images are offered.'),
});

const maxFaultLength = 300;

/** Returns the app, or the first error in its YAML file. */
export function parseApp(bytes: Buffer): App | {readonly fault: string} {
  const text = unixText(bytes);
  const [unreadable] = characterFaults(text);
  if (unreadable !== undefined)
    return {
      fault: `line ${text.slice(0, unreadable.offset).split('\n').length}: ${unreadable.what}; ${unreadable.hint}`,
    };
  return validateApp(() => {
    const document = parseDocument(text);
    if (document.errors[0] !== undefined) throw document.errors[0];
    return document.toJS();
  });
}

/** Returns the app, or the first error. That includes whatever `parse` throws, such as a stack overflow. */
export function validateApp(parse: () => unknown): App | {readonly fault: string} {
  try {
    const {data, error} = appSchema.safeParse(parse());
    const fault = [error?.issues[0]?.path.join('.'), error?.issues[0]?.message].filter(Boolean).join(': ');
    return data ?? {fault: fault.slice(0, maxFaultLength)};
  } catch (thrown) {
    return {
      fault: String(thrown)
        .replace(/^\w+: |:?\n.*/gs, '')
        .slice(0, maxFaultLength),
    };
  }
}
