// The portal has a copy of the whole configuration, so every edit would restart it. Its services use none of the
// settings about people and partitions, and its helpers read the copy at each request.

import type {Step} from '../../base/core/plan.ts';
import {isDeepEqual} from '../../base/core/plan-equality.ts';
import {deployedConfigText, publicConfigPath} from '../../engine/config/public-config.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {AppliedRevision} from '../action.ts';
import type {Deployment} from './affected-steps.ts';

function settingsOfServices(config: ClusterConfig): unknown {
  const slurm = {...config.slurm, partitions: [], accounts: {}, qos: {}};
  return JSON.parse(deployedConfigText({...config, users: [], groups: {}, slurm}));
}

export function withoutNeedlessPortalRestart(wanted: Deployment, applied: readonly AppliedRevision[]): Deployment {
  const settings = settingsOfServices(wanted.config);
  const differing = applied.filter(({config}) => !isDeepEqual(settingsOfServices(config), settings));
  const isIn = (revisions: readonly AppliedRevision[], {on}: Step) => revisions.some(({hosts}) => hosts.includes(on));
  const steps = wanted.steps.map((step): Step => {
    const {operation} = step;
    if (operation.kind !== 'files' || !operation.files.some(({path}) => path === publicConfigPath)) return step;
    if (!isIn(applied, step) || isIn(differing, step)) return step;
    const files = operation.files.map((file) => (file.path === publicConfigPath ? {...file, marks: []} : file));
    return {...step, operation: {...operation, files}};
  });
  return {...wanted, steps};
}
