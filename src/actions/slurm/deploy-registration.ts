// Deploys the unit that repeats a node's registration in the first ten minutes after each boot.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';
import {slurmPaths} from './paths.ts';

const unit = 'hpcha-slurmd-register.service';

export function registrationSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const text = render('slurm/slurmd-register.service', {bin: slurmPaths(config).bin, node: on});
  return [
    writeStep(stage, on, `/etc/systemd/system/${unit}`, text, []),
    step({
      stage,
      on,
      title: t('let slurmd register again after a reboot'),
      operation: {kind: 'unit', unit, enabled: true},
    }),
  ];
}
