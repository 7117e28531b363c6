// The manual's examples against mocks of each service's documented API, body templates, and the command channel.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {parse} from 'yaml';
import * as z from 'zod';
import {fillTemplate, type PlaceholderValues, placeholderNames} from '../../../src/base/core/web/alert-template.ts';
import {publicConfigText} from '../../../src/engine/config/public-config.ts';
import {substitute} from '../../../src/engine/config/substitute.ts';
import {runCommand} from '../../../src/portal/alerts/command.ts';
import {testChannels} from '../../../src/portal/alerts/test-alerts.ts';
import {configOf} from '../../actions/support/cluster.ts';
import {codeBlocks} from '../../docs/support/pages.ts';
import {yamlProblems} from '../../docs/support/yaml-examples.ts';
import {alert, deployed, sendThrough, temporaryDirectory} from './support/deployed.ts';
import {httpServer, type Request} from './support/servers.ts';

const manual = readFileSync(join(import.meta.dirname, '../../../docs/configure/alert-destinations.md'), 'utf8');
const awkward = '"}, "x": "\\ {{key}} $& $(true) 한글\n```\r@channel [link](x)';

/** The example's channel, pointed at a mock that refuses every request that does not fit `api`. */
async function example<Api extends z.ZodType>(heading: string, api: Api, success: readonly [number, string]) {
  const [block] = codeBlocks(manual.slice(manual.indexOf(`## ${heading}\n`)));
  expect(yamlProblems(block?.code ?? '')).toEqual([]);
  const file = z.object({alerts: z.object({channels: z.tuple([z.looseObject({url: z.string()})])})});
  const [channel] = file.parse(substitute(parse(block?.code ?? ''), {}).value).alerts.channels;
  const accepted: z.output<Api>[] = [];
  const {origin} = await httpServer((request: Request) => {
    const parsed = api.safeParse({...request, body: JSON.parse(request.body)});
    if (!parsed.success || request.headers['content-type'] !== 'application/json') return [400, String(parsed.error)];
    accepted.push(parsed.data);
    return success;
  });
  const local = {...channel, url: origin + new URL(channel.url).pathname};
  return {accepted, send: (changes = {}) => sendThrough(local, {text: awkward, ...changes})};
}

describe('the example for', () => {
  it('Teams posts an adaptive card with the text in runs, which have no Markdown', async () => {
    const run = z.object({type: z.literal('TextRun'), text: z.string()});
    const block = z.object({type: z.literal('RichTextBlock'), inlines: z.array(run)});
    const content = z.object({type: z.literal('AdaptiveCard'), version: z.string(), body: z.array(block)});
    const attachment = z.object({contentType: z.literal('application/vnd.microsoft.card.adaptive'), content});
    const body = z.object({type: z.literal('message'), attachments: z.tuple([attachment])});
    const {send, accepted} = await example('Microsoft Teams', z.object({body}), [202, '']);
    await send();
    const blocks = accepted[0]?.body.attachments[0].content.body;
    expect(blocks?.map(({inlines}) => inlines[0]?.text)).toEqual([alert.subject, awkward]);
  });

  it('Mattermost posts a code block that the text cannot leave', async () => {
    const api = z.object({url: z.string().startsWith('/hooks/'), body: z.strictObject({text: z.string()})});
    const {send, accepted} = await example('Mattermost', api, [200, 'ok']);
    await send();
    const lines = `${alert.subject}\n${awkward}`.split(/[\r\n]/);
    expect(accepted[0]?.body.text.split(/[\r\n]/)).toEqual(['**test**', '', ...lines.map((line) => `    ${line}`)]);
  });

  it('Telegram posts plain text within the limit of 4096 characters', async () => {
    const body = z.strictObject({chat_id: z.string(), text: z.string().min(1).max(4096)});
    const api = z.object({url: z.string().regex(/^\/bot\d+:[\w-]+\/sendMessage$/), body});
    const {send, accepted} = await example('Telegram', api, [200, '{"ok":true,"result":{}}']);
    await send();
    await send({subject: 's'.repeat(160), text: 'x'.repeat(10_000)});
    expect(accepted[0]?.body.text).toBe(`${alert.subject}\n${awkward}`);
  });

  const kakaoWork = z.object({
    url: z.literal('/v1/messages.send'),
    headers: z.object({authorization: z.literal('Bearer your-app-key')}),
    body: z.strictObject({conversation_id: z.string(), text: z.string()}),
  });

  it('Kakao Work posts with the app key', async () => {
    const {send, accepted} = await example('Kakao Work', kakaoWork, [200, '{"success":true}']);
    await send();
    expect(accepted[0]?.body.text).toBe(`${alert.subject}\n${awkward}`);
  });

  it('Kakao Work fails on success: false, without repeating the key', async () => {
    const {send} = await example('Kakao Work', kakaoWork, [200, '{"success":false,"error":"bad key your-app-key"}']);
    await expect(send()).rejects.toThrow('HTTP 200 {"success":false,"error":"bad key •••"}');
  });

  it('PagerDuty triggers and resolves one alert', async () => {
    const severity = z.enum(['critical', 'error', 'warning', 'info']);
    const body = z.object({
      routing_key: z.string().length(32),
      event_action: z.enum(['trigger', 'acknowledge', 'resolve']),
      dedup_key: z.string().max(255),
      payload: z.object({summary: z.string().max(1024), source: z.string(), severity}),
    });
    const api = z.object({url: z.literal('/v2/enqueue'), body});
    const {send, accepted} = await example('PagerDuty', api, [202, '{"status":"success"}']);
    for (const state of ['firing', 'resolved']) await send({state});
    expect(accepted.map(({body: event}) => `${event.event_action} ${event.dedup_key}`)).toEqual([
      'trigger test/server3',
      'resolve test/server3',
    ]);
  });
});

describe('headers and a body template', () => {
  it('keep any text as text', () => {
    const piece = fc.oneof(fc.string({unit: 'binary'}), fc.constantFrom('{{key}}', '"', '\\', '$&', '}}'));
    fc.assert(
      fc.property(fc.array(piece), (pieces) => {
        const text = pieces.join('');
        const values = Object.fromEntries(placeholderNames.map((name) => [name, text])) as PlaceholderValues;
        const filled = fillTemplate(JSON.stringify({a: ['<{{ text }}>', 1, null], b: '{{key}}{{id}}'}), values);
        expect(JSON.parse(filled)).toEqual({a: [`<${text}>`, 1, null], b: text + text});
      }),
      {seed: 5},
    );
  });

  it('are left out of the configuration on the controllers', () => {
    const channel = {type: 'webhook', url: 'http://127.0.0.1/', headers: {'X-Key': 'hidden'}, body: {key: 'hidden'}};
    expect(publicConfigText(configOf(3, {alerts: {channels: [channel]}}))).not.toContain('hidden');
  });

  it('of a removed channel are not sent to the channel that took its place', async () => {
    const {origin, requests} = await httpServer();
    const directory = temporaryDirectory();
    const deploy = (format: object) =>
      deployed(configOf(3, {alerts: {channels: [{type: 'webhook', url: origin, ...format}]}}), directory);
    deploy({headers: {'X-Key': 'hidden'}, body: {key: 'hidden'}});
    const {config, credential} = deploy({});
    expect(await testChannels(config, {host: 'server1', credential, report: () => undefined})).toBe(0);
    expect(JSON.stringify(requests)).not.toContain('hidden');
  });

  it.each([
    ['{{action}}', ['trigger', 'resolve']],
    ['{{state}}', ['test']],
  ])('with %s receive %j from test-alerts, so that no test alert stays open', async (event, expected) => {
    const {origin, requests} = await httpServer();
    const channels = [{type: 'webhook', url: origin, body: {event}}];
    const {config, credential} = deployed(configOf(3, {alerts: {channels}}), temporaryDirectory());
    expect(await testChannels(config, {host: 'server1', credential, report: () => undefined})).toBe(0);
    expect(requests.map(({body}) => JSON.parse(body).event)).toEqual(expected);
  });

  it('replace a standard header, whatever its case', async () => {
    const {origin, requests} = await httpServer();
    await sendThrough({type: 'webhook', url: origin, headers: {'Content-Type': 'application/x+json'}});
    expect(requests[0]?.headers['content-type']).toBe('application/x+json');
  });
});

it.each([
  ["type: webhook, url: 'http://127.0.0.1/', body: {a: '{{subjet}}'}", /unknown placeholder \{\{subjet\}\}/],
  ["type: webhook, url: 'http://127.0.0.1/', headers: {'a b': c}", /headers/],
  ['type: webhook, url: "http://127.0.0.1/", headers: {a: "b\\nc"}', /headers/],
  ["type: slack, url: 'http://127.0.0.1/', body: {a: b}", /body can only be used with type: webhook/],
  ["type: email, to: a@b, smtp_host: b, user: u, password: '{{ PASSWORD }}'", /this file is a template/],
  ['type: command', /command is required/],
  ['type: command, command: [send-sms]', /absolute path/],
])('the channel {%s} is a configuration error', (channel, problem) => {
  expect(yamlProblems(`alerts: {channels: [{${channel}}]}`).join('\n')).toMatch(problem);
});

describe('a command', () => {
  const shell = (script: string, ...args: string[]) => ['/bin/sh', '-c', script, 'sh', ...args];

  it('receives the alert on stdin and in variables, and no other variables of the service', async () => {
    const file = join(temporaryDirectory(), 'out');
    const command = shell('{ cat; printf "%s|%s" "$HPCHA_ALERT_TEXT" "$VITEST"; } >"$1"', file);
    await sendThrough({type: 'command', command}, {text: awkward});
    expect(readFileSync(file, 'utf8')).toBe(`${JSON.stringify({schema: 1, ...alert, text: awkward})}\n${awkward}|`);
  });

  it('need not read its input', async () => {
    await expect(runCommand(shell('true'), {...alert, text: '한\0'.repeat(200_000)}, {})).resolves.toBeUndefined();
  });

  it.each([
    [shell('echo no modem >&2; exit 3'), '/bin/sh: exit code 3 no modem'],
    [['/nonexistent/program'], 'ENOENT'],
  ])('%j fails with its reason', async (command, reason) => {
    await expect(sendThrough({type: 'command', command})).rejects.toThrow(reason);
  });

  it('fails if it does not finish in time', async () => {
    await expect(runCommand(shell('sleep 600 & wait'), alert, {commandTimeoutMs: 100})).rejects.toThrow('timed out');
  });
});
