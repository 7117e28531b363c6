// Moves the data of some Galera servers aside, and lets them rejoin the kept servers by SST.

import type {Check} from '../../base/core/check.ts';
import type {Plan} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {isPrimary, type SeenNode} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {type HostStep, inSequence, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {check, checkOn} from '../step.ts';
import {joinStep} from './bootstrap-steps.ts';
import {moveDataAsideStep} from './data-directory-steps.ts';
import {mariadbUnit} from './server.ts';
import {serverStopTimeoutMs} from './timeouts.ts';

type Sides = {
  readonly kept: readonly SeenNode[];
  readonly discarded: readonly {readonly host: HostName; readonly uuid: string | undefined}[];
  /** The discarded servers then leave one at a time, so that the kept ones stay Primary. */
  readonly isOneComponent: boolean;
};

/** All discarded servers stop before the first one rejoins, so none of them can be a donor. */
export function discardSidesPlan(config: ClusterConfig, {kept, discarded, isOneComponent}: Sides): Plan {
  const primary = kept.filter(({facts}) => isPrimary(facts)).map(({host}) => host);
  const [donor] = primary;
  const others = discarded.map(({host}) => host);
  const keptAreSynced = isOneComponent ? primary.map((host) => checkOn(host, 'galera-synced')) : [];
  const stops = others.map((host) => stopStep(host, keptAreSynced));
  const moves = discarded.map(({host, uuid}) => moveDataAsideStep(unassignedStage, host, uuid));
  const joins = donor === undefined ? [] : others.flatMap((host) => joinStep(host, donor));
  return {
    action: 'resolve-split-brain',
    title: t('keep the data of {hosts} and replace the data of {others}', {
      hosts: kept.map(({host}) => host).join(', '),
      others: others.join(', '),
    }),
    danger: 'destructive',
    target: config.cluster.name,
    ...inSequence(
      stageFragment('split-stop', t('stop MariaDB on the discarded sides'), stops, {
        mode: isOneComponent ? 'rolling' : 'parallel',
      }),
      stageFragment('split-aside', t('move their data to /var/lib/hpcha-aside'), moves),
      stageFragment('split-join', t('rejoin them one at a time by SST'), joins, {mode: 'rolling'}),
    ),
    mayLose: t(
      'Writes that exist only on {hosts} are removed from the cluster. The old data is kept there in /var/lib/hpcha-aside.',
      {hosts: others.join(', ')},
    ),
    notes:
      donor === undefined
        ? [{code: 'GaleraThenBootstrap', level: 'warning', where: 'cluster', service: 'mariadb', params: {}}]
        : [],
    decidedBy: {losers: others.join(' '), primary: primary.join(' ')},
  };
}

function stopStep(on: HostName, keptAreSynced: readonly Check[]): HostStep {
  return {
    on,
    title: t('stop and mask mariadb'),
    operation: {kind: 'unit', unit: mariadbUnit, state: 'stopped', masked: 'runtime'},
    before: keptAreSynced,
    after: [check('galera-at-rest'), ...keptAreSynced],
    timeoutMs: serverStopTimeoutMs,
  };
}
