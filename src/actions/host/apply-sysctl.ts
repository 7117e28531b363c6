// Steps that write and apply a file in /etc/sysctl.d, unless the kernel already has its values.

import type {Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {writeStep} from '../file-steps.ts';
import {step} from '../step.ts';

type SysctlFile = {readonly path: string; readonly text: string};

export function applySysctlStep(stage: string, on: HostName, title: Text, {path, text}: SysctlFile): Step {
  const settings = [...text.matchAll(/^([a-z0-9_.]+) = (\S+)$/gm)];
  const names = settings.map(([, name]) => name ?? '');
  const values = settings.map(([, , value]) => `${value}\n`).join('');
  return step({
    stage,
    on,
    title,
    operation: {
      kind: 'exec',
      argv: ['sysctl', '-q', '-p', path],
      unless: {argv: ['sysctl', '-n', ...names], expect: {kind: 'stdout-is', text: values}},
    },
  });
}

export function sysctlSettingSteps(
  stage: string,
  on: HostName,
  title: Text,
  {path, setting}: {readonly path: string; readonly setting: string},
): readonly Step[] {
  const text = `# Written by hpcha-tui.\n${setting}\n`;
  return [writeStep(stage, on, path, [text]), applySysctlStep(stage, on, title, {path, text})];
}
