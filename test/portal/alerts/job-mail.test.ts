// Job mail from slurmctld's MailProg to a mail server, with hostile names, floods and failures.

import {copyFileSync, mkdtempSync, readdirSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {execa} from 'execa';
import fc from 'fast-check';
import {expect, it, onTestFinished} from 'vitest';
import {renderPlain} from '../../../src/actions/render.ts';
import {parseEfficiencies} from '../../../src/portal/alerts/job-mail/efficiency.ts';
import {JobMailer} from '../../../src/portal/alerts/job-mail/mailer.ts';
import {parseQueuedMail} from '../../../src/portal/alerts/job-mail/queued-mail.ts';
import {mailServer} from './support/servers.ts';

const minute = 60_000;
const ended = (id: number | string) => `Slurm Job_id=${id} Name=relax Ended, Run time 00:01:40, COMPLETED, ExitCode 0`;
const record = (id: string, cpuTime = '03:20', memory = '512M', state = 'COMPLETED') =>
  `${id}||cpu=4,mem=2G|${cpuTime}|${state}|100\n${id}.batch|mem=${memory}|cpu=4,mem=2G|${cpuTime}|${state}|100\n`;

async function site({replies = {} as Record<string, string>, accounting = (): string => record('7')} = {}) {
  const spool = mkdtempSync(join(tmpdir(), 'hpcha-job-mail-'));
  onTestFinished(() => rmSync(spool, {recursive: true}));
  const {smtp, mails, commands} = await mailServer({replies, offersTls: false});
  const log: string[] = [];
  let [later, count] = [0, 0];
  const now = () => Date.now() + later;
  const settings = {cluster: 'hpc', host: 'server1', language: 'en', sacct: 'sacct', server: smtp} as const;
  const sacct = async () => accounting();
  const mailer = new JobMailer({settings, password: undefined, spool, now, sacct, log: (line) => log.push(line)});
  return {
    ...{log, commands, spool},
    texts: () => mails.map((mail) => mail.replaceAll(/=\n|\n(?= [^ ])/g, '').replaceAll('=3D', '=')),
    mailProg: (subject: string, to: string) =>
      execa('sh', ['-c', renderPlain('slurm/job-mail.sh', {spool}), 'mail', '-s', subject, to], {
        env: {SLURM_JOB_USER: 'kim'},
      }),
    queue: (subject: string, user = 'kim', to = `${user}@example.org`) =>
      writeFileSync(join(spool, `${now()}000000-${1e6 + count++}.mail`), `1\0${user}\0${to}\0${subject}\0`),
    round(afterMs = 0) {
      later += afterMs;
      return mailer.round();
    },
  };
}

it("sends what MailProg has queued with the job's efficiency, and then has nothing left to do", async () => {
  const {mailProg, round, texts, spool} = await site();
  await mailProg(ended(7), 'kim@example.org');
  await round();
  expect(texts()).toHaveLength(1);
  expect(texts()[0]).toContain(`Subject: [hpc] ${ended(7)}`);
  expect(texts()[0]).toMatch(/CPU efficiency: 50% \(3:20 of 6:40\)\n +Memory efficiency: 25% \(512 MiB of 2 GiB\)/);
  expect(readdirSync(spool)).toEqual([]);
  expect(await round(6 * minute)).toBe(false);
});

it('sends a mail that was queued in format 1', async () => {
  const {round, texts, spool} = await site();
  copyFileSync(new URL('job-mail-1.mail', import.meta.url), join(spool, `${Date.now()}000000-1.mail`));
  await round();
  expect(texts()).toEqual([expect.stringMatching(/To: kim@example.org.*Job_id=7 .*CPU efficiency/s)]);
});

it('keeps a job name as text, and sends nothing to recipients that are not plain addresses', async () => {
  const {mailProg, round, texts, commands, log, spool} = await site();
  await mailProg('Slurm Job_id=8 Name=$(exit 1)\r\nBcc: x@example.org\n.\n Began', 'kim@example.org');
  const many = [...'abcdef'].map((name) => `${name}@example.org`).join();
  for (const to of ['a@example.org\nRCPT TO:<b@example.org>', '-f a@example.org', '|tee', 'a%b@example.org', many])
    await mailProg(ended(7), to);
  await round();
  expect(commands.filter((line) => line.startsWith('RCPT'))).toEqual(['RCPT TO:<kim@example.org>']);
  expect(texts()[0]).toContain('Name=$(exit 1) Bcc: x@example.org . Began');
  expect(texts()[0]).not.toMatch(/^Bcc/m);
  expect(log.filter((line) => line.startsWith('not sent'))).toHaveLength(5);
  expect(readdirSync(spool)).toEqual([]);
});

it("turns 20 minutes of an array's events into a few mails that count them all, and delays no other user", async () => {
  const {queue, round, texts} = await site();
  for (let minutes = 0; minutes < 20; minutes += 1) {
    for (let task = 0; task < 11; task += 1) queue(`Slurm Array Task Job_id=9_${minutes * 11 + task} (1) Name=a Began`);
    await round(minute);
  }
  queue(ended(7), 'lee');
  await round();
  expect(texts().at(-1)).toContain('To: lee@example.org');
  await round(5 * minute);
  const counts = texts().flatMap((text) => /Subject: .* (\d+) events/.exec(text)?.[1] ?? []);
  expect(texts().length).toBeLessThan(17);
  expect(counts.reduce((sum, count) => sum + Number(count), 0)).toBe(220);
});

it('does not let a user raise the limit with many recipients', async () => {
  const {queue, round, texts} = await site();
  for (let index = 0; index < 50; index += 1) queue(ended(7), 'kim', `person${index}@example.org`);
  await round();
  await round(minute);
  expect(texts()).toHaveLength(10);
});

it('waits a minute for the accounting, and then sends the mail without figures', async () => {
  const {queue, round, texts} = await site({accounting: () => record('7', '00:00', '0', 'RUNNING')});
  queue(ended(7));
  await round();
  expect(texts()).toEqual([]);
  await round(minute + 1000);
  expect(texts()).toEqual([expect.not.stringContaining('efficiency')]);
});

it('keeps mail while the server fails, drops a refused address, and gives up after a day', async () => {
  const replies = {
    'MAIL FROM:<hpcha@server1>': '530 authentication required',
    'RCPT TO:<gone@example.org>': '550 unknown user',
    'RCPT TO:<full@example.org>': '452 mailbox full',
  };
  const {queue, round, texts, spool} = await site({replies});
  for (const user of ['full', 'gone', 'kim']) queue(ended(7), user);
  await round();
  expect(readdirSync(spool)).toHaveLength(3);
  replies['MAIL FROM:<hpcha@server1>'] = '250 ok';
  await round(2 * minute);
  expect(texts()).toEqual([expect.stringContaining('To: kim@example.org')]);
  expect(readdirSync(spool)).toHaveLength(1);
  await round(25 * 60 * minute);
  expect(readdirSync(spool)).toEqual([]);
});

it("sums an array's CPU time, and takes the memory of its fullest task", () => {
  const efficiencies = parseEfficiencies(record('9_1', '06:40', '1G') + record('9_2', '00:00') + record('90'));
  expect(efficiencies.get('9')).toEqual({
    ...{cpuSeconds: 400, allocatedCpuSeconds: 800},
    memory: {peakBytes: 2 ** 30, requestedBytes: 2 ** 31},
  });
  expect(parseEfficiencies(`${record('9_1')}9_[2-5]|||00:00|PENDING|0\n`).has('9')).toBe(false);
});

it("takes the job's ID only from Slurm's part of the subject, and makes one line of any name", () => {
  const name = fc
    .array(fc.constantFrom('\n', '\r', '\x1b[2J', '가', 'Job_id=1 ', 'x'.repeat(300)))
    .map((all) => all.join(''));
  fc.assert(
    fc.property(name, (text) => {
      const subject = `Slurm Array Summary Job_id=42_* (42) Name=${text} Ended, COMPLETED, ExitCode [0-0]`;
      expect(parseQueuedMail('1800000000000000000-1.mail', `1\0kim\0k@example.org\0${subject}\0`)).toMatchObject({
        finishedJob: '42',
        subject: expect.stringMatching(/^\P{Cc}{1,401}$/u),
      });
    }),
    {seed: 40},
  );
});
