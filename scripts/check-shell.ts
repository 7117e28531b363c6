// Runs ShellCheck on the shell programs, and on the scripts that `setup` renders from templates.

import {spawnSync} from 'node:child_process';
import {globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {maskContent} from '../src/base/core/secret.ts';
import {filesOf} from '../test/actions/support/parts.ts';
import {samplePlans} from '../test/actions/support/sample-plans.ts';
import {debianProgram} from '../test/browser/chromium/open-browser.ts';

/** `mkdir -p -m` is meant to restrict only the last directory. dash supports `test -ef` and `test -nt`. */
const accepted = 'SC2174,SC3013';
/** Some programs are parts of a larger script, which sets or uses their variables. */
const acceptedInParts = `${accepted},SC2034,SC2154`;
/** Rendered values can be a list of one item, or look like a command, as the cluster name `test` does. */
const acceptedInRendered = `${accepted},SC2043,SC2209`;

const shellcheck = debianProgram('/usr/bin/shellcheck', ['shellcheck']);
if (shellcheck === undefined) throw new Error('ShellCheck is missing: apt-get install shellcheck');
const directory = mkdtempSync(join(tmpdir(), 'hpcha-shell-'));

function passes(scripts: ReadonlyMap<string, string>, excluded: string): boolean {
  for (const [path, text] of scripts) {
    mkdirSync(dirname(join(directory, path)), {recursive: true});
    writeFileSync(join(directory, path), text);
  }
  const options = ['--severity=warning', '--format=gcc', `--exclude=${excluded}`];
  return spawnSync(shellcheck ?? '', [...options, ...scripts.keys()], {cwd: directory, stdio: 'inherit'}).status === 0;
}

/** A program without a shebang runs under sh. `@name@` stands for a constant (`withConstants`). */
function programs(): ReadonlyMap<string, string> {
  return new Map(
    globSync(['programs/*/*.sh', 'scripts/*.sh']).map((path) => {
      const text = readFileSync(path, 'utf8')
        .replaceAll(/(?<=> )@\w+@/g, '/file')
        .replaceAll(/@\w+@/g, '10');
      return [path, /^#!|shellcheck shell=/m.test(text) ? text : text.replace(/.*/, '#!/bin/sh')];
    }),
  );
}

async function renderedScripts(): Promise<ReadonlyMap<string, string>> {
  const plans = await Promise.all(Object.values(samplePlans).map((plan) => plan()));
  const files = plans.flatMap(({steps}) => steps.flatMap(filesOf));
  const texts = files.map(({path, content}) => [`rendered${path}`, maskContent(content)] as const);
  return new Map(texts.filter(([, text]) => /^#!\S*\/(env )?(ba)?sh\b/.test(text)));
}

const results = [passes(programs(), acceptedInParts), passes(await renderedScripts(), acceptedInRendered)];
rmSync(directory, {recursive: true});
process.exitCode = results.every(Boolean) ? 0 : 1;
