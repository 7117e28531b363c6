// Phase 2: Galera on every database controller; first bootstrap, cold start or join as decided by what was seen.

import {galeraEvidence, galeraName} from '../../cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf, galeraSize} from '../../cluster/mariadb.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Check} from '../../core/operation.ts';
import type {Stage, Step} from '../../core/plan.ts';
import {isReservedDatabaseUser} from '../../core/quoting.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {Phase, PhasePart} from '../action.ts';
import {archiveSetup} from '../archive/deploy.ts';
import {check, checkOn, step} from '../step.ts';
import {backupProgramSteps} from './backup.ts';
import {accountSteps} from './deploy-accounts.ts';
import {decideGalera, type GaleraDecision} from './deploy-decide.ts';
import {recoveryStage, recoverySteps} from './deploy-recovery.ts';
import {
  arbitratorSteps,
  isPrimaryAlready,
  mariadbMark,
  mariadbUnit,
  serverSteps,
  serversTogether,
} from './deploy-server.ts';
import {bootstrapTimeoutMs, joinerLimits} from './timeouts.ts';

// Steps that make the first component: only on the node the decision names, only while everybody else is at rest.

/**
 * `galera_new_cluster` runs in a transient unit, so that a lost ssh connection cannot leave it half done; its exit code is no
 * proof in older versions, the checks are (docs/services.md#galera-bootstrap-steps).
 */
export function bootstrapSteps(
  stage: string,
  decision: Exclude<GaleraDecision, {kind: 'refuse'}>,
  config: ClusterConfig,
): readonly Step[] {
  if (decision.kind === 'join') return [];
  const {on} = decision;
  const hosts = controllersOf(config, 'mariadb').map(({hostname}) => hostname);
  return [
    step({
      stage,
      on,
      title:
        decision.kind === 'first-bootstrap'
          ? t('bootstrap the new cluster')
          : t('bootstrap from the node that stopped last'),
      operation: {
        kind: 'exec',
        argv: ['systemd-run', '--unit=hpcha-galera-bootstrap', '--collect', '--wait', '--quiet', 'galera_new_cluster'],
        unless: isPrimaryAlready,
      },
      before: evidenceChecks(decision, hosts),
      after: [check('galera-primary'), check('galera-synced'), serversTogether(1, config)],
      timeoutMs: bootstrapTimeoutMs,
    }),
    step({
      stage,
      on,
      title: t('enable mariadb at boot'),
      operation: {kind: 'unit', unit: mariadbUnit, state: 'started', enabled: true, clears: [mariadbMark]},
    }),
  ];
}

/** Looked at again at that moment, on every database controller: one that cannot be asked stops it. */
function evidenceChecks(decision: GaleraDecision, hosts: readonly string[]): readonly Check[] {
  const rest = hosts.map((host) => checkOn(host, 'galera-at-rest'));
  if (decision.kind === 'first-bootstrap') return [...rest, ...hosts.map((host) => checkOn(host, 'galera-fresh'))];
  return [...rest, check('galera-safe-to-bootstrap')];
}

// Steps around the very first joins: rsync copies the still unused database, because mariabackup's script sleeps 10 s a node.

/** In /run: whatever happens to this run, the next boot knows nothing of it. */
const directory = '/run/systemd/system/mariadb.service.d';
const file = `${directory}/hpcha-first-transfer.conf`;

/**
 * rsync locks its donor, which matters to nobody while the first bootstrap (B7) is under way. The configured method stays
 * mariabackup; `wsrep_sst_mariabackup` has a fixed `sleep 10` before it streams (10.11.19, measured: 13.7 s a join, 10 of them
 * asleep).
 */
export function useFirstTransfer(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('use rsync for the first SST'),
    operation: {
      kind: 'file',
      path: file,
      content: ['[Service]\nEnvironment=MYSQLD_OPTS=--wsrep-sst-method=rsync\n'],
      mode: '0644',
      owner: 'root',
      group: 'root',
    },
  });
}

/** Also where a run died before this step. */
export function endFirstTransfer(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('restore the configured SST method'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', `rm -f ${file} && systemctl daemon-reload`],
      unless: {argv: ['test', '-e', file], expect: {kind: 'exit', codes: [1]}},
    },
  });
}

// Steps that start the missing nodes and restart changed ones: always one at a time, each seen Synced before the next.

/**
 * Nodes that are up already are in the list too: their unit is seen to be started and enabled, nothing is done to them.
 * One state transfer at a time, so that one donor and one serving node remain.
 */
export function joinSteps(
  stage: string,
  first: HostName,
  up: readonly HostName[],
  config: ClusterConfig,
  isFirstBootstrap: boolean,
): readonly Step[] {
  const hosts = controllersOf(config, 'mariadb').map(({hostname}) => hostname);
  const others = hosts.filter((host) => host !== first || up.includes(first));
  return others.flatMap((on) => {
    const running = up.includes(on);
    const join = step({
      stage,
      on,
      title: running ? t('keep the database node running') : t('join the cluster'),
      operation: {
        kind: 'unit',
        unit: mariadbUnit,
        state: 'started',
        enabled: true,
        ...(running ? {} : {clears: [mariadbMark]}),
      },
      before: running ? [] : [checkOn(first, 'galera-synced'), check('galera-no-foreign-data')],
      after: [check('galera-synced'), check('galera-same-cluster', {as: first})],
      ...joinerLimits,
    });
    const prepared = isFirstBootstrap ? [useFirstTransfer(stage, on)] : [];
    return [...prepared, join, endFirstTransfer(stage, on)];
  });
}

/**
 * Handlers: they act only where a mark says that a running server's settings changed. The complete cluster must be Synced
 * before each, so that never two are missing; the first controller, where accounting writes, comes last (docs/services.md#galera-restart).
 */
export function restartSteps(stage: string, up: readonly HostName[], config: ClusterConfig): readonly Step[] {
  const hosts = controllersOf(config, 'mariadb').map(({hostname}) => hostname);
  const size = galeraSize(config);
  const complete = hosts.flatMap((host) => [checkOn(host, 'galera-synced'), checkOn(host, 'galera-size', {size})]);
  return [...hosts]
    .reverse()
    .filter((host) => up.includes(host))
    .map((on) =>
      step({
        stage,
        on,
        title: t('restart the database node if its settings changed'),
        operation: {kind: 'restart', unit: mariadbUnit, mark: mariadbMark, how: 'restart'},
        before: complete,
        after: [check('galera-synced'), check('galera-size', {size})],
        ...joinerLimits,
      }),
    );
}

// What the operator should know about the database cluster beside its steps, and account names that cannot be used.

export function galeraNotes(config: ClusterConfig): readonly Finding[] {
  const servers = controllersOf(config, 'mariadb').length;
  const even = servers % 2 === 0 && arbitratorOf(config) === undefined;
  return [
    ...(even ? [note('GaleraEvenWithoutArbitrator', {servers})] : []),
    ...(config.database.flush_at_commit === 1
      ? []
      : [note('GaleraFlushNotDurable', {value: config.database.flush_at_commit})]),
  ];
}

export function reservedAccount(config: ClusterConfig): readonly Finding[] {
  if (!isReservedDatabaseUser(config.database.user)) return [];
  return [{...note('DatabaseUserReserved', {user: config.database.user}), level: 'critical'}];
}

function note<Code extends FindingCode>(code: Code, params: FindingParams<Code>): Finding {
  return asFinding({code, level: 'warning', where: 'cluster', service: 'mariadb', params});
}

const stages = {
  server: {id: 'mariadb-server', title: t('install and configure MariaDB'), mode: 'parallel'},
  bootstrap: {id: 'mariadb-bootstrap', title: t('start the first database node'), mode: 'parallel'},
  accounts: {id: 'mariadb-accounts', title: t('create the databases and accounts'), mode: 'parallel'},
  join: {id: 'mariadb-join', title: t('join the other database nodes'), mode: 'rolling'},
  arbitrator: {id: 'mariadb-arbitrator', title: t('start the arbitrator'), mode: 'parallel'},
  restart: {id: 'mariadb-restart', title: t('restart database nodes whose settings changed'), mode: 'rolling'},
} as const satisfies Record<string, Stage>;

export const mariadbPhase: Phase = {
  number: 2,
  name: 'mariadb',
  title: {en: 'MariaDB', ko: 'MariaDB'},
  plan: planMariadb,
};

function planMariadb(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const controllers = controllersOf(config, 'mariadb');
  if (controllers.length === 0) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const evidence = galeraEvidence(snapshot, config);
  const decision = decideGalera(evidence, galeraName(config));
  const reserved = reservedAccount(config);
  if (reserved.length > 0) return {kind: 'refusal', findings: reserved};
  if (decision.kind === 'refuse') return {kind: 'refusal', findings: decision.findings};
  const up = decision.kind === 'join' ? decision.primary : [];
  const first = up[0] ?? (decision.kind === 'join' ? undefined : decision.on);
  if (first === undefined) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const archive = archiveSetup(config);
  return {
    kind: 'part',
    stages: [...Object.values(stages), ...archive.stages, recoveryStage],
    steps: [
      ...controllers.flatMap((controller) => [
        ...serverSteps(stages.server.id, controller, evidence, snapshot, config),
        ...backupProgramSteps(stages.server.id, controller.hostname, config),
      ]),
      ...bootstrapSteps(stages.bootstrap.id, decision, config),
      ...accountSteps(stages.accounts.id, first, config),
      ...joinSteps(stages.join.id, first, up, config, decision.kind === 'first-bootstrap'),
      ...arbitratorSteps(stages.arbitrator.id, first, snapshot, config),
      ...restartSteps(stages.restart.id, up, config),
      ...archive.steps,
      ...recoverySteps(config),
    ],
    notes: galeraNotes(config),
    decidedBy: {...decidedBy(decision), size: galeraSize(config), arbitrator: arbitratorOf(config)?.hostname ?? 'none'},
  };
}

function decidedBy(decision: Exclude<GaleraDecision, {kind: 'refuse'}>): Readonly<Record<string, string>> {
  if (decision.kind === 'join') return {row: decision.row, primary: decision.primary.join(' ')};
  return {row: decision.row, on: decision.on};
}
