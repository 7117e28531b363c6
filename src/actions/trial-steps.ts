// Derives from the steps of `setup` the trials that show beforehand whether one of them would be refused: a mount that
// hides files, and a configuration that nginx or keepalived rejects.

import type {Argv} from '../base/core/argv.ts';
import type {Text} from '../base/core/message.ts';
import type {Step} from '../base/core/plan.ts';
import {maskContent} from '../base/core/secret.ts';
import type {HostName} from '../base/core/service.ts';
import {nginxSiteFile} from '../base/core/written-files.ts';
import {t} from '../base/text/phrases.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import {oldSites} from './adopt/adoption.ts';
import {shellProgram, verifyCommand} from './command-operations.ts';
import type {HostStep} from './plan-fragment.ts';
import {filesWrittenBy} from './reference-copies.ts';
import {distributionSite, includeFile} from './web/deploy-proxy.ts';
import {tls} from './web/paths.ts';

const keepalivedConf = '/etc/keepalived/keepalived.conf';

export function trialSteps(steps: readonly Step[], config: ClusterConfig): readonly HostStep[] {
  return [
    ...mountPointTrials(steps),
    ...config.nodes.controllers.flatMap(({hostname: on}) => {
      const files = steps.flatMap((step) => (step.on === on ? filesWrittenBy(step) : []));
      const textOf = (path: string): string => maskContent(files.find((file) => file.path === path)?.content ?? []);
      return [
        ...keepalivedTrial(on, textOf(keepalivedConf)),
        ...nginxTrial(on, textOf(nginxSiteFile), textOf(includeFile), config),
      ];
    }),
  ];
}

function mountPointTrials(steps: readonly Step[]): readonly HostStep[] {
  const title = t('check that the mounts hide no files');
  const mounts = steps.flatMap(({on, operation}) => (operation.kind === 'mount' ? {on, path: operation.path} : []));
  return [...Map.groupBy(mounts, ({on}) => on)].map(([on, own]) => ({
    on,
    title,
    operation: verifyCommand(shellProgram('storage/hides-nothing', ...own.map(({path}) => path))),
  }));
}

function keepalivedTrial(on: HostName, text: string): readonly HostStep[] {
  if (text === '') return [];
  const title = t('check that {program} accepts its new configuration', {program: 'keepalived'});
  return [trial(on, title, shellProgram('keepalived/try-conf', keepalivedConf), text)];
}

function nginxTrial(on: HostName, site: string, include: string, config: ClusterConfig): readonly HostStep[] {
  if (site === '') return [];
  // Phase 0 writes /etc/hosts, copies the site's files and installs its packages, which may be nginx modules.
  const laterErrors = [
    'host not found',
    ...(config.files === undefined ? [] : ['No such file']),
    ...(JSON.stringify(config.packages ?? {}).includes('nginx') ? ['unknown directive'] : []),
  ].join('|');
  const siteLines = String(site.split('\n').length - 1);
  const args = [nginxSiteFile, includeFile, siteLines, tls, laterErrors, distributionSite, ...oldSites];
  const title = t('check that {program} accepts its new configuration', {program: 'nginx'});
  return [trial(on, title, shellProgram('web/try-nginx', ...args), site + include)];
}

function trial(on: HostName, title: Text, argv: Argv, stdin: string): HostStep {
  return {on, title, operation: {kind: 'verify', act: {via: 'exec', argv, stdin}}};
}
