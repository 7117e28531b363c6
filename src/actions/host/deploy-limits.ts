// Steps that raise the session limits for open files and locked memory and, outside containers, apply the sysctl
// settings.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {render, renderPlain} from '../render.ts';
import {step} from '../step.ts';
import {applySysctlStep} from './apply-sysctl.ts';

const kernelFile = '/etc/sysctl.d/90-hpcha.conf';

export function limitSteps(stage: string, on: HostName, container: boolean): readonly Step[] {
  const owned = {mode: '0644', owner: 'root', group: 'root'};
  const sessions = step({
    stage,
    on,
    title: t('raise the resource limits of login sessions'),
    operation: {
      kind: 'file',
      path: '/etc/security/limits.d/90-hpcha.conf',
      content: render('prepare/limits.conf', {}),
      ...owned,
    },
  });
  // In a container, sysctl would change the kernel of the container's host.
  if (container) return [sessions];
  const content = render('prepare/sysctl.conf', {});
  return [
    sessions,
    step({
      stage,
      on,
      title: t('write the sysctl settings'),
      operation: {kind: 'file', path: kernelFile, content, ...owned},
    }),
    applySysctlStep(stage, on, t('apply the sysctl settings'), {
      path: kernelFile,
      text: renderPlain('prepare/sysctl.conf', {}),
    }),
  ];
}
