// Where `config pull` writes the files that the configuration refers to.

import {readFileSync, symlinkSync} from 'node:fs';
import {join} from 'node:path';
import {expect, it} from 'vitest';
import {pullAttachments} from '../../../src/terminal/cli/config/pull-attachments.ts';
import {scratchHost} from '../../support/scratch-host.ts';

function pull(directory: string, path: string) {
  const theirs = [{key: 'web.nginx_include', digest: 'd', content: btoa('text')}];
  return pullAttachments({slurm: {}, web: {nginx_include: path}}, directory, {base: [], theirs});
}

it('creates the directories that are missing', async () => {
  const {root} = scratchHost({});
  await pull(root, join(root, 'new/site.conf'));
  expect(readFileSync(join(root, 'new/site.conf'), 'utf8')).toBe('text');
});

it('fails if it cannot tell where a path leads', async () => {
  const {root} = scratchHost({});
  symlinkSync('loop', join(root, 'loop'));
  await expect(pull(root, join(root, 'loop'))).rejects.toMatchObject({code: 'ELOOP'});
});
