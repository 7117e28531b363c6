// Plans `test-alerts` and `silence`, which act on the alerts that the controllers send.

import {script} from '../../base/core/argv.ts';
import {executablePath} from '../../base/core/executable-path.ts';
import type {Text} from '../../base/core/message.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {silencesDirectory} from '../../base/core/web/services.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed, observersOf} from '../../engine/config/hosts.ts';
import type {ActionContext, InputOf} from '../action.ts';
import {neverSkip} from '../command-operations.ts';
import {inputError} from '../input-validation.ts';
import type {StepSpec} from '../step.ts';
import {check, step} from '../step.ts';

export function planTestAlerts(context: ActionContext<object>): PlanResult {
  return planOnAlertingHosts(context, 'test-alerts', t('send a test alert'), {
    operation: {kind: 'verify', act: {via: 'exec', argv: [executablePath, 'send-test-alert']}},
    timeoutMs: 90_000,
  });
}

/** Throws an HpchaError with the code `usage` for invalid input. */
export function planSilence(context: ActionContext<InputOf<'silence'>>): PlanResult {
  const {hours, host} = context.input;
  const about = host ? controllerNamed(context.config, host)?.hostname : 'all';
  if (about === undefined) throw inputError('silence', t('unknown controller {host}', {host: String(host)}));
  const path = `${silencesDirectory}/${about}`;
  const argv = script(
    'hpcha-silence',
    'install -d -m 0755 "${1%/*}" && touch -d "+$2 seconds" "$1"',
    path,
    String(Math.round(hours * 3600)),
  );
  return planOnAlertingHosts(context, 'silence', t('silence alerts about {about} for {hours} h', {about, hours}), {
    operation: {kind: 'exec', argv, unless: neverSkip},
    after: [check('path-exists', {path})],
  });
}

function planOnAlertingHosts(
  {snapshot, config}: ActionContext<object>,
  action: string,
  title: Text,
  stepFields: Omit<StepSpec, 'stage' | 'on' | 'title'>,
): PlanResult {
  const hosts = observersOf(config)
    .map(({hostname}) => hostname)
    .filter((host) => readingOf(snapshot, 'reach', host).kind === 'seen');
  if (hosts.length === 0 || !config.alerts?.channels.length)
    return {kind: 'refusal', findings: [{code: 'AlertsNowhere', level: 'critical', where: 'cluster', params: {}}]};
  return {
    kind: 'plan',
    plan: {
      action,
      title,
      danger: 'safe',
      target: config.cluster.name,
      stages: [{id: action, title, mode: 'parallel'}],
      steps: hosts.map((on) => step({stage: action, on, title, ...stepFields})),
      mayLose: t('Nothing.'),
      notes: [],
      decidedBy: {},
    },
  };
}
