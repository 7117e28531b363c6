// The way to a distribution's next release. Everything stops: two series of slurmctld cannot share a state, nor all of MariaDB a cluster.

import {controllerNamed, controllersOf, hasSlurmLease, slurmClusterName} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv} from '../../core/argv.ts';
import {shownVersion, slurmSeries, slurmSuccessors, type Versions} from '../../core/capabilities.ts';
import {distributionNamed, releaseBefore} from '../../core/distribution.ts';
import type {Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {EvidenceTable, PlanResult} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {foldHosts} from '../../core/slurm-conf.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {planEverything} from '../archive/backup.ts';
import {
  act,
  everyTime,
  hostnames,
  inOrder,
  insertBefore,
  marksCleared,
  marksOn,
  objection,
  once,
  type Part,
  part,
  untried,
} from '../compose.ts';
import {brickOwners} from '../glusterfs/deploy-volume.ts';
import {unmountStep} from '../glusterfs/leave.ts';
import {copyTimeoutMs, upToDate} from '../mariadb/backup.ts';
import {distributionOn, plannedHosts, platformNotes, surveyOf} from '../platform.ts';
import {allPhases, planSetup} from '../setup.ts';
import {goneSettings} from '../slurm/deploy-site.ts';
import {emptyStores} from '../slurm/lease/move-state.ts';
import {accountingHosts, slurmPaths} from '../slurm/paths.ts';
import {check, converge, type StepSpec, shellProgram, timeouts} from '../step.ts';
import {planStop} from '../stop.ts';

type Context = ActionContext<{readonly to: string; readonly emptyQueue: boolean; readonly mark: string}>;
type Spec = Omit<StepSpec, 'stage'>;

const heldUnits = [
  'glusterd',
  'mariadb',
  'garb',
  'redis-server',
  'redis-server@6380',
  'redis-sentinel',
  'slurmctld',
  'slurmdbd',
  'slurmd',
  'keepalived',
  'hpcha-web@',
  'hpcha-gluster-ready',
  'hpcha-gluster-keep-mounted',
].map((name) => `${name}.service`);

export function planRelease(context: Context): PlanResult {
  const {
    snapshot,
    config,
    input: {to, mark},
  } = context;
  const hosts = hostnames(plannedHosts(snapshot, config));
  const has = (name: string) => (host: HostName) => marksOn(snapshot, host).includes(name);
  const old = hosts.filter((host) =>
    has(mark)(host) ? !has('installed')(host) : surveyOf(snapshot, host)?.os.codename !== to,
  );
  if (old.length === 0)
    return hosts.some(has(mark))
      ? planStart(context, hosts)
      : {kind: 'refusal', findings: [objection('UpgradeThere', {to})]};
  const controllers = old.filter((host) => controllerNamed(config, host) !== undefined);
  const isBegun = controllers.length === 0 || hosts.some(has(mark));
  const from = releaseBefore(to) ?? '';
  const far = old.filter((host) => !has(mark)(host) && surveyOf(snapshot, host)?.os.codename !== from);
  const findings =
    far.length > 0
      ? [objection('UpgradeSkipsRelease', {hosts: foldHosts(far), from, to})]
      : isBegun
        ? []
        : objections(context);
  if (findings.length > 0) return {kind: 'refusal', findings, evidence: versionsTable(context)};
  const stop = controllers.every(has('held')) ? undefined : planStop({...context, input: {}});
  if (stop?.kind === 'refusal') return stop;
  const nodes = old.filter((host) => !controllers.includes(host) && !has('held')(host));
  return {
    kind: 'plan',
    plan: {
      action: 'upgrade',
      title: t('upgrade {cluster} to {to}', {cluster: config.cluster.name, to}),
      danger: 'destructive',
      target: config.cluster.name,
      continues: true,
      ...inOrder(
        part(
          'upgrade-fetch',
          t('download the packages'),
          old
            .filter((host) => !has(mark)(host))
            .map((on) =>
              fetchStep(
                on,
                from,
                to,
                isBegun || context.input.emptyQueue ? [] : slurmSuccessors(versionsNow(context)?.slurm ?? ''),
              ),
            ),
        ),
        isBegun ? inOrder() : preparation(context),
        part(
          'upgrade-nodes',
          t('stop slurmd and unmount the volume on the compute nodes'),
          nodes.flatMap((on) => [
            {
              on,
              title: t('stop {unit}', {unit: 'slurmd'}),
              operation: converge('members/retire', 'retire', 'slurmd.service', 'hpcha-gluster-keep-mounted.service'),
            },
            unmountStep(on, config),
          ]),
        ),
        stop?.plan ?? inOrder(),
        part(
          'upgrade-hold',
          t('block all services from starting (before this stage, roll back with start)'),
          old.flatMap((on) => [
            {on, title: t('record the progress'), operation: once(mark)},
            {
              on,
              title: t('block the services from starting, even after a reboot'),
              operation: once(
                'held',
                shellProgram('upgrade/hold', 'hold', config.storage.gluster.mount_point, ...heldUnits),
              ),
            },
          ]),
        ),
        part(
          'upgrade-packages',
          t('upgrade the packages (to roll back, restore the backup on the old release)'),
          old.flatMap((on) => [
            {
              on,
              title: t('switch the APT sources to {to}', {to}),
              operation: once('switched', shellProgram('upgrade/sources', 'switch', from, to)),
              timeoutMs: timeouts.packages,
            },
            upgradeStep(on),
            {
              on,
              title: t('restart services that still run the old version'),
              operation: once('installed', ['systemctl', 'try-restart', 'munge*.service', 'chrony*.service']),
            },
          ]),
        ),
      ),
      mayLose: t(
        'All services are down for 10 to 30 minutes, or longer if Slurm has a large database to convert. After the packages are installed, the only rollback is a restore from the backup.',
      ),
      notes: [
        ...platformNotes(snapshot, config),
        ...(hosts.some((host) => surveyOf(snapshot, host)?.os.id === 'ubuntu') ? [untried] : []),
        ...(context.input.emptyQueue
          ? [
              {
                ...objection('UpgradeForgets', {folder: exportFolder(context)}, keeperOf(config)),
                level: 'warning' as const,
              },
            ]
          : []),
      ],
      evidence: versionsTable(context),
      decidedBy: {to},
    },
  };
}

function objections(context: Context): readonly Finding[] {
  const {
    snapshot,
    config,
    input: {to, emptyQueue},
  } = context;
  // What would refuse the start afterwards has to be known before the stop.
  const start = planSetup({...context, input: allPhases});
  const found = start.kind === 'refusal' ? [...start.findings] : [];
  if (upToDate(snapshot, config).length < controllersOf(config, 'mariadb').length)
    found.push(objection('MembersNotServing', {service: 'MariaDB'}));
  if (controllersOf(config, 'slurm').length === 0) return found;
  const queue = seenValue(snapshot.shared.slurmCluster)?.jobsByState;
  if (queue === undefined) return [...found, objection('MembersNotServing', {service: 'Slurm'})];
  const states = jobsInTheWay(emptyQueue);
  const count = Object.entries(queue).reduce(
    (sum, [state, jobs]) => sum + (states.includes(state.toLowerCase()) ? jobs : 0),
    0,
  );
  if (count > 0) found.push(objection('UpgradeJobs', {count, states: states.join()}));
  const next = distributionNamed(to)?.versions.slurm;
  if (next === undefined || config.slurm.prefix !== undefined) return found;
  const [now, wanted] = [slurmSeries(versionsNow(context)?.slurm ?? ''), slurmSeries(next)];
  const between = slurmSuccessors(now).filter((each) => slurmSuccessors(each).includes(wanted));
  if (!emptyQueue && !between.includes(now))
    found.push(objection('UpgradeSlurmTooFar', {now, wanted, between: between.join(' / '), to}));
  return [...found, ...goneSettings(snapshot, config, next)];
}

function jobsInTheWay(emptyQueue: boolean): readonly string[] {
  return ['running', 'suspended', 'completing', 'configuring', ...(emptyQueue ? ['pending'] : [])];
}

function preparation(context: Context): Part {
  const {config, input} = context;
  const on = keeperOf(config);
  const {volume_name: volume, replica_count} = config.storage.gluster;
  const [brick] = hostnames(brickOwners(config));
  return inOrder(
    copiesFirst(context),
    part(
      'upgrade-healed',
      t('wait for the volume to heal'),
      brick === undefined || replica_count === 1
        ? []
        : [
            {
              on: brick,
              title: t('wait until no heal entries are pending'),
              operation: act(['true']),
              after: [check('gluster-heal-zero', {volume})],
            },
          ],
    ),
    part(
      'upgrade-queue',
      t('prevent new jobs from starting'),
      on === undefined
        ? []
        : [
            ...(input.emptyQueue && accountingHosts(config).length > 0
              ? [
                  {
                    on,
                    title: t('export the Slurm accounts and job history'),
                    ...everyTime(accounting(context, 'export')),
                    timeoutMs: copyTimeoutMs,
                  },
                ]
              : []),
            {
              on,
              title: t('prevent new jobs from starting'),
              ...everyTime(
                shellProgram(
                  'upgrade/close-queue',
                  slurmPaths(config).bin,
                  input.emptyQueue ? 'INACTIVE' : 'DOWN',
                  jobsInTheWay(input.emptyQueue).join(),
                ),
              ),
            },
          ],
    ),
  );
}

function planStart(context: Context, hosts: readonly HostName[]): PlanResult {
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

/** Where Slurm is asked, and its exports lie. */
function keeperOf(config: ClusterConfig): HostName | undefined {
  return (accountingHosts(config).at(-1) ?? controllersOf(config, 'slurm')[0])?.hostname;
}

function exportFolder({config, input}: Context): string {
  return `${config.backup.path}/slurm-before-${input.to}`;
}

function accounting(context: Context, verb: string): Argv {
  return shellProgram(
    'upgrade/accounting',
    verb,
    exportFolder(context),
    slurmClusterName(context.config),
    slurmPaths(context.config).state,
  );
}

function versionsNow({snapshot, config}: Context): Versions | undefined {
  return distributionOn(snapshot, keeperOf(config) ?? config.nodes.controllers[0]?.hostname ?? '')?.versions;
}

function versionsTable(context: Context): EvidenceTable {
  const both = [versionsNow(context), distributionNamed(context.input.to)?.versions];
  const programs = ['slurm', 'mariadb', 'glusterfs', 'redis', 'keepalived'] as const;
  return {
    head: [t('program'), t('now'), t('after the upgrade')],
    rows: programs.map((name) => [name, ...both.map((versions) => shownVersion(versions?.[name] ?? '?'))]),
  };
}

/** Fails, with nothing changed, where the sources have a Slurm that is not among `slurm`; empty: any. */
export function fetchStep(on: HostName, from: string, to: string, slurm: readonly string[]): Spec {
  return {
    on,
    title: t('download the packages'),
    operation: act(shellProgram('upgrade/sources', 'fetch', from, to, ...slurm)),
    timeoutMs: timeouts.packages,
  };
}

export function upgradeStep(on: HostName): Spec {
  return {
    on,
    title: t('upgrade the packages'),
    operation: {kind: 'package', names: [], upgrade: true},
    timeoutMs: copyTimeoutMs,
  };
}

export function copiesFirst(context: ActionContext<object>): Part {
  const copies = planEverything({...context, input: {}});
  return copies.kind === 'plan' ? copies.plan : inOrder();
}
