// The first run of `restore --all` brings the revisions back together with the secrets.

import {execFileSync} from 'node:child_process';
import {expect, it} from 'vitest';
import {programText} from '../../../src/assets.ts';
import {scratchHost} from '../../support/scratch-host.ts';

const programs = {
  'a dump': [programText('backup/secrets-from-dump.sh'), 'backup', '.'],
  'a snapshot': [`#!/bin/bash\nset -euo pipefail\nfetched=.\n${programText('backup/restore-parts.sh')}\nsecrets`],
};

it.each(
  Object.entries(programs).flatMap(([name, argv]) => [
    [name, 'with', argv, ['revisions/1-1', 'secrets/munge']] as const,
    [name, 'without', argv, ['secrets/munge']] as const,
  ]),
)('%s %s revisions restores them and the secrets, and no other settings', (_name, _has, [program, ...args], files) => {
  const saved = Object.fromEntries([...files, 'web/web.json'].map((name) => [`/saved/etc/hpcha/${name}`, name]));
  const host = scratchHost({backup: 'cat settings.tar.gz'}, {...saved, '/new/.keep': ''});
  execFileSync('tar', ['-czf', 'settings.tar.gz', '-C', 'saved', 'etc/hpcha'], {cwd: host.root});
  expect(host.run(program.replaceAll('-C / ', '-C new '), ...args)).toMatchObject({status: 0, stderr: ''});
  const restored = execFileSync('find', ['-type', 'f', '-printf', '%P\n'], {cwd: `${host.root}/new/etc/hpcha`});
  expect(restored.toString().trim().split('\n').sort()).toEqual(files);
});
