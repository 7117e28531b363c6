// restore: brings databases back as they were in a copy, on the running cluster, after a copy of what is there now.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {EvidenceTable, PlanResult, Stage, Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {type ProbeId, readingOf, type Snapshot} from '../../core/snapshot.ts';
import type {ActionContext} from '../action.ts';
import {slurmPlaces} from '../slurm/paths.ts';
import {check, checkOn, never, step} from '../step.ts';
import {backupProgram, backupProgramSteps, copyTimeoutMs, takeStep, upToDate} from './backup.ts';

/** `from`: the copy's name; left out: the newest. `host`: whose; left out: the first that has it. `database`: left out: all. */
export type RestoreInput = {readonly from?: string; readonly host?: string; readonly database?: string};

export const restoreNeeds: readonly ProbeId[] = ['reach', 'host', 'mariadb', 'slurm'];

const stages = {
  look: {id: 'restore-look', title: 'the copy is complete and undamaged', mode: 'parallel'},
  aside: {id: 'restore-aside', title: 'copy what is there now', mode: 'parallel'},
  pause: {id: 'restore-pause', title: 'accounting pauses', mode: 'parallel'},
  load: {id: 'restore-load', title: 'bring the databases back', mode: 'parallel'},
  resume: {id: 'restore-resume', title: 'accounting goes on', mode: 'rolling', when: 'always'},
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
  const what = database ?? 'every database';
  const accounting = database === undefined || database === 'slurm_acct_db' ? writersOf(snapshot, config) : [];
  const steps = [
    ...backupProgramSteps(stages.look.id, copy.on, config),
    lookStep(copy, database),
    takeStep(stages.aside.id, copy.on, 'copy what is there now', copy.name),
    ...accounting.map((on) => accountingStep(stages.pause.id, on, 'stopped', config)),
    loadStep(copy, database, members),
    ...accounting.map((on) => accountingStep(stages.resume.id, on, 'started', config)),
  ];
  return {
    kind: 'plan',
    plan: {
      action: 'restore',
      title: `bring back ${what} as of ${copy.name}`,
      danger: 'destructive',
      target: config.cluster.name,
      stages: Object.values(stages).filter(({id}) => steps.some(({stage}) => stage === id)),
      steps,
      mayLose: `What was written to ${what} after ${copy.name}. What is there now is copied first and can be brought back the same way.`,
      notes: [],
      evidence,
      decidedBy: {on: copy.on, from: copy.name, what, accounting: accounting.join(' ')},
    },
  };
}

/** A copy that was put there by hand is on no list yet: whoever names controller and copy is believed, and the first step looks. */
function chosenCopy(
  {snapshot, config, input: {from, host}}: ActionContext<RestoreInput>,
  members: readonly HostName[],
): Copy | Finding {
  const ready = members.filter((each) => host === undefined || each === host);
  if (ready.length === 0) return against('RestoreNowhere', {hosts: host ?? namesOf(config).join(', ')});
  const [first] = ready;
  if (from !== undefined && host !== undefined && first !== undefined) return {on: first, name: from};
  const found = ready
    .flatMap((on) => copiesOn(snapshot, on).map((name): Copy => ({on, name})))
    .filter(({name}) => from === undefined || name === from)
    .sort((a, b) => b.name.localeCompare(a.name));
  return found[0] ?? against('RestoreNoCopy', {name: from ?? '*', hosts: ready.join(', ')});
}

function copiesOn(snapshot: Snapshot, host: HostName): readonly string[] {
  return seenValue(readingOf(snapshot, 'host', host))?.backups ?? [];
}

function copiesTable(snapshot: Snapshot, config: ClusterConfig): EvidenceTable {
  const rows = namesOf(config).map((host) => {
    const newest = [...copiesOn(snapshot, host)].sort().reverse();
    return [host, newest.length === 0 ? '-' : newest.join(' ')];
  });
  return {head: ['controller', 'copies, the newest first'], rows};
}

function namesOf(config: ClusterConfig): readonly HostName[] {
  return controllersOf(config, 'mariadb').map(({hostname}) => hostname);
}

/** Where slurmdbd runs: slurmctld keeps its messages meanwhile. One that was stopped on purpose stays so. */
function writersOf(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  return controllersOf(config, 'slurm')
    .map(({hostname}) => hostname)
    .filter((host) => seenValue(readingOf(snapshot, 'slurm', host))?.slurmdbd.active === 'active');
}

function against(code: string, params: Finding['params']): Finding {
  return {code, level: 'critical', where: 'cluster', service: 'mariadb', params};
}

function wordsOf({name}: Copy, database: string | undefined): readonly string[] {
  return database === undefined ? [name] : [name, database];
}

function lookStep(copy: Copy, database: string | undefined): Step {
  return step({
    stage: stages.look.id,
    on: copy.on,
    title: `look at the copy ${copy.name}`,
    operation: {kind: 'verify', act: {via: 'exec', argv: [backupProgram, 'check', ...wordsOf(copy, database)]}},
    timeoutMs: 1_800_000,
  });
}

function loadStep(copy: Copy, database: string | undefined, members: readonly HostName[]): Step {
  return step({
    stage: stages.load.id,
    on: copy.on,
    title: `bring back ${database ?? 'every database'}`,
    operation: {
      kind: 'exec',
      argv: [backupProgram, 'restore', ...wordsOf(copy, database)],
      unless: never,
      tells: true,
    },
    after: members.map((host) => checkOn(host, 'galera-synced')),
    timeoutMs: copyTimeoutMs,
  });
}

function accountingStep(stage: string, on: HostName, state: 'started' | 'stopped', config: ClusterConfig): Step {
  const running = check('slurmdbd-runs', {bin: slurmPlaces(config).bin});
  return step({
    stage,
    on,
    title: state === 'started' ? 'start slurmdbd again' : 'stop slurmdbd',
    operation: {kind: 'unit', unit: 'slurmdbd.service', state},
    after: state === 'started' ? [running] : [check('unit-inactive', {unit: 'slurmdbd.service'})],
  });
}
