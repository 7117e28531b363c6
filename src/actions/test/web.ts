// The web scenario of `test`. It reaches every service through each controller's nginx and through the VIP, and then
// runs a complete user session.

import {executablePath} from '../../base/core/executable-path.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import {webServices} from '../../base/core/web/services.ts';
import {testAccount} from '../../base/core/web/test-account.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, slurmNodes} from '../../engine/config/hosts.ts';
import {canHaveFirstRoot} from '../../engine/config/portal-storage.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {check} from '../step.ts';
import {emptyScenario, type Scenario, stage, testStep} from './scenario.ts';

/** Longer than the command's own limit of 150 s, so that it can report what failed. */
const sessionTimeoutMs = 180_000;

const webStages = {
  prove: stage('web', 'prove', t('reach every service through nginx')),
  // These stages run on one host at a time: their test data is cluster-wide, and nginx limits sign-ins per client
  // address.
  prepare: stage('web', 'prepare', t('prepare the test account'), 'rolling'),
  visit: stage('web', 'visit', t('sign in, use files, run a job, receive its events and sign out'), 'rolling'),
  clean: stage('web', 'clean', t('remove the test user, job, files and account'), 'rolling'),
};

/**
 * `account` is a Unix account that exists on all hosts and belongs to no portal user. If it is null, a temporary one is
 * created on the controllers. Without shared storage, files and jobs are not tested, and a note says so.
 */
export function webScenario(config: ClusterConfig, account: string | null = null): Scenario {
  const controllers = controllersWith(config, 'web');
  if (controllers.length === 0) return emptyScenario;
  const {vip} = config.network;
  const services = webServices.map(({name, path}) => `${name}:${path}`);
  const hasVip = controllersWith(config, 'keepalived').length > 0;
  const session = sessionOptions(config, account ?? testAccount.name);
  const roundTrip = (...args: readonly string[]) =>
    [executablePath, 'web-round-trip', ...args, ...session.argv] as const;
  const steps = controllers.flatMap(({hostname: on, ip_address: own}): readonly Step[] => {
    const addresses = hasVip ? [own, vip] : [own];
    const way = hasVip ? vip : own;
    return [
      ...addresses.map((address) =>
        testStep(webStages.prove, {
          on,
          title: t('reach every service through {way}', {way: describeAddress(address, vip)}),
          argv: ['true'],
          after: [check('web-site-answers', {address, services})],
        }),
      ),
      testStep(webStages.prepare, {
        on,
        title:
          session.account === null
            ? t('clean up after earlier tests')
            : t('prepare the account {account}', {account: session.account}),
        argv: roundTrip('prepare'),
      }),
      testStep(webStages.visit, {
        on,
        title: t('sign in, use the portal and sign out through {way}', {way: describeAddress(way, vip)}),
        argv: roundTrip(way),
        timeoutMs: sessionTimeoutMs,
      }),
      testStep(webStages.clean, {on, title: t('remove the test data'), argv: roundTrip('sweep')}),
    ];
  });
  return {...emptyScenario, stages: Object.values(webStages), steps, notes: [session.note]};
}

type SessionOptions = {readonly account: string | null; readonly argv: readonly string[]; readonly note: Finding};

/** The arguments for what the session can test on this cluster, and a note on what it skips or leaves behind. */
function sessionOptions(config: ClusterConfig, account: string): SessionOptions {
  const note = <Code extends FindingCode>(code: Code, params: FindingParams<Code, 'test'>): Finding => {
    return asFinding({code, level: 'info', where: 'cluster', service: 'web', params: {test: 'web', ...params}});
  };
  if (!canHaveFirstRoot(config, account === testAccount.name)) {
    return {account: null, argv: [], note: note('TestWebPartly', {})};
  }
  const args = ['--account', account];
  const partition = config.slurm.partitions.find((each) => each.default) ?? config.slurm.partitions[0];
  const hasSlurm = controllersWith(config, 'slurm').length > 0 && slurmNodes(config).length > 0;
  if (!hasSlurm || partition === undefined) return {account, argv: args, note: note('TestWebWithoutJob', {account})};
  return {account, argv: [...args, '--partition', partition.name], note: note('TestWebTraces', {account})};
}

function describeAddress(address: string, vip: string): Text {
  return address === vip ? t('the VIP') : t('the local nginx');
}
