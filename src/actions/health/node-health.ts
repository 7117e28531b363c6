// Installs the health checks of a compute node with its job scripts and the slurm.conf settings that run them.

import {programText} from '../../assets.ts';
import {
  defaultMaxDrainedPercent,
  defaultMaxPrologSeconds,
  healthReasonPrefix,
  nodeCheckNames,
} from '../../base/core/node-health.ts';
import type {Step} from '../../base/core/plan.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {hasGpus, hasSlurmLease, isController, slurmNodes} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ComputeNodeConfig} from '../../engine/config/schema.ts';
import {hasGluster, homesDirectory, siteMountOf, siteMountsOn} from '../../engine/config/storage.ts';
import type {SiteMount} from '../../engine/config/storage-schema.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {render} from '../render.ts';
import {slurmUid} from '../slurm/deploy-accounts.ts';
import {fence} from '../slurm/lease/deploy-fence.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {siteSlurmValue} from '../slurm/site-text.ts';
import {createsJobDirectories, jobDirectoryScript, jobScriptOptions, jobScripts} from '../software/job-scripts.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';
import {chains, definesNodes, healthScript, noHold, prologScript} from './site-programs.ts';

/** The path in slurm.conf shows whether the site's prolog runs too, so `discover` does not lose that. */
const prologs = {alone: prologScript, withSite: `${scriptsDirectory}/node-and-site-prolog`};

/** For a setting that the site has made in any form, see site-programs.ts. */
export function nodeHealthOptions(
  snapshot: Snapshot,
  config: ClusterConfig,
): Readonly<Record<string, string | number>> {
  const isUnset = (key: string): boolean => siteSlurmValue(snapshot, config, key) === undefined;
  const hasSiteProlog = config.slurm.prolog !== undefined;
  // Slurm drains a node on which the prolog is missing.
  const setsProlog = isUnset('Prolog') && !definesNodes(snapshot, config);
  // slurmctld sends the request to all nodes at once.
  const interval = slurmNodes(config).length <= 1000 ? 30 : 300;
  return {
    ...(isUnset('HealthCheckProgram') && {HealthCheckProgram: healthScript}),
    ...(isUnset('HealthCheckProgram') && isUnset('HealthCheckInterval') && {HealthCheckInterval: interval}),
    ...(setsProlog && {Prolog: hasSiteProlog ? prologs.withSite : prologs.alone}),
    // A job is not at fault for a dead mount, so it waits for another node. A site's prolog may rely on the hold.
    ...(setsProlog && isUnset('SchedulerParameters') && !hasSiteProlog && {SchedulerParameters: noHold}),
    ...jobScriptOptions(snapshot, config),
  };
}

export function nodeHealthSteps(
  stage: string,
  snapshot: Snapshot,
  config: ClusterConfig,
  nodes: readonly ComputeNodeConfig[],
): readonly Step[] {
  const percent = config.health?.max_drained_percent ?? defaultMaxDrainedPercent;
  const maxDrained = Math.ceil((slurmNodes(config).length * percent) / 100);
  const shared = {maxDrained, slurmUid: slurmUid(snapshot, config)};
  const jobDirectory = createsJobDirectories(snapshot, config) ? jobDirectoryScript : null;
  const jobFiles = jobScripts(snapshot, config);
  const prolog = (path: string, siteProlog: string | null): RootFile =>
    script(path, render('health/node-prolog.sh', {health: healthScript, jobDirectory, siteProlog}));
  const prologFiles = [prolog(prologs.alone, null), prolog(prologs.withSite, `${slurmPaths(config).etc}/prolog`)];
  const chainFiles = chains(snapshot, config).flatMap(({setting, path, siteProgram}) => {
    if (setting === 'Prolog') return prolog(path, siteProgram);
    if (setting !== 'HealthCheckProgram') return [];
    return script(path, render('health/node-and-site-health.sh', {health: healthScript, siteProgram}));
  });
  return nodes.map((node) =>
    filesStep(stage, node.hostname, t('install the node health checks'), [
      script(healthScript, render('health/node-health.sh', {...scriptData(snapshot, config, node), ...shared})),
      ...jobFiles,
      ...prologFiles,
      ...chainFiles,
    ]),
  );
}

function script(path: string, content: RootFile['content']): RootFile {
  return {path, content, mode: '0755', marks: []};
}

/** The data has no name or address of the node, so that all nodes of one kind share a step of a large plan. */
function scriptData(snapshot: Snapshot, config: ClusterConfig, node: ComputeNodeConfig): object {
  const {bin, etc, spool} = slurmPaths(config);
  const spoolDirectory = siteSlurmValue(snapshot, config, 'SlurmdSpoolDir') ?? spool;
  const skipped = new Set<string>([
    ...(config.health?.skip ?? []),
    // The hosts of a lab have the hardware of the machine that runs it.
    ...(config.lab ? ['cpus', 'memory'] : []),
    ...(hasGpus(node) ? [] : ['gpus']),
    ...(hasSlurmLease(config) ? [] : ['fence']),
  ]);
  const mountsVolume = isController(config, node)
    ? config.nodes.controllers.some(({hostname, services}) => hostname === node.hostname && services.glusterfs)
    : hasGluster(config);
  const mountsThat = (isWanted: (mount: SiteMount) => boolean): readonly string[] =>
    skipped.has('mounts')
      ? []
      : [
          ...(mountsVolume ? [config.storage.gluster.mount_point] : []),
          ...siteMountsOn(config, node.hostname)
            .filter(isWanted)
            .map(({path}) => path),
        ];
  return {
    slurmBin: bin,
    reasonPrefix: healthReasonPrefix,
    checks: nodeCheckNames.filter((name) => !skipped.has(name)),
    mounts: mountsThat(() => true),
    // A site may well mount its other file systems read-only on the nodes.
    writableMounts: mountsThat((mount) => mount === siteMountOf(config, homesDirectory(config))),
    mtuFunction: programText('health/path-mtu.sh'),
    maxScriptSeconds: config.health?.max_prolog_seconds ?? defaultMaxPrologSeconds,
    cpus: node.cpus ?? 0,
    memory: node.memory ?? 0,
    fence: {rules: fence.rules, unitFile: `${systemdDirectory}/${fence.unit}`},
    gresConf: `${etc}/gres.conf`,
    // Slurm expands %n and %h, and an empty value selects its own default.
    spool: spoolDirectory === '' || spoolDirectory.includes('%') ? '/tmp' : spoolDirectory,
    controllerAddress: config.nodes.controllers[0]?.ip_address ?? '',
  };
}
