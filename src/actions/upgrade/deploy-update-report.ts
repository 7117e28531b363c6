// Installs the service with which every host reports its pending updates and its need for a reboot.

import {programText} from '../../assets.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import {portalMount} from '../../engine/config/portal-storage.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {directoryStep, filesStep, type RootFile} from '../file-steps.ts';
import {render} from '../render.ts';
import {startOrRestartSteps} from '../unit-steps.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';

const mark = 'hpcha-updates';
const unit = `${mark}.service`;
const report = `${scriptsDirectory}/report-updates`;
const reboot = `${scriptsDirectory}/reboot`;

export function updateReportSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const role = controllerNamed(config, on) === undefined ? 'node' : 'controller';
  const file = (path: string, content: RootFile['content']): RootFile => ({path, content, mode: '0644', marks: [mark]});
  const unitText = render('prepare/updates.service', {report, reboot, role, mount: portalMount(config)});
  return [
    ...(role === 'node' ? [directoryStep(stage, on, scriptsDirectory, '0755')] : []),
    filesStep(stage, on, t('install the report of pending updates'), [
      file(report, [`${programText('upgrade/report-updates.sh')}\n`]),
      file(reboot, [`${programText('upgrade/reboot.sh')}\n`]),
      file(`${systemdDirectory}/${unit}`, unitText),
      {...file('/etc/apt/apt.conf.d/05hpcha-package-lists', render('prepare/package-lists.conf', {})), marks: []},
    ]),
    ...startOrRestartSteps(
      stage,
      on,
      {unit, mark},
      {
        start: {title: t('start {unit}', {unit: mark})},
        restart: {title: t('restart {unit} if its configuration has changed', {unit: mark})},
      },
    ),
  ];
}
