// Tells a site's rule against the probe user from an outage, and reports what could therefore not be tried.

import type {Finding} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import {hasFailed, isRecent, type UserCheckName} from '../../../base/core/user-checks.ts';
import {t} from '../../../base/text/phrases.ts';
import type {Observed} from '../../cluster/service-hosts.ts';
import {knownCauseOf} from './causes.ts';
import {runsRealJob} from './checks.ts';
import {type HostResult, hasPassedNow, placeOf, resultsOf} from './results.ts';

/** A site can close these to the probe user on purpose: a second factor, AllowGroups, or limits for unknown accounts. */
const stagesWithRules = ['account', 'ssh', 'home', 'queue', 'start', 'certificate'];
const isRejection = /allocation failure: (?!Unable to contact|Socket|Zero Bytes|Connection|Communication)/;

/**
 * What has never passed may be refused by a rule that does not apply to real users. What has passed and now fails is an
 * outage. With `health.user`, the operator has stated that jobs must be accepted.
 */
export function isRefusedByPolicy({config}: Observed, result: HostResult): boolean {
  const {name, stage = '', error, failures, hasPassed} = result;
  if (failures === 0 || hasPassed) return false;
  const isJobRefused = name === 'job' && config.health?.user === undefined && isRejection.test(error);
  const isOnNode = runsRealJob(name) && stage === 'account';
  return (isJobRefused || (stagesWithRules.includes(stage) && !isOnNode)) && knownCauseOf(name, [result]) === undefined;
}

export function untriedFindings(observed: Observed, checks: readonly UserCheckName[]): readonly Finding[] {
  const refused = checks.flatMap((name) =>
    resultsOf(observed, name).filter((each) => hasFailed(each) && isRefusedByPolicy(observed, each)),
  );
  const groups = Map.groupBy(refused, ({name, stage}) => (name === 'job' && stage !== 'account' ? 'job' : stage));
  const base = {level: 'info', where: 'cluster'} as const;
  const findings = [...groups].map(([group, results]): Finding => {
    const places = [...new Set(results.map(placeOf))];
    const error = results[0]?.error ?? '';
    if (group === 'job')
      return {
        ...base,
        where: places.length === 1 ? (results[0]?.host ?? '') : 'cluster',
        service: 'slurm',
        code: 'UserCheckJobRefused',
        params: {error},
      };
    const names = [...new Set(results.map(({name}) => name))].join(', ');
    return {...base, code: 'UserCheckRefused', params: {name: names, hosts: places.join(', '), error}};
  });
  const why = checks.includes('run') ? whyNoJobRan(observed) : undefined;
  return why === undefined
    ? findings
    : [...findings, {...base, service: 'slurm', code: 'UserCheckNoRoom', params: {why}}];
}

function whyNoJobRan(observed: Observed): Text | undefined {
  const results = [...resultsOf(observed, 'run'), ...resultsOf(observed, 'srun')].filter(isRecent);
  if (results.length === 0 || results.some((each) => hasPassedNow(each) || each.failures > 0)) return undefined;
  return results.some(({untried}) => untried === 'full')
    ? t("users' jobs occupy the nodes or wait for them")
    : t('no node is available to it');
}
