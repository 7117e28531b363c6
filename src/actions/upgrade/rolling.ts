// Upgrades the packages within the current release, one controller at a time, and then on the compute nodes.

import {slurmSeries} from '../../core/capabilities.ts';
import type {PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {inOrder, part} from '../compose.ts';
import {hostnames} from '../hostnames.ts';
import {planMaintenance} from '../maintenance.ts';
import {distributionOn, plannedHosts, surveyOf} from '../platform.ts';
import {platformNotes} from '../platform-findings.ts';
import {marksCleared, marksOn, once} from '../progress-markers.ts';
import type {UpgradeInput} from './plan.ts';
import {copiesFirst, fetchStep, upgradeStep} from './steps.ts';

/** One controller out, upgraded and back; then the compute nodes. An old package can be installed again: no format changes. */
export function planRolling(context: ActionContext<UpgradeInput>): PlanResult {
  const {snapshot, config} = context;
  const controllers = hostnames(config.nodes.controllers).toReversed();
  const hosts = hostnames(plannedHosts(snapshot, config));
  const host = controllers.find((each) => !marksOn(snapshot, each).includes('returned'));
  const head = {action: 'upgrade', danger: 'disruptive', target: config.cluster.name} as const;
  const restarts = (on: HostName, ...units: readonly string[]) => ({
    on,
    title: t('restart services that still run the old version'),
    operation: once('renewed', ['systemctl', 'try-restart', ...units.map((unit) => `${unit}*.service`)]),
  });
  if (host === undefined) {
    const nodes = hosts.filter((each) => !controllers.includes(each));
    return {
      kind: 'plan',
      plan: {
        ...head,
        title: t('upgrade the compute nodes'),
        mayLose: t('Nothing. Jobs keep running. To load a new kernel, run slurm-node --mode reboot.'),
        notes: platformNotes(snapshot, config),
        decidedBy: {},
        failAlone: nodes,
        ...inOrder(
          part(
            'upgrade-nodes',
            t('upgrade the packages'),
            nodes.flatMap((on) => [upgradeStep(on), restarts(on, 'slurmd', 'chrony')]),
          ),
          marksCleared(hosts),
        ),
      },
    };
  }
  const isInstalled = marksOn(snapshot, host).includes('renewed');
  const turn = planMaintenance({...context, input: {host, mode: isInstalled ? 'off' : 'on', hours: 2}});
  if (turn.kind !== 'plan') return turn;
  const fetches = (host === controllers[0] ? hosts : [host]).map((on) => {
    const release = surveyOf(snapshot, on)?.os.codename ?? '';
    return fetchStep(on, release, release, [slurmSeries(distributionOn(snapshot, on)?.versions.slurm ?? '')]);
  });
  const whole = isInstalled
    ? inOrder(
        turn.plan,
        part('upgrade-returned', t('record the progress'), [
          {on: host, title: t('record the progress'), operation: once('returned')},
        ]),
      )
    : inOrder(
        part('upgrade-fetch', t('download the packages'), fetches),
        host === controllers[0] ? copiesFirst(context) : inOrder(),
        turn.plan,
        part('upgrade-packages', t('upgrade the packages'), [
          upgradeStep(host),
          restarts(host, 'keepalived', 'nginx', 'munge', 'chrony', 'garb'),
        ]),
      );
  return {
    kind: 'plan',
    plan: {
      ...turn.plan,
      ...whole,
      ...head,
      continues: true,
      ...(!isInstalled && {
        title: t('upgrade {hosts}, one at a time', {
          hosts: controllers.slice(controllers.indexOf(host)).join(', '),
        }),
        mayLose: t(
          'Nothing. Fault tolerance is reduced by one controller during the upgrade. To roll back, reinstall the old packages and run maintenance off {host}.',
          {host},
        ),
      }),
    },
  };
}
