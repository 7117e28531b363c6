// Phase 2: deploys Galera on every database controller. The observed state decides between a first bootstrap, a cold
// start and a join.

import {galeraEvidence} from '../../cluster/galera-bootstrap/evidence.ts';
import {galeraName} from '../../cluster/galera-name.ts';
import {arbitratorOf, galeraSize} from '../../cluster/mariadb.ts';
import {controllersWith} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Stage} from '../../core/plan.ts';
import {serviceTable} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {isReservedDatabaseUser} from '../../core/unusable-values.ts';
import {t} from '../../text/phrases.ts';
import {archiveSetup} from '../archive/deploy.ts';
import type {Phase, PhasePart} from '../phase.ts';
import {accountSteps} from './deploy-accounts.ts';
import {arbitratorSteps} from './deploy-arbitrator.ts';
import {backupScriptSteps} from './deploy-backup.ts';
import {decideGalera, type GaleraDecision} from './deploy-decide.ts';
import {recoveryStage, recoverySteps} from './deploy-recovery.ts';
import {serverSteps} from './deploy-server.ts';
import {bootstrapSteps, joinSteps, restartSteps} from './deploy-start.ts';
import {dumpPasswordNotes, dumpPasswordSteps} from './dump-password.ts';

export function galeraNotes(config: ClusterConfig): readonly Finding[] {
  const servers = controllersWith(config, 'mariadb').length;
  const isEvenWithoutArbitrator = servers % 2 === 0 && arbitratorOf(config) === undefined;
  return [
    ...(isEvenWithoutArbitrator ? [note('GaleraEvenWithoutArbitrator', {servers})] : []),
    ...(config.database.flush_at_commit === 1
      ? []
      : [note('GaleraFlushNotDurable', {value: config.database.flush_at_commit})]),
  ];
}

export function reservedAccountBlockers(config: ClusterConfig): readonly Finding[] {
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
  number: serviceTable.mariadb.phase,
  name: 'mariadb',
  title: {en: 'MariaDB', ko: 'MariaDB'},
  plan: planMariadb,
};

function planMariadb(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const controllers = controllersWith(config, 'mariadb');
  if (controllers.length === 0) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const evidence = galeraEvidence(snapshot, config);
  const decision = decideGalera(evidence, galeraName(config));
  const reserved = reservedAccountBlockers(config);
  if (reserved.length > 0) return {kind: 'refusal', findings: reserved};
  if (decision.kind === 'refuse') return {kind: 'refusal', findings: decision.findings};
  const runningHosts = decision.kind === 'join' ? decision.primary : [];
  const first = runningHosts[0] ?? (decision.kind === 'join' ? undefined : decision.on);
  if (first === undefined) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const archive = archiveSetup(config);
  return {
    kind: 'part',
    stages: [...Object.values(stages), ...archive.stages, recoveryStage],
    steps: [
      ...controllers.flatMap((controller) => [
        ...serverSteps(stages.server.id, controller, evidence, snapshot, config),
        ...dumpPasswordSteps(stages.server.id, controller.hostname, config),
        ...backupScriptSteps(stages.server.id, controller.hostname, config),
      ]),
      ...bootstrapSteps(stages.bootstrap.id, decision, config),
      ...accountSteps(stages.accounts.id, first, config),
      ...joinSteps(stages.join.id, first, runningHosts, config, decision.kind === 'first-bootstrap'),
      ...arbitratorSteps(stages.arbitrator.id, first, snapshot, config),
      ...restartSteps(stages.restart.id, runningHosts, config),
      ...archive.steps,
      ...recoverySteps(config),
    ],
    notes: [...galeraNotes(config), ...dumpPasswordNotes(config)],
    decidedBy: {...decidedBy(decision), size: galeraSize(config), arbitrator: arbitratorOf(config)?.hostname ?? 'none'},
  };
}

function decidedBy(decision: Exclude<GaleraDecision, {kind: 'refuse'}>): Readonly<Record<string, string>> {
  if (decision.kind === 'join') return {row: decision.row, primary: decision.primary.join(' ')};
  return {row: decision.row, on: decision.on};
}
