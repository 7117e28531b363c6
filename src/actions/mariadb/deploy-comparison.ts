// Installs the nightly comparison of the Galera servers' tables, or turns it off.

import {
  comparisonCommand,
  comparisonExitCodes,
  comparisonTimerFile,
  comparisonUnit,
  defaultCompareAt,
} from '../../base/core/galera-comparison.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {comparingHost} from '../../engine/cluster/galera-comparison.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';
import {systemdDirectory} from '../web/paths.ts';

export const comparisonServiceFile = `${systemdDirectory}/${comparisonUnit}.service`;
export const comparisonHours = 6;

const unit = `${comparisonUnit}.timer`;

export function comparisonSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const at = config.database.compare_at ?? defaultCompareAt;
  const comparesHere = on === comparingHost(config);
  const enabled = comparesHere && at !== false;
  return [
    ...(comparesHere ? [filesStep(stage, on, t('install the comparison of the tables'), unitFiles(at))] : []),
    step({
      stage,
      on,
      title: enabled ? t('start {unit}', {unit}) : t('stop {unit}', {unit}),
      operation: {kind: 'unit', unit, state: enabled ? 'started' : 'stopped', enabled},
    }),
  ];
}

function unitFiles(at: string | false): readonly RootFile[] {
  const service = render('mariadb/compare.service', {
    command: comparisonCommand.join(' '),
    reportedExitCodes: Object.values(comparisonExitCodes).join(' '),
    hours: comparisonHours,
  });
  const file = (path: string, content: RootFile['content']): RootFile => ({path, content, mode: '0644', marks: []});
  return [
    file(comparisonServiceFile, service),
    ...(at === false ? [] : [file(comparisonTimerFile, render('mariadb/compare.timer', {at}))]),
  ];
}
