// The step that sets the time zone, if the configuration specifies one.

import {programText} from '../../assets.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {step} from '../step.ts';

const setZone = programText('host/set-zone.sh');

export function timezoneSteps(stage: string, on: HostName, {cluster}: ClusterConfig): readonly Step[] {
  if (cluster.timezone === undefined) return [];
  return [
    step({
      stage,
      on,
      title: t('set the time zone'),
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', setZone, 'hpcha-timezone', cluster.timezone],
        // Compares the files, not the names, because some zones have several names.
        unless: {
          argv: ['test', '/etc/localtime', '-ef', `/usr/share/zoneinfo/${cluster.timezone}`],
          expect: {kind: 'exit', codes: [0]},
        },
      },
    }),
  ];
}
