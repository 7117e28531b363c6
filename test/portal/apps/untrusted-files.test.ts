// Files that users can write to the shared volume: a bad one affects only itself, and none can cost unbounded work.

import {execFileSync, spawnSync} from 'node:child_process';
import {
  chmodSync,
  chownSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import {dirname} from 'node:path';
import {afterAll, beforeAll, beforeEach, describe, expect, it} from 'vitest';
import {listApps} from '../../../browser/shared/api/apps.ts';
import {parseResponse} from '../../../browser/shared/api/schema.ts';
import {programText} from '../../../src/assets.ts';
import {appDirectories} from '../../../src/base/core/web/apps.ts';
import {appsSchema} from '../../../src/engine/config/app-schema.ts';
import {makeRegisterJobs} from '../../../src/portal/jobs/register-jobs.ts';
import {asRoot, type HelpedService, makeHelpedService, uids, type Who} from '../support/helped-service.ts';

const good = {title: 'Good', script: 'true'};
/** The YAML parser reports depth alone as an error. It throws only when a further line closes all the levels. */
const deepYaml = `${'- '.repeat(30_000)}a\nb: c`;
const idOf = (number: number): string => number.toString(16).padStart(16, '0');
const foreignId = (owner: Who, number: number): string => `${uids[owner]}-${idOf(number)}`;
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
    const folder = `${templates}/${uids[owner]}`;
    mkdirSync(folder, {recursive: true, mode: 0o755});
    chownSync(folder, uids[owner], uids[owner]);
    const file = `${folder}/${idOf(number)}.json`;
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
  }, 120_000);
  beforeEach(() => {
    for (const uid of readdirSync(templates))
      for (const name of readdirSync(`${templates}/${uid}`)) rmSync(`${templates}/${uid}/${name}`);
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
    expect(await catalogueOf('alice')).toEqual({ids: ['shell', foreignId('bob', 2)], broken: []});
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
    expect(ids).toContain(foreignId('oper', 999));
    expect(broken).toEqual([
      {file: `${templates}/${uids.bob}/${idOf(201)}.json (+49)`, fault: expect.stringContaining('200')},
    ]);
  });

  it("lists every other user's templates although one user floods the directory or copies an ID", async () => {
    plant('oper', 1, good);
    const flooded = dirname(plant('bob', 1, good));
    for (let number = 0; number <= 10_000; number += 1) writeFileSync(`${flooded}/junk-${number}`, '');
    expect(await call('alice', 'PUT', `templates/${idOf(1)}`, {template: good})).toBeNull();
    const {ids, broken} = await catalogueOf('alice');
    expect(ids).toEqual(expect.arrayContaining([idOf(1), foreignId('oper', 1)]));
    expect(broken).toEqual([]);
    expect((await catalogueOf('bob')).broken).toMatchObject([{file: `${flooded}/*`}]);
  });

  it('keeps the templates that an earlier version stored in the common directory, and closes that directory', async () => {
    const file = `${templates}/${idOf(7)}.json`;
    renameSync(plant('bob', 7, good), file);
    chmodSync(templates, 0o1777);
    const run = (mode: string) =>
      spawnSync('sh', ['-c', programText('apps/template-directories.sh'), 'sh', mode, templates]).status;
    expect([run('check'), run('apply'), run('check')]).toEqual([1, 0, 0]);
    expect(statSync(templates).mode & 0o7777).toBe(0o755);
    expect((await catalogueOf('alice')).ids).toEqual(['shell', foreignId('bob', 7)]);
    expect(await call('bob', 'DELETE', `templates/${idOf(7)}`)).toBeNull();
    expect((await catalogueOf('bob')).ids).toEqual(['shell']);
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
    expect(await call('alice', 'POST', `apps/${foreignId('bob', 1)}`, {version: ''})).toMatchObject({
      error: {code: 'app-unknown'},
    });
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
