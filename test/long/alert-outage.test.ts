// The mail server is down for ten minutes, and the controller that is trying to send is powered off meanwhile.

import {setTimeout as sleep} from 'node:timers/promises';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {type Entry, isClosed} from '../../src/portal/alerts/outbox.ts';
import {statusOf} from '../lab/support/cli.ts';
import {type Mail, mailPort, receiveMail} from '../lab/support/mail-server.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {controllers} from '../lab/support/slurm-lease.ts';

const outageMs = 10 * 60_000;
const within = (minutes: number) => ({timeout: minutes * 60_000, interval: 3000});

let site: OwnLab;
let stopMailServer: () => Promise<void>;
const mails: Mail[] = [];

beforeAll(async () => {
  site = await ownLab('hpchaalerts', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  const channel = {
    type: 'email',
    smtp_host: `${site.net}.1`,
    smtp_port: mailPort,
    tls: 'optional',
    to: 'admin@site.test',
  };
  site.edit((file) => file.setIn(['alerts'], file.createNode({channels: [channel]})));
  await startMailServer();
  await site.run('setup');
  await site.calm();
});

afterAll(async () => {
  process.stdout.write(mails.map(({subject}) => `mail: ${subject}\n`).join(''));
  await stopMailServer();
  await site.end();
});

async function startMailServer(): Promise<void> {
  stopMailServer = await receiveMail(`${site.net}.1`, mails);
}

/** The file does not exist before the first incident. */
async function outboxOn(host: string): Promise<readonly Entry[]> {
  const file = '/var/lib/hpcha-web/realtime/outbox.json';
  return JSON.parse(await site.on(host, `if [ -e ${file} ]; then cat ${file}; else echo '{"entries": []}'; fi`))
    .entries;
}

/** The level of each mail whose subject goes on with `what`, in the order of arrival. */
function levelsOf(what: string): string {
  return mails.flatMap(({subject}) => new RegExp(`\\] (\\w+): ${what}`).exec(subject)?.[1] ?? []).join(' ');
}

it('one mail arrives for each incident and one for its end', async () => {
  await site.run('test-alerts');
  expect(mails.splice(0).filter(({subject}) => subject.includes('Test alert from'))).toHaveLength(3);
  await stopMailServer();
  const mailReturnsAt = performance.now() + outageMs;

  // The first incident begins and ends during the outage. Controllers record nothing in their first minute.
  await site.on('server3', 'systemctl stop redis-sentinel');
  const failedEntry = async (host: string) =>
    (await outboxOn(host)).find(({key, retry}) => key === 'redis@server3' && retry !== undefined);
  await expect.poll(() => failedEntry('server2'), within(3)).toBeDefined();
  // The controller that has recorded an incident makes the first attempt to send it.
  const sender = (await failedEntry('server2')).author;
  expect(await site.on(sender, 'journalctl --no-pager -o cat -u hpcha-web@realtime')).toContain('alert-not-sent');
  await site.on('server3', 'systemctl start redis-sentinel');
  await expect.poll(async () => (await failedEntry(sender))?.ended, within(3)).toBe(true);
  await site.calm('AlertChannelFailing');

  // The second incident is the loss of the sender, whose disk still has the first one as undelivered.
  await site.lab.poweroff(sender);
  expect(performance.now()).toBeLessThan(mailReturnsAt);
  const findings = async () => (await statusOf(site.config)).status.findings.map(({code}) => code);
  await expect.poll(findings, {...within(8), interval: 20_000}).toContain('AlertChannelFailing');
  await sleep(Math.max(0, mailReturnsAt - performance.now()));

  await startMailServer();
  const sentinel = 'The sentinel on server3 ';
  const reported = () => ({sentinel: levelsOf(sentinel), sender: levelsOf(`${sender} `)});
  // The pause between two attempts can have grown to five minutes.
  await expect.poll(reported, within(6)).toEqual({
    sentinel: 'warning resolved',
    sender: expect.stringMatching(/^(warning|critical)$/),
  });
  expect(mails.find(({subject}) => subject.includes(sentinel)).text).toMatch(/was delayed.*began at .* ended at /);

  await site.lab.poweron(sender);
  await site.calm();
  // Otherwise the failover and its reversal could remain an incident for ten minutes.
  for (const host of controllers) await site.on(host, ': >/var/log/hpcha/vrrp-events.log');
  // A closed entry is never sent again, so no mail can follow once every replica has only closed entries.
  const unclosed = async () => (await Promise.all(controllers.map(outboxOn))).flat().filter((each) => !isClosed(each));
  await expect.poll(unclosed, within(4)).toEqual([]);

  // An incident is reported once more if it turns critical, which a booting controller can cause.
  expect(reported()).toEqual({
    sentinel: 'warning resolved',
    sender: expect.stringMatching(/^(warning|critical|warning critical) resolved$/),
  });
  expect(new Set(mails.map(({id}) => id)).size).toBe(mails.length);
  expect(mails.filter(({subject}) => subject.includes('not being delivered'))).toEqual([]);
  await expect.poll(findings, within(1)).not.toContain('AlertChannelFailing');
});
