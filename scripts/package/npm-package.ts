// Builds the npm package: the `files` of package.json, with a manifest whose only dependency is the Node runtime.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import * as z from 'zod';
import {projectRoot} from '../build/bundle.ts';

const manifestSchema = z.looseObject({name: z.string(), version: z.string()});

/** Writes NAME-VERSION.tgz into the given directory and returns its path. */
export function makeNpmPackage(outputDirectory: string): string {
  const work = mkdtempSync(path.join(tmpdir(), 'hpcha-npm-'));
  try {
    return withContent(path.join(work, pack(projectRoot, work)), (content) => {
      const file = path.join(content, 'package.json');
      const manifest = manifestSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
      // The package is already built, so it needs no scripts. It brings its own Node, so it needs no `engines`.
      const {scripts: _scripts, devDependencies: _dev, engines: _engines, files: _files, ...rest} = manifest;
      writeFileSync(file, `${JSON.stringify(rest, null, 2)}\n`);
      return path.join(outputDirectory, pack(content, outputDirectory));
    });
  } finally {
    rmSync(work, {recursive: true, force: true});
  }
}

/**
 * Commits the contents of the package to a branch without touching the working tree. `npm install git+URL#BRANCH` then
 * works even if npm runs no scripts. Returns the commit; no commit is made if the contents are unchanged.
 */
export function commitNpmPackage(tarball: string, branch: string, repository: string = projectRoot): string {
  return withContent(tarball, (content) => {
    const index = path.join(content, '..', 'index');
    const gitDirectory = run('git', ['rev-parse', '--absolute-git-dir'], repository);
    const git = (args: readonly string[]): string =>
      run('git', [`--git-dir=${gitDirectory}`, `--work-tree=${content}`, ...args], content, {GIT_INDEX_FILE: index});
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

/** Returns the name of the tarball. Scripts are disabled, because they would build everything again. */
function pack(directory: string, outputDirectory: string): string {
  const printed = run(
    'npm',
    ['pack', '--silent', '--ignore-scripts', '--pack-destination', outputDirectory],
    directory,
  );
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
