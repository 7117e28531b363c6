// The nginx site that setup writes for a cluster with apps.

import {proxyFiles} from '../../../src/actions/web/deploy-proxy.ts';
import {nginxSiteFile} from '../../../src/base/core/written-files.ts';
import {bareSnapshot, configOf} from '../../actions/support/cluster.ts';

export function siteOf(controllers: 1 | 3, web: object): string {
  const config = configOf(controllers, {web: {apps: {}, ...web}});
  const files = config.nodes.controllers.flatMap((each) => proxyFiles(config, each, bareSnapshot(config), false));
  return String(files.find(({path}) => path === nginxSiteFile)?.content);
}
