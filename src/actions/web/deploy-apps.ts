// Deploys what browser apps need besides the web services: their shared directories, their packages, and each
// node's software inventory.

import {programText} from '../../assets.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {Content} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {appDirectories, appPackages, sessionPackages} from '../../base/core/web/apps.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {appsParent} from '../../engine/config/portal-storage.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {siteMountOf} from '../../engine/config/storage.ts';
import {idempotentProgram} from '../command-operations.ts';
import type {RootFile} from '../file-steps.ts';
import {directoryStep, filesStep} from '../file-steps.ts';
import {packageStep} from '../package-step.ts';
import {plannedSlurmNodes} from '../platform.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';
import {scriptsDirectory, systemdDirectory} from './paths.ts';

const directoriesStage = 'web-app-folders';
const nodesStage = 'web-app-nodes';
const timer = 'hpcha-inventory.timer';

export function appStages({web}: ClusterConfig): readonly Stage[] {
  if (web.apps === undefined) return [];
  return [
    {id: directoriesStage, title: t('Web: create the directories for apps and templates'), mode: 'parallel'},
    {id: nodesStage, title: t('Web: prepare the compute nodes for apps'), mode: 'parallel'},
  ];
}

export function appSteps(snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const {apps} = config.web;
  const first = controllersWith(config, 'web')[0]?.hostname;
  if (apps === undefined || first === undefined) return [];
  const paths = appDirectories(appsParent(config));
  const script = `${scriptsDirectory}/inventory`;
  const file = (path: string, content: Content): RootFile => ({path, content, mode: '0644', marks: []});
  return [
    ...appDirectorySteps(first, config),
    ...plannedSlurmNodes(snapshot, config).flatMap(({hostname: on, node_type}) => {
      const args = [paths.nodes, on, apps.images];
      const installed = apps.install && node_type === 'viz' ? apps.built_in : [];
      return [
        packageStep(nodesStage, on, [...sessionPackages, ...installed.flatMap((name) => appPackages[name])]),
        directoryStep(nodesStage, on, scriptsDirectory, '0755'),
        filesStep(nodesStage, on, t('write the software inventory script and units'), [
          file(script, [programText('apps/inventory.sh'), '\n']),
          file(
            `${systemdDirectory}/hpcha-inventory.service`,
            render('web/inventory.service', {words: [script, 'write', ...args]}),
          ),
          file(`${systemdDirectory}/${timer}`, render('web/inventory.timer', {})),
        ]),
        step({
          stage: nodesStage,
          on,
          title: t('list the installed programs and images'),
          operation: idempotentProgram('apps/inventory', 'write', ...args),
        }),
        step({
          stage: nodesStage,
          on,
          title: t('enable the software inventory timer'),
          operation: {kind: 'unit', unit: timer, state: 'started', enabled: true},
        }),
      ];
    }),
  ];
}

function appDirectorySteps(on: HostName, config: ClusterConfig): readonly Step[] {
  const paths = appDirectories(appsParent(config));
  const create = (path: string, operation: Step['operation']): Step =>
    step({stage: directoriesStage, on, title: t('create the directory {path}', {path}), operation});
  return [
    ...(siteMountOf(config, paths.root) === undefined
      ? [paths.root, paths.apps, paths.nodes].map((path) => directoryStep(directoriesStage, on, path, '0755'))
      : [create(paths.root, idempotentProgram('apps/site-directories', 'create', paths.apps, paths.nodes))]),
    create(paths.templates, idempotentProgram('apps/template-directories', 'apply', paths.templates)),
  ];
}
