// The stage that disables the portal of the replaced shell scripts.

import type {Operation} from '../../core/operation.ts';
import {t} from '../../text/phrases.ts';
import {type Part, part} from '../compose.ts';
import {hasFile, hostsWith, oldSites, oldWebUnitsOn, type Takeover, unlessWell, type Work} from './takeover.ts';

export function disableOldPortal(takeover: Takeover): Part {
  const move = (from: string, to: string): Operation => unlessWell(['mv', from, to], ['test', '!', '-e', from]);
  const work = hostsWith(takeover, 'web').flatMap((on): readonly Work[] => [
    ...oldWebUnitsOn(takeover, on).map((name): Work => {
      const unit = `${name}.service`;
      return {
        on,
        title: t('stop {unit}', {unit: name}),
        operation: {kind: 'unit', unit, state: 'stopped', enabled: false},
        undo: {kind: 'unit', unit, state: 'started', enabled: true},
      };
    }),
    ...oldSites
      .filter((path) => hasFile(takeover, on, path))
      .map((path) => ({
        on,
        title: t('move {path} aside', {path}),
        operation: move(path, `${path}.replaced`),
        undo: move(`${path}.replaced`, path),
      })),
  ]);
  return part('adopt-web', t('Web: disable the old portal'), work);
}
