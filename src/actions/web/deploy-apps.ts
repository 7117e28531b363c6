// What apps in the browser need outside of the web services: their folders on the volume, packages, and each node's inventory.

import {programText} from '../../assets.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {Text} from '../../core/secret.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {appFolders, appPackages, sessionPackages} from '../../core/web/apps.ts';
import {plannedComputeNodes} from '../platform.ts';
import {render} from '../render.ts';
import {converge, packageStep, step} from '../step.ts';
import type {RootFile} from './deploy-files.ts';
import {directory, filesStep} from './deploy-files.ts';
import {scripts, system} from './paths.ts';

const [folders, nodes] = ['web-app-folders', 'web-app-nodes'];
const timer = 'hpcha-inventory.timer';

export function appStages({web}: ClusterConfig): readonly Stage[] {
  if (web.apps === undefined) return [];
  return [
    {id: folders, title: 'Web: folders of apps and templates', mode: 'parallel'},
    {id: nodes, title: 'Web: apps on the nodes', mode: 'parallel'},
  ];
}

export function appSteps(snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const {apps} = config.web;
  const first = controllersOf(config, 'web')[0]?.hostname;
  if (apps === undefined || first === undefined) return [];
  const paths = appFolders(config.storage.gluster.mount_point);
  const script = `${scripts}/inventory`;
  const file = (path: string, content: Text): RootFile => ({path, content, mode: '0644', marks: []});
  return [
    ...Object.values(paths).map((path) => directory(folders, first, path, path === paths.templates ? '1777' : '0755')),
    ...plannedComputeNodes(snapshot, config).flatMap(({hostname: on, node_type}) => {
      const words = [paths.nodes, on, apps.images];
      const installed = apps.install && node_type === 'viz' ? apps.built_in : [];
      return [
        packageStep(nodes, on, [...sessionPackages, ...installed.flatMap((name) => appPackages[name])]),
        directory(nodes, on, scripts, '0755'),
        filesStep(nodes, on, 'write the units of the inventory', [
          file(script, [programText('apps/inventory.sh'), '\n']),
          file(
            `${system}/hpcha-inventory.service`,
            render('web/inventory.service', {words: [script, 'write', ...words]}),
          ),
          file(`${system}/${timer}`, render('web/inventory.timer', {})),
        ]),
        step({
          stage: nodes,
          on,
          title: 'list programs and images',
          operation: converge('apps/inventory', 'write', ...words),
        }),
        step({
          stage: nodes,
          on,
          title: 'keep that list current',
          operation: {kind: 'unit', unit: timer, state: 'started', enabled: true},
        }),
      ];
    }),
  ];
}
