// Steps that create the directories for our state, logs and marker files, and configure log rotation.

import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';

type Location = {readonly path: string; readonly mode: string};

/** On every host: restart marks live there. */
const everywhere: readonly Location[] = [{path: '/var/lib/hpcha', mode: '0755'}];

/** On controllers: configuration and secrets (root alone), events and the logs that the reference README names. */
const onControllers: readonly Location[] = [
  // The web services pass through it to their settings; what is secret has a directory of its own.
  {path: '/etc/hpcha', mode: '0711'},
  {path: '/etc/hpcha/secrets', mode: '0700'},
  {path: '/usr/local/lib/hpcha', mode: '0755'},
  {path: '/var/log/hpcha', mode: '0755'},
  {path: '/var/log/multihead_cluster', mode: '0755'},
];

export function directorySteps(stage: string, on: HostName, controller: boolean): readonly Step[] {
  const wanted = controller ? [...everywhere, ...onControllers] : everywhere;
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

/** /run is empty after each boot: systemd makes these again before any service starts. */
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
