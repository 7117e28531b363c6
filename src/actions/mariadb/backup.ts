// backup: copies the databases and settings of every controller whose database is up to date, one after the other, now.

import {galeraEvidence, isSynced} from '../../cluster/galera-bootstrap/evidence.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {PlanResult, Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId, Snapshot} from '../../core/snapshot.ts';
import type {ActionContext} from '../action.ts';
import {unasked} from '../action.ts';
import {render} from '../render.ts';
import {slurmPlaces} from '../slurm/paths.ts';
import {check, never, step} from '../step.ts';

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
export function takeStep(stage: string, on: HostName, title: string, spared?: string): Step {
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
    state: relative(slurmPlaces(config).state),
  };
  const file = (place: string, template: string, mode: string) => ({
    path: place,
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
    step({stage, on, title: 'write the program that copies the databases', operation: {kind: 'files', files}}),
    step({
      stage,
      on,
      title: at === false ? 'copy them only when asked to' : 'copy them every night',
      operation: {kind: 'unit', unit: backupTimer, ...nightly},
    }),
  ];
}

/** What `setup` cannot make again as it was: keys and passwords that were made once, and what was changed by hand. */
function settingsOf(config: ClusterConfig): readonly string[] {
  const places = [
    '/etc/hpcha',
    '/etc/munge',
    slurmPlaces(config).etc,
    '/etc/mysql',
    '/etc/redis',
    '/etc/keepalived',
    '/etc/nginx',
  ];
  return places.map(relative);
}

/** As tar wants them, which then packs no leading slash. */
function relative(path: string): string {
  return path.slice(1);
}

export const backupNeeds: readonly ProbeId[] = ['reach', 'host', 'mariadb'];

const program: Stage = {id: 'backup-program', title: 'the program that copies', mode: 'parallel'};
const take: Stage = {id: 'backup-take', title: 'copy databases and settings', mode: 'rolling'};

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
      title: `copy the databases to ${config.backup.path}`,
      danger: 'safe',
      target: config.cluster.name,
      stages: [program, take],
      steps: [
        ...hosts.flatMap((on) => backupProgramSteps(program.id, on, config)),
        ...hosts.map((on) => takeStep(take.id, on, 'copy databases and settings')),
      ],
      mayLose: `Nothing: each controller keeps its newest ${config.backup.keep} copies.`,
      notes: others.length === 0 ? [] : [about('BackupLeftOut', 'warning', {hosts: others.join(', ')})],
      decidedBy: {hosts: hosts.join(' ')},
    },
  };
}

function about(code: string, level: Finding['level'], params: Finding['params']): Finding {
  return {code, level, where: 'cluster', service: 'mariadb', params};
}
