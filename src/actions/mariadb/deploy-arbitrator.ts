// Installs the Galera arbitrator (garbd), which votes but holds no data. It runs on a controller without a database
// when the number of database nodes is even.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {galeraName} from '../../engine/cluster/galera-name.ts';
import {arbitratorOf, galeraSize} from '../../engine/cluster/mariadb.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {exitsZero} from '../command-operations.ts';
import {packageStep} from '../package-step.ts';
import {distributionOn} from '../platform.ts';
import {render} from '../render.ts';
import {check, checkOn, step} from '../step.ts';
import {evsOptions} from './evs-options.ts';
import {arbitratorGroup, certificateSteps, tlsOptions, type WantedTlsMode} from './tls.ts';

export const arbitratorMark = 'garb';
const marks = [arbitratorMark];

export function arbitratorSteps(
  stage: string,
  primaryHost: HostName,
  tls: WantedTlsMode,
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const controller = arbitratorOf(config);
  const distribution = controller === undefined ? undefined : distributionOn(snapshot, controller.hostname);
  if (controller === undefined || distribution === undefined) return [];
  const on = controller.hostname;
  const unit = distribution.units.arbitrator;
  const nodes = controllersWith(config, 'mariadb').map((each) => `${replicationAddress(each)}:4567`);
  const content = render('mariadb/garb', {
    nodes: nodes.join(' '),
    cluster: galeraName(config),
    options: ['gmcast.listen_addr=tcp://0.0.0.0:4567', ...evsOptions, ...tlsOptions(tls)].join('; '),
  });
  const hasJoined = [check('unit-active', {unit}), checkOn(primaryHost, 'galera-size', {size: galeraSize(config)})];
  return [
    packageStep(stage, on, distribution.packages.arbitrator),
    step({
      stage,
      on,
      title: t("create the group that can read the arbitrator's key"),
      operation: {
        kind: 'exec',
        argv: ['groupadd', '--system', arbitratorGroup],
        unless: exitsZero(['getent', 'group', arbitratorGroup]),
      },
    }),
    ...certificateSteps(stage, controller, marks),
    step({
      stage,
      on,
      title: t('write the arbitrator settings'),
      operation: {
        kind: 'file',
        path: '/etc/default/garb',
        content,
        mode: '0644',
        owner: 'root',
        group: 'root',
        marks,
      },
    }),
    step({
      stage,
      on,
      title: t("make the arbitrator's identity persistent"),
      operation: {
        kind: 'file',
        path: `/etc/systemd/system/${unit}.d/hpcha.conf`,
        content: render('mariadb/garb-unit.conf', {group: arbitratorGroup}),
        ...{mode: '0644', owner: 'root', group: 'root', marks},
      },
    }),
    // The restart comes first, because a garbd with its old settings may be unable to join.
    step({
      stage,
      on,
      title: t('restart the arbitrator if its settings changed'),
      operation: {kind: 'restart', unit, mark: arbitratorMark, how: 'restart'},
      before: [checkOn(primaryHost, 'galera-synced')],
    }),
    step({
      stage,
      on,
      title: t('start the arbitrator'),
      operation: {kind: 'unit', unit, state: 'started', enabled: true},
      before: [checkOn(primaryHost, 'galera-synced')],
      after: hasJoined,
    }),
  ];
}
