// Builds the packages in dist/package/: `node scripts/package.ts [parts] [executable] [npm] [deb] [branch]`. The
// default is `executable`. With --as-built, the existing parts and executable are reused.

import {mkdirSync, statSync} from 'node:fs';
import path from 'node:path';
import {hookArchitectures, hookLibraries} from './build/hook-libraries.ts';
import {buildParts, dist} from './package/build-parts.ts';
import {makeExecutable} from './package/make-executable.ts';

const outputDirectory = path.join(dist, 'package');
const executable = path.join(outputDirectory, 'hpcha-tui');
/** The branch from which npm can install without building anything. */
const branch = 'release';

const kinds = ['parts', 'executable', 'npm', 'deb', 'branch'];
const asBuilt = process.argv.includes('--as-built');
const requested = process.argv.slice(2).filter((word) => word !== '--as-built');
const unknown = requested.filter((word) => !kinds.includes(word));
if (unknown.length > 0) throw new Error(`no such package: ${unknown.join(' ')} (there are ${kinds.join(', ')})`);
const wanted = new Set(requested.length === 0 ? ['executable'] : requested);

function report(file: string, more = ''): void {
  const mebibytes = (statSync(file).size / 2 ** 20).toFixed(statSync(file).size > 2 ** 24 ? 0 : 1);
  console.log(`${path.relative(path.dirname(dist), file)}: ${mebibytes} MiB${more}`);
}

// A release is installed on machines of either architecture.
if (wanted.has('branch')) hookLibraries(hookArchitectures);
mkdirSync(outputDirectory, {recursive: true});
if (!asBuilt) await buildParts();
if (!asBuilt && (wanted.has('executable') || wanted.has('deb'))) {
  const version = makeExecutable(dist, executable);
  report(executable, `, version ${version}`);
}
// These modules are loaded on demand, because an operator waits while a console in a checkout builds the executable.
if (wanted.has('npm') || wanted.has('branch')) {
  const {commitNpmPackage, makeNpmPackage} = await import('./package/npm-package.ts');
  const tarball = makeNpmPackage(outputDirectory);
  report(tarball);
  if (wanted.has('branch')) console.log(`branch ${branch}: ${commitNpmPackage(tarball, branch)}`);
}
if (wanted.has('deb'))
  report(await (await import('./package/deb-package.ts')).makeDebPackage(executable, outputDirectory));
