// Turns the results of the watch over real users into findings.

import type {Finding} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import {isRealUserCheck, type RealUserCheck} from '../../../base/core/real-users.ts';
import {compressHostlist} from '../../../base/core/slurm-hostlist.ts';
import {hasFailed, type UserCheckName} from '../../../base/core/user-checks.ts';
import {t} from '../../../base/text/phrases.ts';
import type {Observed} from '../../cluster/service-hosts.ts';
import {checkMeanings} from './checks.ts';
import {cluesOf} from './clues.ts';
import {type HostResult, placeOf, resultsOf} from './results.ts';

const codes = {
  accounts: 'UserAccountUnusable',
  associations: 'UserHasNoAssociation',
  submissions: 'UserJobsRejected',
  launches: 'UserJobsFailAtStart',
  waiting: 'UserJobsNeverStart',
  refusals: 'UserLoginsRefused',
} as const;

const criticalShareOfUsers = 0.2;
/** These are inferred from what users did, and were not tried. */
const inferred: readonly RealUserCheck[] = ['launches', 'waiting'];

/** The same fault of the same users on several hosts is one finding. */
export function realUserFindings(observed: Observed, checks: readonly UserCheckName[]): readonly Finding[] {
  return checks.filter(isRealUserCheck).flatMap((name) => {
    const failed = resultsOf(observed, name).filter(hasFailed);
    const groups = Map.groupBy(failed, ({stage, users, place}) => `${stage} ${users} ${place === undefined}`);
    return [...groups.values()].flatMap((same) =>
      same.slice(0, 1).map((first) => findingOf(observed, name, first, same)),
    );
  });
}

function findingOf(observed: Observed, name: RealUserCheck, first: HostResult, same: readonly HostResult[]): Finding {
  const {users = '', share = 0, place, error: detail} = first;
  const hosts = place === undefined ? t('several hosts') : compressHostlist(same.map(placeOf).sort());
  // The stage is a kind of fault here, which the message has already named.
  const withoutStages = same.map(({stage: _stage, ...rest}) => rest);
  const clues = cluesOf(observed, name, withoutStages);
  return {
    code: codes[name],
    level: share > criticalShareOfUsers && !inferred.includes(name) ? 'critical' : 'warning',
    where: place !== undefined && same.length === 1 ? place : 'cluster',
    service: checkMeanings[name].services[0],
    params: {users, hosts, detail, clues, problem: accountProblem(first)},
  };
}

function accountProblem({stage, error: detail}: HostResult): Text {
  switch (stage) {
    case 'unknown':
      return t('the user is unknown there');
    case 'lookup':
      return t('the lookup of users hangs or fails');
    case 'ids':
      return t('its UID or GID differs from that on the other hosts ({detail})', {detail});
    case 'expired':
      return t('it has expired');
    case 'shell':
      return t('the shell {detail} is missing or refuses logins', {detail});
    case 'home':
      return t('the home directory is missing or not writable ({detail})', {detail});
    default:
      return detail;
  }
}
