// Archives, tasks, text files, the search and the trash, over HTTP with real helper processes and programs.

import {execFileSync} from 'node:child_process';
import {cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync} from 'node:fs';
import {afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished} from 'vitest';
import {makeRegisterFiles} from '../../../src/portal/files/register-files.ts';
import {listTrash} from '../../../src/portal/helpers/user/files/trash.ts';
import {asRoot, type HelpedService, makeHelpedService, uids} from '../support/helped-service.ts';
import {makeStorage} from './support.ts';

const soon = {timeout: 30_000};

describe.runIf(asRoot)('daily work with files', {timeout: 120_000}, () => {
  let at: HelpedService;
  let home: string;
  let origin: string;
  const send = async (method: string, path: string, body?: object, signal?: AbortSignal) =>
    fetch(`${origin}/api/files/${path}`, {
      method,
      headers: {...(await at.headers('alice')), ...(body && {'content-type': 'application/json'})},
      ...(body && {body: JSON.stringify(body)}),
      ...(signal && {signal}),
    });
  const get = (route: string, query: Record<string, string> = {}) =>
    send('GET', `${route}?${new URLSearchParams(query)}`);
  const json = async (response: Promise<Response>) => JSON.parse(await (await response).text());
  const refusal = (code: string) => ({error: {code}});
  /** Resolves to the last line of the response. */
  const task = async (body: object) =>
    JSON.parse((await (await send('POST', 'tasks', body)).text()).trim().split('\n').at(-1) ?? '');
  const shell = (script: string): string =>
    execFileSync('sh', ['-ec', script], {cwd: home, uid: uids.alice, gid: uids.alice, encoding: 'utf8'}).trim();

  beforeAll(async () => {
    at = await makeHelpedService('files', makeRegisterFiles);
    home = at.home('alice');
    origin = await at.service.app.listen({host: '127.0.0.1', port: 0});
    await get('roots');
  }, 120_000);
  beforeEach(() => {
    for (const name of readdirSync(home)) rmSync(`${home}/${name}`, {recursive: true});
    shell(`mkdir -p run/empty run/deep; echo 1 >run/deep/결과.csv; echo 2 >./--help; ln -s /etc/passwd run/link`);
  });
  afterAll(() => at.close());

  it('downloads entries as an archive that has links as links, and empty directories', async () => {
    const response = await get('archive', {path: home, names: 'run/--help'});
    expect(response.headers.get('content-disposition')).toContain('attachment; filename="alice.tar"');
    const input = Buffer.from(await response.arrayBuffer());
    const listed = execFileSync('tar', ['-tv', '--quoting-style=literal'], {input, encoding: 'utf8'});
    for (const line of ['run/empty/', 'run/deep/결과.csv', 'run/link -> /etc/passwd', '--help'])
      expect(listed).toContain(line);
    for (const names of ['..', '.'])
      expect(await json(get('archive', {path: home, names}))).toMatchObject(refusal('path-malformed'));
    expect(await json(get('archive', {path: '/etc', names: 'passwd'}))).toMatchObject(refusal('path-outside'));
  });

  it('names an unreadable entry in advance, and breaks off an archive that would lack it', async () => {
    shell('head -c 1000000 /dev/zero >run/big; chmod 0 run/deep/결과.csv');
    const query = {path: home, names: 'run'};
    expect((await json(get('archive-readable', query))).error.what).toContain(`${home}/run/deep/결과.csv`);
    await expect((await get('archive', query)).arrayBuffer()).rejects.toThrow('terminated');
  });

  it('copies, packs and unpacks as the user, and replaces nothing', async () => {
    expect(await task({task: 'copy', path: `${home}/run`, to: 'copy'})).toEqual({path: `${home}/copy`});
    expect(await task({task: 'pack', path: home, names: ['run'], to: 'run.tar.gz'})).toHaveProperty('path');
    expect(await task({task: 'unpack', path: `${home}/run.tar.gz`, to: 'back'})).toEqual({path: `${home}/back`});
    expect(shell('diff -r --no-dereference run copy; diff -r --no-dereference run back')).toBe('');
    expect(statSync(`${home}/back/deep/결과.csv`).uid).toBe(uids.alice);
    expect(await task({task: 'copy', path: `${home}/run`, to: 'copy'})).toMatchObject(refusal('path-exists'));
    expect(await task({task: 'copy', path: `${home}/run`, to: 'run/deep/'})).toMatchObject(
      refusal('folder-into-itself'),
    );
    expect(readdirSync(home).sort()).toEqual(['--help', 'back', 'copy', 'run', 'run.tar.gz']);
    expect(at.helper.journal()).toContain(`"task":"copy","path":"${home}/run","to":"copy","outcome":"done"`);
  });

  it.each([
    ['a parent directory', 'a.tar', `tar -cPf a.tar --transform 's|.*|../escaped|' ./--help`],
    ['an absolute path', 'a.tar', `tar -cPf a.tar --transform "s|.*|$PWD/escaped|" ./--help`],
    ['a link', 'a.tar', `ln -s "$PWD" out; tar -cf a.tar out; tar -rf a.tar --transform 's|.*|out/escaped|' ./--help`],
    ['a zip', 'a.zip', `python3 -c 'import zipfile; zipfile.ZipFile("a.zip", "w").writestr("../escaped", "x")'`],
  ])('writes nothing outside the target of an archive that tries it with %s', async (_how, name, make) => {
    shell(make);
    const result = await task({task: 'unpack', path: `${home}/${name}`, to: 'target'});
    expect(existsSync(`${home}/target`)).toBe('path' in result);
    expect(readdirSync(home).filter((each) => /escaped|partial/.test(each))).toEqual([]);
  });

  it('reports progress, and leaves nothing behind if the client disconnects', async () => {
    shell('truncate -s 200G huge');
    const leave = new AbortController();
    const response = await send(
      'POST',
      'tasks',
      {task: 'pack', path: home, names: ['huge'], to: 'a.tgz'},
      leave.signal,
    );
    for await (const chunk of response.body ?? [])
      if (/"doneBytes":\d{6,},"totalBytes":214748364800/.test(Buffer.from(chunk).toString())) break;
    leave.abort();
    await expect.poll(() => readdirSync(home).sort(), soon).toEqual(['--help', 'huge', 'run']);
  });

  it('names a full volume, and keeps the old text and no part of a copy', async () => {
    const full = `${home}/full`;
    mkdirSync(full);
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=64k,uid=${uids.alice}`, 'tmpfs', full]);
    onTestFinished(() => void execFileSync('umount', [full]));
    shell('echo old >full/input; head -c 61440 /dev/zero >full/data');
    const {tag} = await json(get('text', {path: `${full}/input`}));
    expect(await json(send('PUT', 'text', {path: `${full}/input`, tag, text: 'new'}))).toMatchObject(
      refusal('storage-full'),
    );
    expect(await task({task: 'copy', path: `${full}/input`, to: 'copy'})).toMatchObject(refusal('storage-full'));
    expect(await task({task: 'pack', path: full, names: ['data'], to: 'a.tgz'})).toMatchObject(refusal('storage-full'));
    expect(await json(send('POST', 'trash', {path: `${full}/input`}))).toMatchObject(refusal('other-file-system'));
    expect([readdirSync(full).sort(), shell('cat full/input')]).toEqual([['data', 'input'], 'old']);
  });

  it('saves a text through a link, keeps its mode, and refuses a file that has changed or is read-only', async () => {
    shell('echo old >job.sh; chmod 750 job.sh; ln -s job.sh latest');
    const path = `${home}/latest`;
    const save = (tag: string, text: string) => json(send('PUT', 'text', {path, tag, text}));
    const opened = await json(get('text', {path}));
    expect(opened).toMatchObject({text: 'old\n', isWhole: true, isUtf8: true});
    const saved = await save(opened.tag, '새 글\r\n');
    expect([readFileSync(`${home}/job.sh`, 'utf8'), statSync(path).mode & 0o777]).toEqual(['새 글\r\n', 0o750]);
    expect(await save(opened.tag, 'stale')).toMatchObject(refusal('file-changed'));
    shell('chmod 550 job.sh');
    expect(await save(saved.tag, 'denied')).toMatchObject(refusal('path-denied'));
    expect(readFileSync(path, 'utf8')).toBe('새 글\r\n');
  });

  it('says when a text is only a part, is not UTF-8 or is no text', async () => {
    shell(`seq 300000 >log; printf '\\260\\241' >cp949; printf 'a\\0' >binary; : >empty`);
    const text = (name: string, part = 'start') => json(get('text', {path: `${home}/${name}`, part}));
    expect(await text('log', 'end')).toMatchObject({
      text: expect.stringMatching(/^\d{6}\n.*300000\n$/s),
      isWhole: false,
    });
    expect(await text('cp949')).toMatchObject({isUtf8: false});
    expect(await text('binary')).toMatchObject({text: null});
    expect(await text('empty', 'end')).toMatchObject({text: '', isWhole: true});
  });

  it.each([
    ['a.html', 'application/octet-stream', 'attachment'],
    ['a.svg', 'image/svg+xml', 'attachment'],
    ['a.PDF', 'application/pdf', 'inline'],
  ])('serves %s for viewing as %s, and never as a page', async (name, type, disposition) => {
    shell(`echo '<script>alert(1)</script>' >${name}`);
    const {headers} = await get('content', {path: `${home}/${name}`, view: 'true'});
    expect(Object.fromEntries(headers)).toMatchObject({
      'content-type': type,
      'content-disposition': expect.stringMatching(`^${disposition};`),
      'content-security-policy': expect.stringMatching(/^(default|script)-src 'none'/),
      'x-content-type-options': 'nosniff',
    });
  });

  it('searches below a directory in either Unicode form, and says if it could not search all of it', async () => {
    shell(`touch run/${'결과'.normalize('NFD')}.TXT; mkdir .hpcha-sessions; touch .hpcha-sessions/결과`);
    const search = (text: string) => json(get('search', {path: home, text}));
    expect(await search('결과')).toMatchObject({entries: {length: 2}, isComplete: true});
    expect((await search('.txt')).entries).toHaveLength(1);
    expect((await search('*')).entries).toEqual([]);
    expect((await json(get('list', {path: home}))).total).toBe(2);
    shell('chmod 0 run/deep');
    expect(await search('.csv')).toEqual({entries: [], isComplete: false});
  });

  it('restores from the trash beside a new file, and into a directory that was deleted', async () => {
    const trash = async (name: string): Promise<string> =>
      (await json(send('POST', 'trash', {path: `${home}/${name}`}))).id;
    const restore = (id: string) => json(send('POST', `trash/${id}/restore`));
    const [file, help] = [await trash('run/deep/결과.csv'), await trash('--help')];
    shell('chmod 500 run/empty run/deep; echo new >./--help');
    await trash('run');
    expect(await json(get('trash'))).toMatchObject({total: 3, items: {0: {path: `${home}/run`, kind: 'folder'}}});
    expect(await restore(file)).toEqual({path: `${home}/run/deep/결과.csv`});
    expect(await restore(help)).toEqual({path: `${home}/--help (2)`});
    expect(await restore(help)).toMatchObject(refusal('path-missing'));
    expect(await json(send('DELETE', 'trash'))).toBeNull();
    expect(readdirSync(`${home}/.hpcha-trash`)).toEqual([]);
  });
});

it('lists a trash of format 1 for a week, and then deletes it', async () => {
  const {place, mount, remove} = makeStorage();
  onTestFinished(remove);
  cpSync(`${import.meta.dirname}/../../compat/trash-1`, `${mount}/.hpcha-trash`, {recursive: true});
  const after = (days: number) => listTrash(place, {offset: 0, limit: 9}, 1_799_400_000_000 + days * 86_400_000);
  expect(await after(7)).toMatchObject({total: 1, items: [{path: '/mnt/glusterfs/home/kim/notes.txt', size: 6}]});
  expect(await after(7.1)).toEqual({total: 0, items: []});
  expect(readdirSync(`${mount}/.hpcha-trash`)).toEqual([]);
});
