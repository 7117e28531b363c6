// The GlusterFS scenario of `test`.

import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {check} from '../step.ts';
import {emptyScenario, type Scenario, stage, testStep} from './scenario.ts';

const writeFile = 'mkdir -p "${1%/*}" && cat /proc/sys/kernel/random/uuid > "$1" && sync -d "$1"';

/** Writes a file with random content through each controller's mount, and reads it through all mounts. */
export function glusterScenario(config: ClusterConfig): Scenario {
  const hosts = controllersWith(config, 'glusterfs').map(({hostname}) => hostname);
  const prove = stage('glusterfs', 'prove', t('write through each mount and read through all'));
  const clean = stage('glusterfs', 'clean', t('delete the test files'));
  const pathOf = (host: string) => `${config.storage.gluster.mount_point}/.hpcha/test-${host}`;
  const steps = hosts.flatMap((on) => {
    const path = pathOf(on);
    return [
      testStep(prove, {
        on,
        title: t('write a file on {host} and read it on every controller', {host: on}),
        argv: ['sh', '-c', writeFile, 'hpcha-test-file', path],
        after: [check('verify-same-file', {path, hosts})],
      }),
      testStep(clean, {
        on,
        title: t('delete the test file of {host}', {host: on}),
        argv: ['rm', '-f', path],
        after: [check('verify-no-file', {path, hosts})],
      }),
    ];
  });
  return {...emptyScenario, stages: [prove, clean], steps};
}
