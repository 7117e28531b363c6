// The catalogue of phrases: plan titles, loss warnings, check results and errors. They are created in one process and
// read in another, so each carries both languages (docs/decisions/0025-plans-in-two-languages.md).

import {Phrase} from '../core/message.ts';
import {createPhraseMaker} from '../core/message-catalogue.ts';
import {actionPhrases} from './action-forms.ts';
import {actionsPhrases} from './phrases/actions.ts';
import {actionsAdoptPhrases} from './phrases/actions-adopt.ts';
import {actionsArchivePhrases} from './phrases/actions-archive.ts';
import {actionsDrillsPhrases} from './phrases/actions-drills.ts';
import {actionsGlusterfsPhrases} from './phrases/actions-glusterfs.ts';
import {actionsHostPhrases} from './phrases/actions-host.ts';
import {actionsKeepalivedPhrases} from './phrases/actions-keepalived.ts';
import {actionsMariadbPhrases} from './phrases/actions-mariadb.ts';
import {actionsMembersPhrases} from './phrases/actions-members.ts';
import {actionsRedisPhrases} from './phrases/actions-redis.ts';
import {actionsRotatePhrases} from './phrases/actions-rotate.ts';
import {actionsSlurmPhrases} from './phrases/actions-slurm.ts';
import {actionsTestPhrases} from './phrases/actions-test.ts';
import {actionsUninstallPhrases} from './phrases/actions-uninstall.ts';
import {actionsUpgradePhrases} from './phrases/actions-upgrade.ts';
import {actionsVerifyPhrases} from './phrases/actions-verify.ts';
import {actionsWebPhrases} from './phrases/actions-web.ts';
import {cliPhrases} from './phrases/cli.ts';
import {clusterPhrases} from './phrases/cluster.ts';
import {commandLineTexts} from './phrases/command-line.ts';
import {configPhrases} from './phrases/config.ts';
import {consolePhrases} from './phrases/console.ts';
import {doctorPhrases} from './phrases/doctor.ts';
import {healthPhrases} from './phrases/health.ts';
import {networksPhrases} from './phrases/networks.ts';
import {peoplePhrases} from './phrases/people.ts';
import {powerPhrases} from './phrases/power.ts';
import {probesPhrases} from './phrases/probes.ts';
import {realUserPhrases} from './phrases/real-users.ts';
import {revisionsPhrases} from './phrases/revisions.ts';
import {runnerPhrases} from './phrases/runner.ts';
import {sharedPhrases} from './phrases/shared.ts';
import {softwarePhrases} from './phrases/software.ts';
import {statesPhrases} from './phrases/states.ts';
import {storagePhrases} from './phrases/storage.ts';
import {transportPhrases} from './phrases/transport.ts';
import {webPhrases} from './phrases/web.ts';
import {workloadPhrases} from './phrases/workload.ts';

const allTexts = () => ({
  ...commandLineTexts(),
  ...actionPhrases(),
  ...actionsPhrases(),
  ...actionsAdoptPhrases(),
  ...actionsArchivePhrases(),
  ...actionsDrillsPhrases(),
  ...actionsHostPhrases(),
  ...actionsMembersPhrases(),
  ...actionsTestPhrases(),
  ...actionsUpgradePhrases(),
  ...actionsVerifyPhrases(),
  ...actionsWebPhrases(),
  ...actionsGlusterfsPhrases(),
  ...actionsKeepalivedPhrases(),
  ...actionsMariadbPhrases(),
  ...actionsRedisPhrases(),
  ...actionsRotatePhrases(),
  ...actionsSlurmPhrases(),
  ...actionsUninstallPhrases(),
  ...cliPhrases(),
  ...clusterPhrases(),
  ...configPhrases(),
  ...consolePhrases(),
  ...doctorPhrases(),
  ...healthPhrases(),
  ...realUserPhrases(),
  ...peoplePhrases(),
  ...powerPhrases(),
  ...probesPhrases(),
  ...revisionsPhrases(),
  ...runnerPhrases(),
  ...sharedPhrases(),
  ...softwarePhrases(),
  ...statesPhrases(),
  ...networksPhrases(),
  ...storagePhrases(),
  ...transportPhrases(),
  ...webPhrases(),
  ...workloadPhrases(),
});

export type PhraseId = keyof ReturnType<typeof allTexts>;

export const {t, phraseOf, phrases} = createPhraseMaker(allTexts);

/** `server1 and server2`. */
export function allOf(names: readonly string[]): Phrase {
  return new Phrase(names.join(' and '), names.join(', '));
}
