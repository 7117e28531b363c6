// Which script of the single executable runs a command line.

import {expect, it} from 'vitest';
import {webServices} from '../../src/core/web/services.ts';
import {scriptFor, scripts} from '../../src/launch/scripts.ts';
import {apiServices} from '../../src/web/api-services.ts';
import {pageServices} from '../../src/web/pages/register-pages.ts';

it.each(webServices)('starts $name from a script that contains it', ({name}) => {
  const contents = new Map([
    [scripts.webApi, apiServices],
    [scripts.webPages, pageServices],
  ]);
  expect(contents.get(scriptFor(['serve', name]))).toHaveProperty(name);
});

it.each(['serve', 'serve --help', 'serve job', 'serve auth --migrate', '--lang ko serve jobs', 'help jobs'])(
  'leaves "%s" to the whole program',
  (line) => expect(scriptFor(line.split(' '))).toBe(scripts.program),
);
