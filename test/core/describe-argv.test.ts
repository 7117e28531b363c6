// A dry run names the shell programs that it would run, instead of printing them.

import {expect, it} from 'vitest';
import {describeArgv, script} from '../../src/base/core/argv.ts';

const program = script('hpcha-delete', 'set -eu\nrm "$1"', 'a b');

it.each([
  [program, "hpcha-delete 'a b'"],
  [script('hpcha-once', 'shift\n"$@"', 'mark', ...program), "hpcha-once mark hpcha-delete 'a b'"],
  [script('hpcha-short', 'rm "$1"', 'a'), `sh -c 'rm "$1"' hpcha-short a`],
  [['sh', '-c', 'one\ntwo'], "sh -c 'one\ntwo'"],
])('%j is shown as %s', (argv, shown) => {
  expect(describeArgv(argv)).toBe(shown);
});
