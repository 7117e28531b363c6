// upgrade: several runs, each planned from the marks that those before it left on the machines, so that it goes on after any failure.

import type {ActionInput} from '../../core/action-form.ts';
import {slurmSeries} from '../../core/capabilities.ts';
import {distributionNamed, releaseBefore} from '../../core/distribution.ts';
import type {PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {wrongInput} from '../action.ts';
import {hostnames, inOrder, marksCleared, marksOn, once, part, unfinished} from '../compose.ts';
import {planMaintenance} from '../maintenance.ts';
import {distributionOn, plannedHosts, platformNotes, platformRefusals, surveyOf} from '../platform.ts';
import {copiesFirst, fetchStep, planRelease, upgradeStep} from './release.ts';

/** `to`: the code name of the next release; absent: newer packages of the present one. */
export type UpgradeInput = {readonly to?: string; readonly emptyQueue: boolean};

export function readUpgrade({to, emptyQueue}: ActionInput): UpgradeInput {
  if (to === undefined && emptyQueue === true) throw wrongInput('upgrade', t('--{flag} is required', {flag: 'to'}));
  if (to === undefined) return {emptyQueue: false};
  const codename = distributionNamed(String(to))?.codename ?? String(to);
  if (releaseBefore(codename) !== undefined) return {to: codename, emptyQueue: emptyQueue === true};
  throw wrongInput(
    'upgrade',
    t('--to {to}: upgrading to this release is not supported', {to: String(to)}),
    t('one of: {names}', {names: 'bookworm, trixie, forky, jammy, noble, resolute'}),
  );
}

export function planUpgrade(context: ActionContext<UpgradeInput>): PlanResult {
  const {
    snapshot,
    config,
    input: {to, emptyQueue},
  } = context;
  const mark = `upgrade${to === undefined ? '' : `+to_${to}`}${emptyQueue ? '+empty-queue' : ''}`;
  const findings = [...platformRefusals(snapshot, config, []), ...unfinished(snapshot, config, mark)];
  if (findings.length > 0) return {kind: 'refusal', findings};
  return to === undefined ? planRolling(context) : planRelease({...context, input: {to, emptyQueue, mark}});
}

/** One controller out, upgraded and back; then the compute nodes. An old package can be installed again: no format changes. */
function planRolling(context: ActionContext<UpgradeInput>): PlanResult {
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
