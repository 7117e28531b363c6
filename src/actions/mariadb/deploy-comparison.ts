// Installs the nightly comparison of the Galera servers' tables, or turns it off.

import {
  comparisonCommand,
  comparisonExitCodes,
  comparisonTimerFile,
  comparisonUnit,
  copyCommand,
  copyUnit,
  defaultCompareAt,
} from '../../base/core/galera-comparison.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {comparingHost} from '../../engine/cluster/galera-comparison.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';
import {systemdDirectory} from '../web/paths.ts';

export const comparisonServiceFile = `${systemdDirectory}/${comparisonUnit}.service`;
export const comparisonHours = 6;

export function comparisonSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const at = config.database.compare_at ?? defaultCompareAt;
  const comparedOn = comparingHost(config);
  const comparesHere = on === comparedOn;
  const copiesHere =
    comparedOn !== undefined && !comparesHere && controllerNamed(config, on)?.services.mariadb === true;
  const timerStep = (unit: string, enabled: boolean): Step =>
    step({
      stage,
      on,
      title: enabled ? t('start {unit}', {unit}) : t('stop {unit}', {unit}),
      operation: {kind: 'unit', unit, state: enabled ? 'started' : 'stopped', enabled},
    });
  const install = (files: readonly RootFile[]): Step =>
    filesStep(stage, on, t('install the comparison of the tables'), files);
  return [
    ...(comparesHere ? [install(unitFiles(at))] : []),
    ...(copiesHere ? [install(copyUnitFiles())] : []),
    timerStep(`${copyUnit}.timer`, copiesHere),
    timerStep(`${comparisonUnit}.timer`, comparesHere && at !== false),
  ];
}

function file(path: string, content: RootFile['content']): RootFile {
  return {path, content, mode: '0644', marks: []};
}

function copyUnitFiles(): readonly RootFile[] {
  const data = {command: copyCommand.join(' '), unreachableExitCode: comparisonExitCodes.clusterIncomplete};
  return [
    file(`${systemdDirectory}/${copyUnit}.service`, render('mariadb/compare-copy.service', data)),
    file(`${systemdDirectory}/${copyUnit}.timer`, render('mariadb/compare-copy.timer', {})),
  ];
}

function unitFiles(at: string | false): readonly RootFile[] {
  const service = render('mariadb/compare.service', {
    command: comparisonCommand.join(' '),
    reportedExitCodes: Object.values(comparisonExitCodes).join(' '),
    hours: comparisonHours,
  });
  return [
    file(comparisonServiceFile, service),
    ...(at === false ? [] : [file(comparisonTimerFile, render('mariadb/compare.timer', {at}))]),
  ];
}
