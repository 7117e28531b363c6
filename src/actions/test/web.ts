// The web scenario of `test`. It reaches every service through each controller's nginx and through the VIP, and then
// runs a complete user session.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {Step} from '../../core/plan.ts';
import {testAccount} from '../../core/web/accounts.ts';
import {webServices} from '../../core/web/services.ts';
import {t} from '../../text/phrases.ts';
import {check} from '../step.ts';
import {program} from '../web/paths.ts';
import {act, nothing, type Scenario, stage} from './scenario.ts';

/** Less than its own 150 s would be cut off before it has said what is wrong. */
const visitTimeoutMs = 180_000;

const webStages = {
  prove: stage('web', 'prove', t('reach every service through nginx')),
  // Here and below one after the other: what they make and take away is the cluster's, and nginx counts who signs in by address.
  prepare: stage('web', 'prepare', t('prepare the test account'), 'rolling'),
  visit: stage('web', 'visit', t('sign in, use files, run a job, receive its events and sign out'), 'rolling'),
  clean: stage('web', 'clean', t('remove the test user, job, files and account'), 'rolling'),
};

/**
 * `account`: a Unix account that is on all machines and that nobody signs in with; null: one is made on the controllers for the run.
 * Without shared storage nobody has a place for files or a job's output, so neither is tried, and the note says so.
 */
export function webScenario(config: ClusterConfig, account: string | null = null): Scenario {
  const controllers = controllersOf(config, 'web');
  if (controllers.length === 0) return nothing;
  const {vip} = config.network;
  const services = webServices.map(({name, path}) => `${name}:${path}`);
  const withAddress = controllersOf(config, 'keepalived').length > 0;
  const wish = wishOf(config, account ?? testAccount.name);
  const trip = (...args: readonly string[]) => [program, 'web-round-trip', ...args, ...wish.words] as const;
  const steps = controllers.flatMap(({hostname: on, ip_address: own}): readonly Step[] => {
    const ways = withAddress ? [own, vip] : [own];
    const way = withAddress ? vip : own;
    return [
      ...ways.map((address) =>
        act(webStages.prove, {
          on,
          title: t('reach every service through {way}', {way: nameOf(address, vip)}),
          argv: ['true'],
          after: [check('web-site-answers', {address, services})],
        }),
      ),
      act(webStages.prepare, {
        on,
        title:
          wish.account === null
            ? t('clean up after earlier tests')
            : t('prepare the account {account}', {account: wish.account}),
        argv: trip('prepare'),
      }),
      act(webStages.visit, {
        on,
        title: t('sign in, use the portal and sign out through {way}', {way: nameOf(way, vip)}),
        argv: trip(way),
        timeoutMs: visitTimeoutMs,
      }),
      act(webStages.clean, {on, title: t('remove the test data'), argv: trip('sweep')}),
    ];
  });
  return {...nothing, stages: Object.values(webStages), steps, notes: [wish.note]};
}

type Wish = {readonly account: string | null; readonly words: readonly string[]; readonly note: Finding};

/** What a visit can do here, as words of its command, and what of it stays or is not tried, as a note. */
function wishOf(config: ClusterConfig, account: string): Wish {
  const note = <Code extends FindingCode>(code: Code, params: FindingParams<Code, 'test'>): Finding => {
    return asFinding({code, level: 'info', where: 'cluster', service: 'web', params: {test: 'web', ...params}});
  };
  if (controllersOf(config, 'glusterfs').length === 0) {
    return {account: null, words: [], note: note('TestWebPartly', {})};
  }
  const args = ['--account', account];
  const partition = config.slurm.partitions.find((each) => each.default) ?? config.slurm.partitions[0];
  const hasSlurm = controllersOf(config, 'slurm').length > 0 && config.nodes.compute_nodes.length > 0;
  if (!hasSlurm || partition === undefined) return {account, words: args, note: note('TestWebWithoutJob', {account})};
  return {account, words: [...args, '--partition', partition.name], note: note('TestWebTraces', {account})};
}

function nameOf(address: string, vip: string): Text {
  return address === vip ? t('the VIP') : t('the local nginx');
}
