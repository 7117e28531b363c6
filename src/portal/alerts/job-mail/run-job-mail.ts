// `helper job-mail`: systemd starts it when slurmctld has queued a mail, and it exits when it has nothing left to do.

import {readFile} from 'node:fs/promises';
import {join} from 'node:path';
import {jobMailPaths, jobMailSettingsSchema} from '../../../base/core/job-mail.ts';
import {Secret} from '../../../base/core/secret.ts';
import {runProcess} from '../../../base/system/run-process.ts';
import {sleep} from '../../../base/system/sleep.ts';
import {messageOf} from '../../../engine/transport/errors.ts';
import {trustCertificates} from '../../outgoing.ts';
import {JobMailer} from './mailer.ts';

const pauseMs = 10_000;
const sacctTimeoutMs = 30_000;

export async function runJobMail(): Promise<number> {
  // A mail server may take minutes to respond. The mail stays queued, so a stop need not wait for that.
  process.once('SIGTERM', () => process.exit(0));
  const settings = jobMailSettingsSchema.parse(JSON.parse(await readFile(jobMailPaths.settings, 'utf8')));
  const log = (line: string): void => void process.stderr.write(`${line}\n`);
  await trustCertificates(settings.caFile).catch((thrown: unknown) => log(messageOf(thrown)));
  const passwordFile = join(process.env['CREDENTIALS_DIRECTORY'] ?? '', 'password');
  const {sacct} = settings;
  const mailer = new JobMailer({
    settings,
    password: settings.server.user === undefined ? undefined : new Secret(await readFile(passwordFile, 'utf8')),
    spool: jobMailPaths.spool,
    now: Date.now,
    sacct: sacct === null ? null : (args) => outputOf([sacct, ...args]),
    log,
  });
  while (await mailer.round()) await sleep(pauseMs);
  return 0;
}

async function outputOf(argv: readonly string[]): Promise<string> {
  const {failed, stdout, stderr, code} = await runProcess(argv, {timeout: sacctTimeoutMs});
  if (failed) throw new Error(String(stderr || code || 'sacct timed out or printed too much'));
  return String(stdout);
}
