// Sites move a service's directory to another disk and leave a symbolic link. Its data must not be overlooked.

import {expect, it} from 'vitest';
import {surveyBrickCommand, surveyRedisFilesCommand} from '../../../src/probes/survey/commands.ts';
import {classifyBrickPath} from '../../../src/probes/survey/parse.ts';
import {configOf} from '../../actions/support/cluster.ts';
import {fileHost} from '../../support/file-host.ts';

const {signal} = new AbortController();

it('finds the data of Redis behind a link', async () => {
  const host = fileHost({'/var/lib/redis': '-> /srv/redis', '/srv/redis/dump.rdb': 'keys'});
  expect((await host.read(surveyRedisFilesCommand(), signal)).stdout).toBe('/var/lib/redis/dump.rdb\n');
});

it('does not take a linked brick directory with files for an empty one', async () => {
  const config = configOf();
  const path = config.storage.gluster.brick_path;
  const listing = await fileHost({[path]: '-> /srv/files', '/srv/files/thesis.tex': ''}).read(
    surveyBrickCommand(config),
    signal,
  );
  expect(classifyBrickPath(listing, null, path, 'server1')).toBe('used');
});
