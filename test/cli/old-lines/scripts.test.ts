// The wrappers in compat/ call hpcha-tui under their legacy names, wherever they are installed.

import {execFile} from 'node:child_process';
import {chmod, cp, mkdir, mkdtemp, readdir, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {basename, join, relative, resolve} from 'node:path';
import {promisify} from 'node:util';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {oldScripts} from '../../../src/terminal/cli/old-lines/aliases.ts';

const run = promisify(execFile);
const compat = resolve(import.meta.dirname, '../../../compat');
const scripts = [
  'setup_cluster_full_multihead.sh',
  'cluster/start_multihead.sh',
  'cluster/stop_multihead.sh',
  'cluster/status_multihead.sh',
  'cluster/test_cluster.sh',
  'cluster/utils/web_health_check.sh',
];

let folder = '';
/** A stand-in for the program, which prints one argument per line. */
const standIn = '#!/bin/sh\nprintf "%s\\n" "$@"\nexit 7\n';

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'old scripts '));
  await cp(compat, join(folder, 'site'), {recursive: true});
  for (const place of ['path', 'elsewhere']) await mkdir(join(folder, place));
  await writeFile(join(folder, 'path/hpcha-tui'), standIn);
  await chmod(join(folder, 'path/hpcha-tui'), 0o755);
});
afterAll(() => rm(folder, {recursive: true}));

async function call(script: string, args: readonly string[], path = join(folder, 'path')): Promise<string> {
  const env = {PATH: `${path}:/usr/bin:/bin`};
  const done = run(join(folder, 'site', script), [...args], {cwd: join(folder, 'elsewhere'), env});
  return done.then(
    () => 'ended with 0',
    ({code, stdout, stderr}: {code: number; stdout: string; stderr: string}) => `${code}: ${stdout}${stderr}`,
  );
}

it('are the ones that people call, and known to the program', async () => {
  const found = await readdir(compat, {recursive: true, withFileTypes: true});
  const files = found.filter((each) => each.isFile()).map((each) => relative(compat, join(each.parentPath, each.name)));
  expect(files.sort()).toEqual([...scripts, 'run-as'].sort());
  const known = oldScripts.flatMap(({names}) => names);
  expect(known).toEqual(expect.arrayContaining(scripts.map((script) => basename(script))));
});

it.each(scripts)('%s passes its arguments on unchanged, and returns the exit code', async (script) => {
  expect(await call(script, ['--reason', 'two  words', ''])).toBe(`7: ${basename(script)}\n--reason\ntwo  words\n\n`);
});

it('use the file next to them, unless another is given or is in the working directory', async () => {
  const file = join(folder, 'site/my_multihead_cluster.yaml');
  await writeFile(file, '');
  try {
    const script = 'cluster/status_multihead.sh';
    expect(await call(script, [])).toBe(`7: status_multihead.sh\n--config\n${file}\n`);
    expect(await call(script, ['--config=b.yaml'])).toBe('7: status_multihead.sh\n--config=b.yaml\n');
    expect(await call(script, ['b.yaml'])).toBe('7: status_multihead.sh\nb.yaml\n');
    await writeFile(join(folder, 'elsewhere/my_multihead_cluster.yaml'), '');
    expect(await call(script, [])).toBe('7: status_multihead.sh\n');
  } finally {
    await rm(file);
  }
});

it('report an error if hpcha-tui cannot be found', async () => {
  expect(await call('cluster/stop_multihead.sh', [], join(folder, 'elsewhere'))).toMatch(
    /^127: error: hpcha-tui was not found/,
  );
});
