// The stage that adopts running Redis servers and sentinels.

import {t} from '../../text/phrases.ts';
import {type Part, part} from '../compose.ts';
import {firstInstance, sentinelFile} from '../redis/deploy-files.ts';
import {redisPassword} from '../secret-refs.ts';
import {hostsWith, type Takeover, unlessWell, type Work} from './takeover.ts';

/** The daemons run on with their own files, which also get our names; settings then change by protocol. */
export function keepRedisRunning(takeover: Takeover): Part {
  const work = hostsWith(takeover, 'redis').flatMap((on): readonly Work[] => {
    const {redis: server, sentinel} = takeover.inventories.get(on) ?? {};
    const link = (theirs: string, ours: string): Work => ({
      on,
      title: t('keep using {path}', {path: theirs}),
      operation: unlessWell(['ln', '-s', theirs, ours], ['test', '-e', ours]),
    });
    if (!server) return [];
    const login: Work = {
      on,
      title: t('set masterauth in Redis'),
      operation: {
        kind: 'redis',
        port: firstInstance.port,
        look: {command: ['CONFIG', 'GET', 'masterauth'], matches: 'masterauth\\s+\\S'},
        commands: [
          ['CONFIG', 'SET', 'masterauth', redisPassword(takeover.config)],
          ['CONFIG', 'REWRITE'],
        ],
      },
    };
    return [link(server.path, firstInstance.file), ...(sentinel ? [link(sentinel.path, sentinelFile)] : []), login];
  });
  return part('adopt-redis', t('Redis: keep the existing data and roles'), work);
}
