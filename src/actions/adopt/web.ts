// The stage that disables the portal of the replaced shell scripts.

import type {Operation} from '../../base/core/operation.ts';
import {t} from '../../base/text/phrases.ts';
import {type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {
  type Adoption,
  type AdoptionStep,
  hostHasFile,
  hostsWith,
  oldSites,
  oldWebUnitsOn,
  runUnless,
} from './adoption.ts';

export function disableOldPortal(adoption: Adoption): PlanFragment {
  const move = (from: string, to: string): Operation => runUnless(['mv', from, to], ['test', '!', '-e', from]);
  const steps = hostsWith(adoption, 'web').flatMap((on): readonly AdoptionStep[] => [
    ...oldWebUnitsOn(adoption, on).map((name): AdoptionStep => {
      const unit = `${name}.service`;
      return {
        on,
        title: t('stop {unit}', {unit: name}),
        operation: {kind: 'unit', unit, state: 'stopped', enabled: false},
        undo: {kind: 'unit', unit, state: 'started', enabled: true},
      };
    }),
    ...oldSites
      .filter((path) => hostHasFile(adoption, on, path))
      .map((path) => ({
        on,
        title: t('move {path} aside', {path}),
        operation: move(path, `${path}.replaced`),
        undo: move(`${path}.replaced`, path),
      })),
  ]);
  return stageFragment('adopt-web', t('Web: disable the old portal'), steps);
}
