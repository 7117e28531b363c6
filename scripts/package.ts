// Makes the packages in dist/package/: `node scripts/package.ts [parts] [executable] [npm] [deb] [branch]`; without a word the executable.
// With --as-built the parts and the executable are taken as they are.

import {mkdirSync, statSync} from 'node:fs';
import path from 'node:path';
import {buildParts, dist} from './package/build-parts.ts';
import {makeExecutable} from './package/make-executable.ts';

const place = path.join(dist, 'package');
const executable = path.join(place, 'hpcha-tui');
/** The branch from which npm installs without building anything. */
const branch = 'release';

const kinds = ['parts', 'executable', 'npm', 'deb', 'branch'];
const asBuilt = process.argv.includes('--as-built');
const given = process.argv.slice(2).filter((word) => word !== '--as-built');
const unknown = given.filter((word) => !kinds.includes(word));
if (unknown.length > 0) throw new Error(`no such package: ${unknown.join(' ')} (there are ${kinds.join(', ')})`);
const wanted = new Set(given.length === 0 ? ['executable'] : given);

function report(file: string, more = ''): void {
  const mebibytes = (statSync(file).size / 2 ** 20).toFixed(statSync(file).size > 2 ** 24 ? 0 : 1);
  console.log(`${path.relative(path.dirname(dist), file)}: ${mebibytes} MiB${more}`);
}

mkdirSync(place, {recursive: true});
if (!asBuilt) await buildParts();
if (!asBuilt && (wanted.has('executable') || wanted.has('deb'))) {
  const version = makeExecutable(dist, executable);
  report(executable, `, version ${version}`);
}
// Only what is asked for is loaded: the console of a checkout has the executable made while somebody waits.
if (wanted.has('npm') || wanted.has('branch')) {
  const {commitNpmPackage, makeNpmPackage} = await import('./package/npm-package.ts');
  const tarball = makeNpmPackage(place);
  report(tarball);
  if (wanted.has('branch')) console.log(`branch ${branch}: ${commitNpmPackage(tarball, branch)}`);
}
if (wanted.has('deb')) report(await (await import('./package/deb-package.ts')).makeDebPackage(executable, place));
