// Steps that configure chrony on every host. The controllers stay in sync with each other even if no external server
// responds.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {allHosts} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {startOrRestartSteps} from '../unit-steps.ts';

type TimeOptions = {
  readonly controller: boolean;
  /** A container does not own its clock, so chronyd only monitors it (`-x`). */
  readonly container: boolean;
  readonly unit: string;
};

const mark = 'chrony';

/**
 * The slurmctld heartbeat and munge credentials need synchronized clocks (docs/development/services.md#hosts), so the
 * controllers serve time to each other and to the compute nodes. External servers are preferred because of their lower
 * stratum.
 */
export function timeSteps(stage: string, on: HostName, config: ClusterConfig, options: TimeOptions): readonly Step[] {
  const {controller, container, unit} = options;
  const controllers = config.nodes.controllers
    .filter(({hostname}) => hostname !== on)
    .map(({ip_address}) => ip_address);
  const clients = controller ? allHosts(config).map(({ip_address}) => ip_address) : [];
  const sources = render('prepare/chrony.sources', {servers: config.network.ntp_servers, controllers});
  const owned = {mode: '0644', owner: 'root', group: 'root', marks: [mark]};
  return [
    step({
      stage,
      on,
      title: t('configure the NTP servers'),
      operation: {kind: 'file', path: '/etc/chrony/sources.d/hpcha.sources', content: sources, ...owned},
    }),
    ...(controller
      ? [
          step({
            stage,
            on,
            title: t('allow the cluster to use this host for NTP'),
            operation: {
              kind: 'file',
              path: '/etc/chrony/conf.d/hpcha.conf',
              content: render('prepare/chrony.conf', {clients}),
              ...owned,
            },
          }),
        ]
      : []),
    ...(container ? [monitorOnlyStep(stage, on), allowInContainerStep(stage, on, unit)] : []),
    ...startOrRestartSteps(
      stage,
      on,
      {unit, mark},
      {
        start: {title: t('start chrony'), after: [check('unit-active', {unit})]},
        restart: {title: t('restart chrony if its files changed')},
      },
    ),
  ];
}

/**
 * This must precede the first start of chronyd. In a container with CAP_SYS_TIME, it would otherwise set the clock of
 * the container's host.
 */
function monitorOnlyStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('stop chronyd from setting the clock in this container'),
    operation: {
      kind: 'line',
      path: '/etc/default/chrony',
      match: '^DAEMON_OPTS=',
      line: 'DAEMON_OPTS="-F 1 -x"',
      append: true,
      marks: [mark],
    },
  });
}

/** The unit of Debian's chrony 4.9 does not start in containers. With `-x` it is safe to start. */
function allowInContainerStep(stage: string, on: HostName, unit: string): Step {
  return writeStep(stage, on, `/etc/systemd/system/${unit}.d/hpcha.conf`, ['[Unit]\nConditionVirtualization=\n']);
}
