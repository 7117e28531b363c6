// The plan of `restore`: loads a backup into the running Galera cluster, after backing up the current data.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding, FindingCode, FindingParams} from '../../core/finding.ts';
import type {EvidenceTable, PlanResult, Stage, Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {type ProbeId, readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check, checkOn, never, step} from '../step.ts';
import {backupProgram} from './backup-files.ts';
import {about, copyTimeoutMs, takeStep, upToDate} from './backup-steps.ts';
import {backupProgramSteps} from './deploy-backup.ts';

/** `from`: the copy's name; left out: the newest. `host`: whose; left out: the first that has it. `database`: left out: all. */
export type RestoreInput = {readonly from?: string; readonly host?: string; readonly database?: string};

export const restoreNeeds: readonly ProbeId[] = ['reach', 'host', 'mariadb', 'slurm'];

const stages = {
  look: {id: 'restore-look', title: t('verify the backup'), mode: 'parallel'},
  aside: {id: 'restore-aside', title: t('back up the current data'), mode: 'parallel'},
  pause: {id: 'restore-pause', title: t('pause accounting'), mode: 'parallel'},
  load: {id: 'restore-load', title: t('restore the databases'), mode: 'parallel'},
  resume: {id: 'restore-resume', title: t('resume accounting'), mode: 'rolling', when: 'always'},
} as const satisfies Record<string, Stage>;

type Copy = {readonly on: HostName; readonly name: string};

/** Refused where no database is up to date, and where nobody has such a copy. */
export function planRestore(context: ActionContext<RestoreInput>): PlanResult {
  const {snapshot, config, input} = context;
  const evidence = copiesTable(snapshot, config);
  const members = upToDate(snapshot, config);
  const copy = chosenCopy(context, members);
  if ('code' in copy) return {kind: 'refusal', findings: [copy], evidence};
  const {database} = input;
  const what = database ?? t('all databases');
  const accounting = database === undefined || database === 'slurm_acct_db' ? writersOf(snapshot, config) : [];
  const steps = [
    ...backupProgramSteps(stages.look.id, copy.on, config),
    inspectStep(copy, database),
    takeStep(stages.aside.id, copy.on, t('back up the current data'), copy.name),
    ...accounting.map((on) => accountingStep(stages.pause.id, on, 'stopped', config)),
    loadStep(copy, database, members),
    ...accounting.map((on) => accountingStep(stages.resume.id, on, 'started', config)),
  ];
  return {
    kind: 'plan',
    plan: {
      action: 'restore',
      title: t('restore {database} from backup {name}', {database: what, name: copy.name}),
      danger: 'destructive',
      target: config.cluster.name,
      stages: Object.values(stages).filter(({id}) => steps.some(({stage}) => stage === id)),
      steps,
      mayLose: t(
        'Changes to {what} after backup {name}. The current data is backed up first and can be restored the same way.',
        {what, name: copy.name},
      ),
      notes: [],
      evidence,
      decidedBy: {on: copy.on, from: copy.name, what: String(what), accounting: accounting.join(' ')},
    },
  };
}

/** A copy that was put there by hand is on no list yet: whoever names controller and copy is believed, and the first step looks. */
function chosenCopy(
  {snapshot, config, input: {from, host}}: ActionContext<RestoreInput>,
  members: readonly HostName[],
): Copy | Finding {
  const ready = members.filter((each) => host === undefined || each === host);
  if (ready.length === 0) return blocker('RestoreNowhere', {hosts: host ?? namesOf(config).join(', ')});
  const [first] = ready;
  if (from !== undefined && host !== undefined && first !== undefined) return {on: first, name: from};
  const found = ready
    .flatMap((on) => copiesOn(snapshot, on).map((name): Copy => ({on, name})))
    .filter(({name}) => from === undefined || name === from)
    .sort((a, b) => b.name.localeCompare(a.name));
  return found[0] ?? blocker('RestoreNoCopy', {name: from ?? '*', hosts: ready.join(', ')});
}

function copiesOn(snapshot: Snapshot, host: HostName): readonly string[] {
  return seenValue(readingOf(snapshot, 'host', host))?.backups ?? [];
}

function copiesTable(snapshot: Snapshot, config: ClusterConfig): EvidenceTable {
  const rows = namesOf(config).map((host) => {
    const newest = [...copiesOn(snapshot, host)].sort().reverse();
    return [host, newest.length === 0 ? '-' : newest.join(' ')];
  });
  return {head: [t('controller'), t('backups (newest first)')], rows};
}

function namesOf(config: ClusterConfig): readonly HostName[] {
  return controllersOf(config, 'mariadb').map(({hostname}) => hostname);
}

/** Where slurmdbd runs: slurmctld keeps its messages meanwhile. One that was stopped on purpose stays so. */
function writersOf(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  return controllersOf(config, 'slurm')
    .map(({hostname}) => hostname)
    .filter((host) => isRunning(seenValue(readingOf(snapshot, 'slurm', host))?.slurmdbd));
}

function blocker<Code extends FindingCode>(code: Code, params: FindingParams<Code>): Finding {
  return about(code, 'critical', params);
}

function argsOf({name}: Copy, database: string | undefined): readonly string[] {
  return database === undefined ? [name] : [name, database];
}

function inspectStep(copy: Copy, database: string | undefined): Step {
  return step({
    stage: stages.look.id,
    on: copy.on,
    title: t('verify backup {name}', {name: copy.name}),
    operation: {kind: 'verify', act: {via: 'exec', argv: [backupProgram, 'check', ...argsOf(copy, database)]}},
    timeoutMs: 1_800_000,
  });
}

function loadStep(copy: Copy, database: string | undefined, members: readonly HostName[]): Step {
  return step({
    stage: stages.load.id,
    on: copy.on,
    title: t('restore {database}', {database: database ?? t('all databases')}),
    operation: {
      kind: 'exec',
      argv: [backupProgram, 'restore', ...argsOf(copy, database)],
      unless: never,
      tells: true,
    },
    after: members.map((host) => checkOn(host, 'galera-synced')),
    timeoutMs: copyTimeoutMs,
  });
}

function accountingStep(stage: string, on: HostName, state: 'started' | 'stopped', config: ClusterConfig): Step {
  const running = check('slurmdbd-runs', {bin: slurmPaths(config).bin});
  return step({
    stage,
    on,
    title: state === 'started' ? t('start slurmdbd again') : t('stop slurmdbd'),
    operation: {kind: 'unit', unit: 'slurmdbd.service', state},
    after: state === 'started' ? [running] : [check('unit-inactive', {unit: 'slurmdbd.service'})],
  });
}
