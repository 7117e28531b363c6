// The trials that run before the first change of `setup`. The nginx trial runs Debian's nginx.

import {existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {execa} from 'execa';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {allPhases, planSetup} from '../../src/actions/setup.ts';
import {nginxProgram} from '../browser/chromium/site/nginx.ts';
import {bareSnapshot, configOf, planOf} from './support/cluster.ts';
import {lifecyclePlans} from './support/sample-plans.ts';

let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'hpcha-preflight-'));
});
afterEach(() => rmSync(root, {recursive: true}));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), {recursive: true});
  writeFileSync(join(root, path), text, {mode: 0o755});
}

/** Runs a trial of the plan's first stage, with the host's directories moved below `root`. */
function runTrial(title: string, {include = '', on = 'server1', more = {}} = {}) {
  const plain = configOf(3, more);
  const config = {...plain, web: {...plain.web, nginx_include: '/site.conf'}};
  const snapshot = {...bareSnapshot(config), siteFiles: {'/site.conf': {text: `${include}\n`}}};
  const {stages, steps} = planOf(planSetup({snapshot, config, input: allPhases, overrides: []}));
  const trial = steps.find(
    (step) => step.stage === stages[0].id && step.on === on && String(step.title).includes(title),
  );
  const moved = (text: string) => text.replaceAll(/\/(etc\/(nginx|hpcha|keepalived)|mnt)\//g, `${root}$&`);
  const {argv, stdin = ''} = trial.operation.act;
  const env = {PATH: `${root}/bin:${process.env['PATH']}:/usr/sbin`};
  // Unprivileged ports on loopback, because `nginx -t` binds them.
  const input = moved(stdin).replaceAll(/listen (80|443) /g, 'listen 127.0.0.1:48$1 ');
  return execa(argv[0], argv.slice(1).map(moved), {input, env, reject: false});
}

describe.each(['server1', 'node001'])('the mount point of %s', (on) => {
  it('is accepted if it is missing or empty', async () => {
    expect((await runTrial('hide no files', {on})).exitCode).toBe(0);
    mkdirSync(join(root, 'mnt/glusterfs'), {recursive: true});
    expect((await runTrial('hide no files', {on})).exitCode).toBe(0);
  });

  it('is refused if it contains a file', async () => {
    write('mnt/glusterfs/.thesis', '');
    expect(await runTrial('hide no files', {on})).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('.thesis'),
    });
  });
});

describe('the site of nginx', () => {
  beforeEach(() => {
    mkdirSync(join(root, 'bin'));
    symlinkSync(nginxProgram(), join(root, 'bin/nginx'));
    const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${root};`);
    const http = `${temporary.join(' ')} access_log off; include ${root}/etc/nginx/*-enabled/*; include ${root}/etc/nginx/conf.d/*;`;
    write('etc/nginx/nginx.conf', `pid ${root}/pid; error_log ${root}/log; events {} http {${http}}`);
    write('etc/nginx/sites-enabled/default', 'server {listen 127.0.0.1:4880 default_server;}');
  });

  it('is accepted before its certificate exists and the default site is disabled', async () => {
    expect(await runTrial('nginx', {include: 'location /wiki {return 204;}'})).toMatchObject({exitCode: 0, stdout: ''});
    expect(existsSync(join(root, 'etc/nginx/conf.d'))).toBe(false);
  });

  it("is refused with the line of the mistake in the site's file", async () => {
    const {exitCode, stderr} = await runTrial('nginx', {include: '\nproxy_pas x;'});
    expect(stderr).toContain(`unknown directive "proxy_pas" in ${root}/etc/nginx/hpcha-include.conf:2`);
    expect(exitCode).toBe(1);
  });

  it('may name a missing file only if the run copies files', async () => {
    const include = 'include /nonexistent/more.conf;';
    expect((await runTrial('nginx', {include})).exitCode).toBe(1);
    const more = {files: [{source: '/tmp', to: '/nonexistent'}]};
    expect((await runTrial('nginx', {include, more})).exitCode).toBe(0);
  });
});

it('keepalived tests its new file without the scripts that are still to be written', async () => {
  write('bin/keepalived', `#!/bin/sh\ncp "$3" ${root}/tested; exit 5`);
  expect((await runTrial('keepalived')).exitCode).toBe(5);
  expect(readFileSync(join(root, 'tested'), 'utf8')).toMatch(
    /^(?!.*\/vrrp-check).*script "\/bin\/true .*vrrp_instance/s,
  );
});

it('node remove checks before it drains, and does not count the jobs that it will wait for', async () => {
  const {stages, steps} = await lifecyclePlans['node remove, a compute node']();
  const lastArguments = steps.flatMap(({stage, title, operation}) =>
    String(title).includes('kills no job') ? [[stage, operation.act.argv.at(-1)]] : [],
  );
  expect(stages[0].id).toBe('preflight');
  expect(Object.fromEntries(lastArguments)).toEqual({
    preflight: expect.stringMatching(/^node/),
    'slurm-try': '/etc/slurm/slurm.conf',
  });
});
