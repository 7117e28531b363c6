// Phase 2: deploys Galera on every database controller. The observed state decides between a first bootstrap, a cold
// start and a join.

import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../base/core/finding.ts';
import type {Stage} from '../../base/core/plan.ts';
import {type HostName, serviceTable} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {isReservedDatabaseUser} from '../../base/core/unusable-values.ts';
import {t} from '../../base/text/phrases.ts';
import {galeraEvidence} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {galeraName} from '../../engine/cluster/galera-name.ts';
import {arbitratorOf, galeraSize} from '../../engine/cluster/mariadb.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {archiveSetup, deleteLeftoversStep} from '../archive/deploy.ts';
import {hostnames} from '../hostnames.ts';
import type {Phase, PhasePart} from '../phase.ts';
import {noStages, type PlanFragment} from '../plan-fragment.ts';
import {checkOn} from '../step.ts';
import {accountSteps} from './deploy-accounts.ts';
import {arbitratorSteps} from './deploy-arbitrator.ts';
import {backupSetupSteps} from './deploy-backup.ts';
import {decideGalera, type GaleraDecision} from './deploy-decide.ts';
import {recoveryStage, recoverySteps} from './deploy-recovery.ts';
import {laterOptionsStep, replicationSettingsStep} from './deploy-replication.ts';
import {restartMarks, serverSteps} from './deploy-server.ts';
import {bootstrapSteps, joinSteps, restartSteps} from './deploy-start.ts';
import {dumpPasswordNotes, dumpPasswordSteps} from './dump-password.ts';
import {mariadbMark} from './server.ts';
import {firstTlsMode, oldProviderBlockers} from './tls.ts';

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
  replication: {id: 'mariadb-replication', title: t('configure replication'), mode: 'parallel'},
  bootstrap: {id: 'mariadb-bootstrap', title: t('start the first database node'), mode: 'parallel'},
  accounts: {id: 'mariadb-accounts', title: t('create the databases and accounts'), mode: 'parallel'},
  join: {id: 'mariadb-join', title: t('join the other database nodes'), mode: 'rolling'},
  arbitrator: {id: 'mariadb-arbitrator', title: t('start the arbitrator'), mode: 'parallel'},
  restart: {id: 'mariadb-restart', title: t('restart database nodes whose settings changed'), mode: 'rolling'},
} as const satisfies Record<string, Stage>;

const tlsStages = {
  settings: {id: 'mariadb-tls', title: t('require TLS for replication'), mode: 'parallel'},
  arbitrator: {id: 'mariadb-tls-arbitrator', title: t('require TLS on the arbitrator'), mode: 'parallel'},
  restart: {id: 'mariadb-tls-restart', title: t('restart the database nodes to require TLS'), mode: 'rolling'},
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
  const oldProviders = oldProviderBlockers(evidence);
  if (oldProviders.length > 0) return {kind: 'refusal', findings: oldProviders};
  const runningHosts = decision.kind === 'join' ? decision.primary : [];
  const first = runningHosts[0] ?? (decision.kind === 'join' ? undefined : decision.on);
  if (first === undefined) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const archive = archiveSetup(config);
  const tls = firstTlsMode(evidence);
  const secondPass = tls === 'optional' ? requireTls(first, snapshot, config) : noStages;
  return {
    kind: 'part',
    stages: [...Object.values(stages), ...secondPass.stages, ...archive.stages, recoveryStage],
    steps: [
      ...controllers.flatMap((controller) => [
        laterOptionsStep(stages.server.id, controller.hostname),
        ...serverSteps(stages.server.id, controller, evidence, snapshot, config),
        ...dumpPasswordSteps(stages.server.id, controller.hostname, config),
        ...backupSetupSteps(stages.server.id, controller.hostname, config),
        deleteLeftoversStep(stages.server.id, controller.hostname, config),
      ]),
      ...evidence.map((node) =>
        replicationSettingsStep(stages.replication.id, node.host, tls, restartMarks(node), config),
      ),
      ...bootstrapSteps(stages.bootstrap.id, decision, config),
      ...accountSteps(stages.accounts.id, first, config),
      ...joinSteps(stages.join.id, first, runningHosts, config),
      ...arbitratorSteps(stages.arbitrator.id, first, tls, snapshot, config),
      ...restartSteps(stages.restart.id, runningHosts, tls, config),
      ...secondPass.steps,
      ...archive.steps,
      ...recoverySteps(config),
    ],
    notes: [...galeraNotes(config), ...dumpPasswordNotes(config)],
    decidedBy: {...decidedBy(decision), size: galeraSize(config), arbitrator: arbitratorOf(config)?.hostname ?? 'none'},
  };
}

/** The second rolling restart. If it is interrupted, no server is without TLS, so the next plan finishes it in one pass. */
function requireTls(primaryHost: HostName, snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  const hosts = hostnames(controllersWith(config, 'mariadb'));
  const allUseTls = hosts.map((host) => checkOn(host, 'galera-tls'));
  return {
    stages: Object.values(tlsStages),
    steps: [
      ...hosts.map((on) => ({
        ...replicationSettingsStep(tlsStages.settings.id, on, 'required', [mariadbMark], config),
        before: allUseTls,
      })),
      ...arbitratorSteps(tlsStages.arbitrator.id, primaryHost, 'required', snapshot, config),
      ...restartSteps(tlsStages.restart.id, hosts, 'required', config),
    ],
  };
}

function decidedBy(decision: Exclude<GaleraDecision, {kind: 'refuse'}>): Readonly<Record<string, string>> {
  if (decision.kind === 'join') return {row: decision.row, primary: decision.primary.join(' ')};
  return {row: decision.row, on: decision.on};
}
