// Plans `upgrade`. It takes several runs. Each is planned from the progress markers that the earlier runs left on the
// hosts, so the upgrade can resume after any failure.

import type {PlanResult} from '../../base/core/plan.ts';
import {t} from '../../base/text/phrases.ts';
import {inputError} from '../input-validation.ts';
import {platformRefusals} from '../platform-findings.ts';
import {unfinishedWorkBlockers} from '../progress-markers.ts';
import {localPackageFindings, withLocalSource} from '../software/local-packages.ts';
import type {UpgradeContext} from './input.ts';
import {planRelease} from './release.ts';
import {planRollingUpgrade} from './rolling.ts';

export function planUpgrade(context: UpgradeContext): PlanResult {
  const {
    snapshot,
    config,
    input: {to, emptyQueue, reboot, ifNeeded},
  } = context;
  if (to === undefined && emptyQueue) throw inputError('upgrade', t('--{flag} is required', {flag: 'to'}));
  if (to !== undefined && (reboot || ifNeeded))
    throw inputError(
      'upgrade',
      t('--reboot and --if-needed cannot be combined with --to'),
      t('run hpcha-tui upgrade --reboot after the release upgrade'),
    );
  const mark = `upgrade${to === undefined ? '' : `+to_${to}`}${emptyQueue ? '+empty-queue' : ''}`;
  const findings = [
    ...platformRefusals(snapshot, config, []),
    ...unfinishedWorkBlockers(snapshot, config, mark),
    ...localPackageFindings(snapshot, config, {needsDirectory: true}),
  ];
  if (findings.length > 0) return {kind: 'refusal', findings};
  const result =
    to === undefined ? planRollingUpgrade(context) : planRelease({...context, input: {to, emptyQueue, mark}});
  return withLocalSource(result, snapshot, config);
}
