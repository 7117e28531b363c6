// Mail and webhooks against servers that are slow, that refuse part of a request, or that explain an error.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {defaultSender, requiresTls} from '../../../src/portal/alerts/mail.ts';
import {testChannels} from '../../../src/portal/alerts/test-alerts.ts';
import {configOf} from '../../actions/support/cluster.ts';
import {alert, deployed, sendThrough} from './support/deployed.ts';
import {httpServer, mailServer} from './support/servers.ts';

describe('mail', () => {
  const to = ['a@site.test', 'b@site.test', 'c@site.test'];
  const replies = {'RCPT TO:<b@site.test>': '550 no such user', 'RCPT TO:<c@site.test>': '451 greylisted'};

  it.each([
    [{smtp_host: 'mail.example.org'}, true],
    [{smtp_host: '127.0.0.1.example.org'}, true],
    [{smtp_host: 'localhost'}, false],
    [{smtp_host: 'mail.example.org', tls: 'optional'}, false],
    [{smtp_host: 'localhost', tls: 'optional', user: 'u'}, true],
  ])('to %o requires TLS: %s', (channel, isRequired) => {
    expect(requiresTls({type: 'email', ...channel})).toBe(isRequired);
  });

  it.each([true, false])(
    'is not sent in plain text if TLS is required (STARTTLS is offered: %s)',
    async (offersTls) => {
      const {smtp, commands} = await mailServer({offersTls});
      await expect(sendThrough({...smtp, to, tls: 'required'})).rejects.toThrow(/454.*tls: optional/s);
      expect(commands.at(-1)).toBe('STARTTLS');
    },
  );

  it('is sent without TLS if a relay on this host refuses STARTTLS', async () => {
    const {smtp, mails} = await mailServer();
    await sendThrough({...smtp, to});
    expect(mails).toHaveLength(1);
  });

  it('sends no password if the server refuses STARTTLS', async () => {
    const {smtp, commands} = await mailServer();
    await expect(sendThrough({...smtp, to, user: 'u', password: 'p'})).rejects.toThrow(/454/);
    expect(commands.at(-1)).toBe('STARTTLS');
  });

  it('counts as delivered if the server confirms after 9 s', async () => {
    const {smtp} = await mailServer({offersTls: false, confirmAfterMs: 9_000});
    await expect(sendThrough({...smtp, to})).resolves.toEqual({});
  }, 120_000);

  it('is sent if the server greets after 9 s', async () => {
    const {smtp} = await mailServer({offersTls: false, greetAfterMs: 9_000});
    await expect(sendThrough({...smtp, to})).resolves.toEqual({});
  }, 120_000);

  it('has the same Message-ID from every controller', async () => {
    const {smtp, mails} = await mailServer({offersTls: false});
    for (const sender of ['server1', 'server2']) await sendThrough({...smtp, to}, {sender});
    expect(mails.map((mail) => /^Message-ID:\s+<(\w+)@/im.exec(mail)?.[1])).toEqual([alert.id, alert.id]);
  });

  it.each([
    ['hpc@site.test', 'hpc@site.test'],
    ['hpc', 'hpcha@server1'],
    [undefined, 'hpcha@server1'],
  ])('with the user %s comes from %s by default', (user, from) => {
    expect(defaultSender(user, 'server1')).toBe(from);
  });

  it('names the refused recipients, and can be repeated for those that were deferred', async () => {
    const {smtp, commands} = await mailServer({offersTls: false, replies});
    expect(await sendThrough({...smtp, to})).toEqual({
      refused: {reason: 'b@site.test: 550 no such user; c@site.test: 451 greylisted', deferred: ['c@site.test']},
    });
    commands.length = 0;
    await sendThrough({...smtp, to}, {}, ['a@site.test']);
    expect(commands.filter((line) => line.startsWith('RCPT'))).toEqual(['RCPT TO:<a@site.test>']);
  });

  it('fails test-alerts if one recipient is refused', async () => {
    const {smtp} = await mailServer({offersTls: false, replies});
    const channels = [to.slice(0, 1), to.slice(0, 2)].map((each) => ({...smtp, to: each}));
    const {config, credential} = deployed(configOf(3, {alerts: {channels}}));
    const lines: string[] = [];
    expect(await testChannels(config, {host: 'server1', credential, report: (line) => lines.push(line)})).toBe(1);
    expect(lines).toEqual([
      'alerts.channels[0] email: ok\n',
      'alerts.channels[1] email: b@site.test: 550 no such user\n',
    ]);
  });
});

describe('a webhook', () => {
  it('receives the documented fields', async () => {
    const {origin, requests} = await httpServer();
    await sendThrough({type: 'webhook', url: origin});
    expect(JSON.parse(requests[0]?.body ?? '')).toEqual({schema: 1, ...alert});
    expect(requests[0]?.headers['idempotency-key']).toBe(alert.id);
  });

  it("fails with the start of the server's explanation, on one line and without the secret", async () => {
    const {origin} = await httpServer(({url}) => [404, `channel_not_found\n\u001b${url} ${'x'.repeat(100_000)}`]);
    const failure = await sendThrough({type: 'slack', url: `${origin}/s/secret-path?t=secret-token`}).catch(String);
    expect(failure).toMatch(/^Error: 127\.0\.0\.1:\d+: HTTP 404 channel_not_found \/s\/•••\?t=••• x{200,300}$/);
  });

  async function passwordSentFor(inUrl: string, {origin, requests}: Awaited<ReturnType<typeof httpServer>>) {
    await sendThrough({type: 'webhook', url: origin.replace('//', `//user:${inUrl}@`)});
    return Buffer.from(requests.at(-1)?.headers.authorization?.slice(6) ?? '', 'base64')
      .toString()
      .slice(5);
  }

  it.each(['100%sure', '50%', '%zz%'])('receives the password %s unchanged', async (password) => {
    expect(await passwordSentFor(password, await httpServer())).toBe(password);
  });

  it('receives any password that is percent-encoded in the URL', async () => {
    const server = await httpServer();
    await fc.assert(
      fc.asyncProperty(fc.string({unit: 'grapheme'}), async (password) => {
        expect(await passwordSentFor(encodeURIComponent(password), server)).toBe(password);
      }),
      {seed: 21, numRuns: 25},
    );
  }, 120_000);
});
