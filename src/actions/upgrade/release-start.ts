// The last run of a release upgrade. It starts the cluster on the new release with the plan of `setup`, and converts
// the data on the way.

import {controllersOf, hasSlurmLease} from '../../config/order.ts';
import type {Text} from '../../core/message.ts';
import type {PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {shellProgram} from '../command-operations.ts';
import {inOrder, insertBefore, type Part, part} from '../compose.ts';
import {hostnames} from '../hostnames.ts';
import {copyTimeoutMs} from '../mariadb/backup.ts';
import {marksCleared, marksOn, once} from '../progress-markers.ts';
import {allPhases, planSetup} from '../setup.ts';
import {emptyStores} from '../slurm/lease/move-state.ts';
import {accountingHosts} from '../slurm/paths.ts';
import type {Context} from './release-context.ts';
import {accounting, keeperOf} from './release-context.ts';

export function planStart(context: Context, hosts: readonly HostName[]): PlanResult {
  const {
    snapshot,
    config,
    input: {to, mark, emptyQueue},
  } = context;
  const start = planSetup({...context, input: allPhases}, mark);
  if (start.kind !== 'plan') return start;
  const marked = hosts.filter((host) => marksOn(snapshot, host).includes(mark));
  const slurmStep = (title: Text, verb: string): Part =>
    part(
      `upgrade-${verb}`,
      title,
      marked
        .filter((on) => emptyQueue && on === keeperOf(config))
        .map((on) => ({on, title, operation: once(verb, accounting(context, verb)), timeoutMs: copyTimeoutMs})),
    );
  const tables = hostnames(controllersOf(config, 'mariadb'))
    .filter((on) => marked.includes(on))
    .map((on) => ({
      on,
      title: t('upgrade the MariaDB system tables'),
      operation: once('tables', ['mariadb-upgrade', '--skip-write-binlog', '--silent', '--silent']),
      timeoutMs: copyTimeoutMs,
    }));
  // slurmdbd answers when it has converted its database.
  let whole: Part = {
    ...start.plan,
    steps: start.plan.steps.map((each) =>
      each.stage === 'slurm-accounting' ? {...each, timeoutMs: copyTimeoutMs} : each,
    ),
  };
  whole = insertBefore(
    whole,
    /^slurm-state/,
    part('upgrade-tables', t('upgrade the MariaDB system tables'), tables, {mode: 'rolling'}),
    slurmStep(t('archive the old Slurm state and accounting database'), 'empty'),
  );
  if (emptyQueue && hasSlurmLease(config))
    whole = insertBefore(
      whole,
      /^slurm-(accounting|primary)/,
      emptyStores(marked.filter((on) => on === keeperOf(config))),
    );
  if (accountingHosts(config).length > 0)
    whole = insertBefore(whole, /^slurm-primary/, slurmStep(t('import the Slurm accounts and QOS'), 'import'));
  const release = part(
    'upgrade-release',
    t('allow the services to start again'),
    marked.map((on) => ({
      on,
      title: t('allow the services to start again'),
      operation: once('released', shellProgram('upgrade/hold', 'release')),
    })),
  );
  return {
    kind: 'plan',
    plan: {
      ...start.plan,
      ...inOrder(release, whole, marksCleared(marked)),
      action: 'upgrade',
      title: t('start {cluster} on {to}', {cluster: config.cluster.name, to}),
      danger: 'destructive',
      mayLose: t(
        'The services convert their data to the new formats. Afterwards, to load the new kernel, put each controller into maintenance and reboot it, one at a time.',
      ),
    },
  };
}
