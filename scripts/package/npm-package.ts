// The npm package: what `files` of package.json names, with a package.json that asks for nothing but the runtime.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import * as z from 'zod';
import {projectRoot} from '../build/bundle.ts';

const manifestSchema = z.looseObject({name: z.string(), version: z.string()});

/** Writes NAME-VERSION.tgz into `place` and returns its path. */
export function makeNpmPackage(place: string): string {
  const work = mkdtempSync(path.join(tmpdir(), 'hpcha-npm-'));
  try {
    return withContent(path.join(work, pack(projectRoot, work)), (content) => {
      const file = path.join(content, 'package.json');
      const manifest = manifestSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
      // Nothing is left to build, so there are no scripts; and whatever Node npm itself runs on, the program brings its own.
      const {scripts: _scripts, devDependencies: _dev, engines: _engines, files: _files, ...rest} = manifest;
      writeFileSync(file, `${JSON.stringify(rest, null, 2)}\n`);
      return path.join(place, pack(content, place));
    });
  } finally {
    rmSync(work, {recursive: true, force: true});
  }
}

/**
 * Commits the content of that package to that branch, without touching the work tree: `npm install git+URL#BRANCH` has nothing to build then,
 * which matters where npm runs no scripts. Returns the commit; an unchanged content makes none.
 */
export function commitNpmPackage(tarball: string, branch: string, repository: string = projectRoot): string {
  return withContent(tarball, (content) => {
    const index = path.join(content, '..', 'index');
    const gitFolder = run('git', ['rev-parse', '--absolute-git-dir'], repository);
    const git = (args: readonly string[]): string =>
      run('git', [`--git-dir=${gitFolder}`, `--work-tree=${content}`, ...args], content, {GIT_INDEX_FILE: index});
    const ref = `refs/heads/${branch}`;
    const before = git(['for-each-ref', '--format=%(objectname)', ref]);
    git(['add', '--all', '--force', '.']);
    const tree = git(['write-tree']);
    if (before !== '' && git(['rev-parse', `${before}^{tree}`]) === tree) return before;
    const source = git(['rev-parse', '--short', 'HEAD']);
    const parent = before === '' ? [] : ['-p', before];
    const commit = git(['commit-tree', tree, ...parent, '-m', `Package of ${source}`]);
    git(['update-ref', ref, commit, before]);
    return commit;
  });
}

function withContent<T>(tarball: string, use: (content: string) => T): T {
  const work = mkdtempSync(path.join(tmpdir(), 'hpcha-npm-'));
  try {
    run('tar', ['-xf', tarball, '-C', work], work);
    return use(path.join(work, 'package'));
  } finally {
    rmSync(work, {recursive: true, force: true});
  }
}

/** Name of the file that npm wrote into `place`. Scripts stay off: they would build again what is built. */
function pack(folder: string, place: string): string {
  const printed = run('npm', ['pack', '--silent', '--ignore-scripts', '--pack-destination', place], folder);
  return printed.split('\n').at(-1) ?? '';
}

function run(program: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv = {}): string {
  const {status, stdout, stderr, error} = spawnSync(program, [...args], {
    ...{cwd, encoding: 'utf8', maxBuffer: 2 ** 26},
    env: {...process.env, ...env},
  });
  if (status !== 0) throw new Error(`${program} ${args.join(' ')}: ${error?.message ?? stderr.trim()}`);
  return stdout.trim();
}
