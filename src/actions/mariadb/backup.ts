// backup and restore of the databases, by copies on the controllers' own disks.

import {galeraEvidence, isSynced} from '../../cluster/galera-bootstrap/evidence.ts';
import {controllersOf, hasSlurmLease} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {EvidenceTable, PlanResult, Stage, Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {isRunning} from '../../core/service.ts';
import {type ProbeId, readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {type ActionContext, unasked} from '../action.ts';
import {render} from '../render.ts';
import {leaseCommand} from '../slurm/lease/command.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check, checkOn, never, step} from '../step.ts';

// Where copies of the databases and settings lie, and what makes them.

export const backupProgram = '/usr/local/lib/hpcha/backup';
export const backupService = 'hpcha-backup.service';
export const backupTimer = 'hpcha-backup.timer';

/** One empty file a complete copy, named like it; read by the host probe. */
export const backupIndex = '/var/lib/hpcha/backups';

/** Made and dropped by the proof that copies can be brought back. */
export const backupProof = 'hpcha_backup_proof';

/** UTC, to the second: 20261218T023000Z. Sorted by name is sorted by age. */
export const backupName = /^\d{8}T\d{6}Z$/;

// The step that copies a controller's databases and settings now, and the controllers on which it makes sense.

/** Milliseconds: a large accounting database on slow disks. */
export const copyTimeoutMs = 4 * 3_600_000;

/** Controllers whose database is up to date, in column order: what another one has may be old. */
export function upToDate(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  return galeraEvidence(snapshot, config).flatMap((each) =>
    each.kind === 'seen' && isSynced(each.facts) ? [each.host] : [],
  );
}

/** `spared`: a copy that stays, though it may be the oldest of those that are kept. */
export function takeStep(stage: string, on: HostName, title: Text, spared?: string): Step {
  return step({
    stage,
    on,
    title,
    operation: {
      kind: 'exec',
      argv: [backupProgram, 'take', ...(spared === undefined ? [] : [spared])],
      unless: never,
      tells: true,
    },
    before: [check('galera-synced')],
    after: [check('file-fresh', {path: backupIndex, seconds: 120})],
    timeoutMs: copyTimeoutMs,
  });
}

// Steps that put the program in place which copies databases and settings, every night and when it is asked to.

/** A plain script and a timer of the controller's own: the nightly copy needs neither a console nor this program. */
export function backupProgramSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const {path, keep, at} = config.backup;
  const data = {
    // Where the path is one mount for all, none may take another's copies for its own.
    path: `${path}/${on}`,
    keep,
    index: backupIndex,
    proof: backupProof,
    script: backupProgram,
    at: at === false ? '02:30' : at,
    settings: settingsOf(config),
    state: relative(slurmPaths(config).state),
    exportState: hasSlurmLease(config) ? leaseCommand('export').join(' ') : '',
  };
  const file = (location: string, template: string, mode: string) => ({
    path: location,
    content: render(`backup/${template}`, data),
    mode,
    owner: 'root',
    group: 'root',
    marks: [],
  });
  const files = [
    file(backupProgram, 'backup.sh', '0755'),
    file(`/etc/systemd/system/${backupService}`, 'backup.service', '0644'),
    file(`/etc/systemd/system/${backupTimer}`, 'backup.timer', '0644'),
  ];
  const nightly =
    at === false ? ({state: 'stopped', enabled: false} as const) : ({state: 'started', enabled: true} as const);
  return [
    step({stage, on, title: t('install the backup script and timer'), operation: {kind: 'files', files}}),
    step({
      stage,
      on,
      title: at === false ? t('disable nightly backups') : t('enable nightly backups'),
      operation: {kind: 'unit', unit: backupTimer, ...nightly},
    }),
  ];
}

/** What `setup` cannot make again as it was: keys and passwords that were made once, and what was changed by hand. */
function settingsOf(config: ClusterConfig): readonly string[] {
  const folders = [
    '/etc/hpcha',
    '/etc/munge',
    slurmPaths(config).etc,
    '/etc/mysql',
    '/etc/redis',
    '/etc/keepalived',
    '/etc/nginx',
  ];
  return folders.map(relative);
}

/** As tar wants them, which then packs no leading slash. */
function relative(path: string): string {
  return path.slice(1);
}

export const backupNeeds: readonly ProbeId[] = ['reach', 'host', 'mariadb'];

const program: Stage = {id: 'backup-program', title: t('install the backup script'), mode: 'parallel'};
const take: Stage = {id: 'backup-take', title: t('back up databases and settings'), mode: 'rolling'};

/** Each controller has a whole copy of its own, so that the loss of one takes none away. Refused where no database is up to date. */
export function planBackup({snapshot, config}: ActionContext<object>): PlanResult {
  const hosts = upToDate(snapshot, config);
  const others = controllersOf(config, 'mariadb').flatMap(({hostname}) => (hosts.includes(hostname) ? [] : [hostname]));
  if (hosts.length === 0) {
    const unseen = unasked(snapshot, 'mariadb');
    return {kind: 'refusal', findings: unseen.length > 0 ? unseen : [about('BackupNowhere', 'critical', {})]};
  }
  return {
    kind: 'plan',
    plan: {
      action: 'backup',
      title: t('back up the databases to {path}', {path: config.backup.path}),
      danger: 'safe',
      target: config.cluster.name,
      stages: [program, take],
      steps: [
        ...hosts.flatMap((on) => backupProgramSteps(program.id, on, config)),
        ...hosts.map((on) => takeStep(take.id, on, t('back up databases and settings'))),
      ],
      mayLose: t('Nothing. Each controller keeps its newest {keep} backups.', {keep: config.backup.keep}),
      notes: others.length === 0 ? [] : [about('BackupLeftOut', 'warning', {hosts: others.join(', ')})],
      decidedBy: {hosts: hosts.join(' ')},
    },
  };
}

function about<Code extends FindingCode>(code: Code, level: Finding['level'], params: FindingParams<Code>): Finding {
  return asFinding({code, level, where: 'cluster', service: 'mariadb', params});
}

// restore: brings databases back as they were in a copy, on the running cluster, after a copy of what is there now.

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
