// The stage that adopts running Redis servers and sentinels.

import {t} from '../../base/text/phrases.ts';
import {type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {firstInstance, sentinelFile} from '../redis/instances.ts';
import {redisPassword} from '../secret-refs.ts';
import {type Adoption, type AdoptionStep, hostsWith, runUnless} from './adoption.ts';

/**
 * The daemons keep running with their own configuration files, which get symlinks under our names. Phase 3 then changes
 * their settings through the Redis protocol.
 */
export function keepRedisRunning(adoption: Adoption): PlanFragment {
  const steps = hostsWith(adoption, 'redis').flatMap((on): readonly AdoptionStep[] => {
    const {redis: server, sentinel} = adoption.inventories.get(on) ?? {};
    const link = (existingPath: string, ourPath: string): AdoptionStep => ({
      on,
      title: t('keep using {path}', {path: existingPath}),
      operation: runUnless(['ln', '-s', existingPath, ourPath], ['test', '-e', ourPath]),
    });
    if (!server) return [];
    const setMasterAuth: AdoptionStep = {
      on,
      title: t('set masterauth in Redis'),
      operation: {
        kind: 'redis',
        port: firstInstance.port,
        look: {command: ['CONFIG', 'GET', 'masterauth'], matches: 'masterauth\\s+\\S'},
        commands: [
          ['CONFIG', 'SET', 'masterauth', redisPassword(adoption.config)],
          ['CONFIG', 'REWRITE'],
        ],
      },
    };
    return [
      link(server.path, firstInstance.file),
      ...(sentinel ? [link(sentinel.path, sentinelFile)] : []),
      setMasterAuth,
    ];
  });
  return stageFragment('adopt-redis', t('Redis: keep the existing data and roles'), steps);
}
