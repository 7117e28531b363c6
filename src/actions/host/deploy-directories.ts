// Steps that create the directories for our state, logs and marker files, and configure log rotation.

import type {Step} from '../../base/core/plan.ts';
import {generatedSecretsDirectory} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';

type Directory = {readonly path: string; readonly mode: string};

/** Every host needs this directory for the markers of pending restarts. */
const onAllHosts: readonly Directory[] = [{path: '/var/lib/hpcha', mode: '0755'}];

/** Controllers also need directories for configuration, secrets (root only), scripts, events and logs. */
const onControllers: readonly Directory[] = [
  // The web services must traverse this directory to reach their settings. Secrets have a directory of their own.
  {path: '/etc/hpcha', mode: '0711'},
  {path: generatedSecretsDirectory, mode: '0700'},
  {path: '/usr/local/lib/hpcha', mode: '0755'},
  {path: '/var/log/hpcha', mode: '0755'},
  {path: '/var/log/multihead_cluster', mode: '0755'},
];

export function directorySteps(stage: string, on: HostName, controller: boolean): readonly Step[] {
  const wanted = controller ? [...onAllHosts, ...onControllers] : onAllHosts;
  const directories = wanted.map(({path, mode}) =>
    step({
      stage,
      on,
      title: t('create the directory {path}', {path}),
      operation: {kind: 'directory', path, mode, owner: 'root', group: 'root'},
    }),
  );
  return controller ? [...directories, runtimeStep(stage, on)] : directories;
}

/** /run is empty after a boot. systemd-tmpfiles creates the directories again before any service starts. */
function runtimeStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('create /run/hpcha at every boot'),
    operation: {
      kind: 'file',
      path: '/etc/tmpfiles.d/hpcha.conf',
      content: render('prepare/tmpfiles.conf', {}),
      mode: '0644',
      owner: 'root',
      group: 'root',
    },
  });
}

export function logSteps(stage: string, on: HostName): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('configure log rotation'),
      operation: {
        kind: 'file',
        path: '/etc/logrotate.d/hpcha',
        content: render('prepare/logrotate.conf', {}),
        mode: '0644',
        owner: 'root',
        group: 'root',
      },
    }),
  ];
}
