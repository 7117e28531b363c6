// Files that users can write to the shared volume: a bad one affects only itself, and none can cost unbounded work.

import {execFileSync} from 'node:child_process';
import {chmodSync, chownSync, mkdirSync, readdirSync, rmSync, truncateSync, writeFileSync} from 'node:fs';
import {afterAll, beforeAll, beforeEach, describe, expect, it} from 'vitest';
import {listApps} from '../../../browser/shared/api/apps.ts';
import {parseResponse} from '../../../browser/shared/api/schema.ts';
import {appDirectories} from '../../../src/base/core/web/apps.ts';
import {appsSchema} from '../../../src/engine/config/app-schema.ts';
import {makeRegisterJobs} from '../../../src/portal/jobs/register-jobs.ts';
import {asRoot, type HelpedService, makeHelpedService, uids, type Who} from '../support/helped-service.ts';

const good = {title: 'Good', script: 'true'};
/** The YAML parser reports depth alone as an error. It throws only when a further line closes all the levels. */
const deepYaml = `${'- '.repeat(30_000)}a\nb: c`;
const idOf = (number: number): string => number.toString(16).padStart(16, '0');
const keys = (count: number) => Object.fromEntries(Array.from({length: count}, (_, index) => [`a${index}`, {}]));

describe.runIf(asRoot)('files that users write', () => {
  let site: HelpedService;
  let templates: string;
  const call = async (who: Who, method: 'GET' | 'PUT' | 'POST', path: string, payload?: object) => {
    const request = {method, url: `/api/jobs/${path}`, headers: await site.headers(who)};
    return (await site.service.app.inject({...request, ...(payload && {payload})})).json();
  };
  /** The catalogue as the page reads it. */
  const catalogueOf = async (who: Who) => {
    const catalogue = parseResponse(listApps().schema, await call(who, 'GET', 'apps'), 'apps');
    const broken = (catalogue?.broken ?? []).map(({file, fault}) => ({file, fault: String(fault)}));
    return {ids: catalogue?.apps.map(({id}) => id), broken};
  };
  /** Writes a template that is shared with the group of Alice. */
  const plant = (owner: Who, number: number, content: string | object): string => {
    const file = `${templates}/${idOf(number)}.json`;
    writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
    chownSync(file, uids[owner], uids.alice);
    chmodSync(file, 0o644);
    return file;
  };

  beforeAll(async () => {
    site = await makeHelpedService('jobs', makeRegisterJobs, {
      slurm: {enabled: true, bin: '/nonexistent'},
      apps: {...appsSchema.parse({built_in: ['shell']}), nodes: ''},
    });
    for (const folder of Object.values(appDirectories(site.mount))) mkdirSync(folder);
    templates = appDirectories(site.mount).templates;
    chmodSync(templates, 0o1777);
  }, 120_000);
  beforeEach(() => {
    for (const name of readdirSync(templates)) rmSync(`${templates}/${name}`);
  });
  afterAll(() => site.close());

  it.each([
    ['deep YAML', deepYaml],
    ['deep JSON', `{"title":${'['.repeat(30_000)}${']'.repeat(30_000)}}`],
    ['too many fields', {...good, fields: keys(5000)}],
    ['thousands of unknown keys', {...good, ...keys(5000)}],
    ['too many bytes', JSON.stringify(good).padEnd(70_000)],
    ['a key that the page would read as a translation', {...good, slurm: {qos: 'a', 'qos#ko': 'b'}}],
  ])('skips a template with %s, and names it only to its owner', async (_name, content) => {
    const file = plant('bob', 1, content);
    plant('bob', 2, good);
    expect(await catalogueOf('alice')).toEqual({ids: ['shell', idOf(2)], broken: []});
    expect(await catalogueOf('bob')).toEqual({
      ids: ['shell', idOf(2)],
      broken: [{file, fault: expect.stringMatching(/^.{1,300}$/s)}],
    });
  });

  it('skips a deeply nested app of the site', async () => {
    const file = `${appDirectories(site.mount).apps}/deep.yaml`;
    writeFileSync(file, deepYaml);
    const catalogue = await catalogueOf('alice').finally(() => rmSync(file));
    expect(catalogue).toMatchObject({ids: ['shell'], broken: [{file}]});
  });

  it('limits the templates of one owner, so that those of others stay listed', async () => {
    for (let number = 1; number <= 250; number += 1) plant('bob', number, good);
    plant('oper', 999, good);
    const {ids, broken} = await catalogueOf('alice');
    expect(ids).toHaveLength(1 + 200 + 1);
    expect(ids).toContain(idOf(999));
    expect(broken).toEqual([{file: `${templates}/${idOf(201)}.json (+49)`, fault: expect.stringContaining('200')}]);
  });

  it('stops reading a flooded directory, reports it and still offers the apps of the site', async () => {
    for (let number = 0; number <= 10_000; number += 1) writeFileSync(`${templates}/junk-${number}`, '');
    expect(await catalogueOf('alice')).toEqual({
      ids: ['shell'],
      broken: [{file: expect.stringContaining(templates), fault: expect.stringContaining('10000')}],
    });
  });

  it.each([
    ['a proxy variable', {...good, fields: {https_proxy: {label: 'Project page'}}}, 'fields.https_proxy'],
    ['an npm setting', {...good, fields: {npm_config_registry: {}}}, 'fields.npm_config_registry'],
    ['a direction override in the script', {...good, script: 'echo a # \u202Eb'}, 'script'],
    ['a carriage return that looks like a new line', {...good, script: 'echo a\r# ; date'}, 'script'],
    ['a direction override in a default', {...good, fields: {note: {default: '\u2066a'}}}, 'fields.note'],
  ])('neither saves nor shares a template with %s', async (_name, template, field) => {
    expect(await call('bob', 'PUT', `templates/${idOf(1)}`, {template})).toMatchObject({error: {field}});
    plant('bob', 1, template);
    expect((await catalogueOf('alice')).ids).toEqual(['shell']);
    expect(await call('alice', 'POST', `apps/${idOf(1)}`, {version: ''})).toMatchObject({error: {code: 'app-unknown'}});
    // The owner keeps it, in order to correct it.
    expect((await catalogueOf('bob')).ids).toEqual(['shell', idOf(1)]);
  });

  it('lists a session next to ones whose files are a pipe, a directory or huge', async () => {
    await call('bob', 'GET', 'sessions');
    const root = `${site.home('bob')}/.hpcha-sessions`;
    for (const number of [1, 2, 3, 4]) mkdirSync(`${root}/${idOf(number)}`, {recursive: true, mode: 0o700});
    const sample = `${import.meta.dirname}/session-1/session.json`;
    execFileSync('cp', [sample, `${root}/${idOf(1)}`]);
    execFileSync('mkfifo', [`${root}/${idOf(2)}/session.json`]);
    mkdirSync(`${root}/${idOf(3)}/session.json`);
    writeFileSync(`${root}/${idOf(4)}/session.json`, '');
    truncateSync(`${root}/${idOf(4)}/session.json`, 2 ** 32);
    writeFileSync(`${root}/${idOf(5)}`, '');
    execFileSync('chown', ['-R', String(uids.bob), root]);
    expect(await call('bob', 'GET', 'sessions')).toMatchObject([{id: idOf(1)}]);
  });
});
