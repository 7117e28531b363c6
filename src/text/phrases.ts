// Our words where they are data: titles and losses of plans, what a run saw, errors. They are made in one process and read in
// another, so each carries both languages (docs/decisions/0025-plans-in-two-languages.md).

import {Phrase, phraseMaker} from '../core/message.ts';
import {cellTexts, conditionTexts, unseenTexts} from './phrases/cells.ts';
import {checkTexts} from './phrases/checks.ts';
import {commandLineTexts} from './phrases/command-line.ts';
import {configurationFileTexts, configurationTexts} from './phrases/configuration.ts';
import {errorTexts, loginTexts, oldLineTexts} from './phrases/errors.ts';
import {galeraRecoveryTexts} from './phrases/galera-recovery.ts';
import {glusterRepairTexts} from './phrases/gluster-repair.ts';
import {adoptTexts, lifecycleTexts} from './phrases/lifecycle.ts';
import {backupTexts, lossTexts, operationTexts} from './phrases/operations.ts';
import {groundTexts, serviceTitleTexts} from './phrases/phases.ts';
import {drillTexts, recordTexts, runTexts} from './phrases/runs.ts';
import {packageTexts, siteTexts} from './phrases/site.ts';
import {slurmLeaseTexts} from './phrases/slurm-lease.ts';

const allTexts = () => ({
  ...errorTexts(),
  ...checkTexts(),
  ...commandLineTexts(),
  ...groundTexts(),
  ...serviceTitleTexts(),
  ...operationTexts(),
  ...lossTexts(),
  ...drillTexts(),
  ...cellTexts(),
  ...conditionTexts(),
  ...unseenTexts(),
  ...runTexts(),
  ...recordTexts(),
  ...configurationTexts(),
  ...configurationFileTexts(),
  ...backupTexts(),
  ...oldLineTexts(),
  ...loginTexts(),
  ...adoptTexts(),
  ...siteTexts(),
  ...lifecycleTexts(),
  ...packageTexts(),
  ...slurmLeaseTexts(),
  ...glusterRepairTexts(),
  ...galeraRecoveryTexts(),
});

export type PhraseId = keyof ReturnType<typeof allTexts>;

export const {t, phraseOf, phrases} = phraseMaker(allTexts);

/** `server1 and server2`. */
export function allOf(names: readonly string[]): Phrase {
  return new Phrase(names.join(' and '), names.join(', '));
}
