// Phase 4: deploys Slurm with redundant controllers, accounting on Galera, and the compute nodes.

import {maxConcurrentHosts} from '../../base/core/concurrency.ts';
import type {PackageSet} from '../../base/core/distribution.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import {serviceTable} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {
  accountingHosts,
  controllersWith,
  hasManualSlurmFailover,
  hasSlurmLease,
  isLoginNode,
  isSameHost,
} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ComputeNodeConfig} from '../../engine/config/schema.ts';
import {userChecks} from '../health/deploy-user-checks.ts';
import {nodeHealthSteps} from '../health/node-health.ts';
import {chains, withHealthChecks} from '../health/site-programs.ts';
import {hostnames} from '../hostnames.ts';
import {packageStep} from '../package-step.ts';
import {slurmAccess} from '../people/slurm-access.ts';
import type {Phase, PhasePart} from '../phase.ts';
import {inSequence, type PlanFragment} from '../plan-fragment.ts';
import {distributionOn, plannedComputeNodes, plannedSlurmNodes} from '../platform.ts';
import {createModuleTree} from '../software/deploy.ts';
import {cgroupConf, derivedOptions, slurmConf} from './conf.ts';
import {defaultMemoryPerCpu, runsWithoutDefaultMemory} from './default-memory.ts';
import {accountingWatchSteps} from './deploy-accounting-watch.ts';
import {accountStep, accountsBeforePackages, defaultSlurmAccount} from './deploy-accounts.ts';
import {associationSteps, resourceLimitSteps} from './deploy-associations.ts';
import {
  accountingSteps,
  controllerSteps,
  idleSupervisorRestarts,
  nodeSteps,
  restartSteps,
  stateSteps,
} from './deploy-daemons.ts';
import {
  configurationSteps,
  type Daemon,
  directorySteps,
  reopenLogsStep,
  slurmdbdConfStep,
  unitSteps,
  unmaskSteps,
} from './deploy-files.ts';
import {gpuNotes, gpuSteps, lacksGpus} from './deploy-gpus.ts';
import {disableSlurmdStep, noJobsOnLoginNodesSteps} from './deploy-login.ts';
import {mungeHosts, mungeSituation, mungeSteps} from './deploy-munge.ts';
import {pamAdopt} from './deploy-pam-adopt.ts';
import {slurmRefusals} from './deploy-refusals.ts';
import {registrationSteps} from './deploy-registration.ts';
import {siteFileSteps} from './deploy-site.ts';
import {firstController} from './first-controller.ts';
import {jobServices} from './job-services.ts';
import {loginFenceSteps} from './lease/deploy-fence.ts';
import {leaseFileSteps, leaseServices} from './lease/deploy-lease.ts';
import {resetFenceTerms, stateIntoStores, stateOutOfStores} from './lease/move-state.ts';
import {retireControllerSteps, stopOtherKindStep} from './manual/deploy-manual.ts';
import {slurmPaths} from './paths.ts';
import {cannotUseCgroups, processTracking, trackingNotes} from './process-tracking.ts';
import {removeUnusedFilesStep} from './remove-unused-files.ts';
import {revokedAssociationNotes} from './revoked-associations.ts';
import {jobProtectionSteps, validationSteps} from './validate-settings.ts';

const validationStage: Stage = {id: 'slurm-try', title: t('Slurm: validate the settings'), mode: 'parallel'};

const installStages: readonly Stage[] = [
  {id: 'slurm-ground', title: t('Slurm: packages, accounts, files'), mode: 'parallel', atOnce: maxConcurrentHosts},
  {id: 'slurm-munge', title: t('Slurm: munge'), mode: 'parallel', atOnce: maxConcurrentHosts},
];

const daemonStages: readonly Stage[] = [
  {id: 'slurm-accounting', title: t('Slurm: accounting daemons'), mode: 'rolling'},
  {id: 'slurm-cluster', title: t('Slurm: register the cluster'), mode: 'parallel'},
  {id: 'slurm-restart-idle', title: t('Slurm: restart slurmctld if its files changed'), mode: 'parallel'},
  {id: 'slurm-primary', title: t('Slurm: start the primary controller'), mode: 'parallel'},
  {id: 'slurm-standbys', title: t('Slurm: start the standby controllers'), mode: 'parallel'},
  {id: 'slurm-nodes', title: t('Slurm: compute nodes'), mode: 'parallel', atOnce: maxConcurrentHosts},
  {id: 'slurm-restart-accounting', title: t('Slurm: restart slurmdbd if its files changed'), mode: 'rolling'},
  {id: 'slurm-restart', title: t('Slurm: restart slurmctld if its files changed'), mode: 'rolling'},
  {
    id: 'slurm-restart-nodes',
    title: t('Slurm: restart slurmd if its files changed'),
    mode: 'parallel',
    atOnce: maxConcurrentHosts,
  },
  {id: 'slurm-limits', title: t('Slurm: limits on GPUs and other resources'), mode: 'parallel'},
  {id: 'slurm-nodes-ready', title: t('Slurm: wait for the compute nodes'), mode: 'parallel'},
];

export const slurmPhase: Phase = {
  number: serviceTable.slurm.phase,
  name: 'slurm',
  title: {en: 'Slurm', ko: 'Slurm'},
  plan: planSlurm,
};

function planSlurm(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  if (controllersWith(config, 'slurm').length === 0)
    return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const blockers = slurmRefusals(snapshot, config);
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const nodes = plannedSlurmNodes(snapshot, config);
  const munge = mungeSituation(snapshot, config);
  const tracking = processTracking(snapshot, config);
  const stateExport = stateOutOfStores(snapshot, config);
  const stateSetup = inSequence(jobServices(snapshot, config), statePart(snapshot, config));
  const access = slurmAccess(snapshot, config);
  const pam = pamAdopt(snapshot, config);
  const modules = createModuleTree(config);
  const checks = userChecks(snapshot, config);
  return {
    kind: 'part',
    // The state leaves the stores before slurm.conf changes, and is in its place before any daemon starts.
    stages: [
      validationStage,
      ...stateExport.stages,
      ...installStages,
      ...stateSetup.stages,
      ...daemonStages,
      ...access.stages,
      ...pam.stages,
      ...modules.stages,
      ...checks.stages,
    ],
    steps: [
      ...fileSteps(snapshot, config, nodes),
      ...mungeSteps('slurm-munge', munge, mungeHosts(snapshot, config), new Set(hostnames(nodes))),
      ...accountingSteps(snapshot, config),
      ...associationSteps('slurm-cluster', config),
      ...resourceLimitSteps('slurm-limits', config),
      ...gpuSteps(snapshot, config, nodes),
      ...idleSupervisorRestarts(snapshot, config),
      ...controllerSteps(config, firstController(snapshot, config)),
      ...nodeSteps(
        config,
        nodes,
        nodes.filter((node) => !lacksGpus(snapshot, node)),
      ),
      ...restartSteps(config, nodes),
      ...hostnames(controllersWith(config, 'slurm')).map((on) => removeUnusedFilesStep('slurm-standbys', on, config)),
      ...stateSetup.steps,
      ...stateExport.steps,
      ...access.steps,
      ...pam.steps,
      ...modules.steps,
      ...checks.steps,
    ],
    notes: [
      ...notes(snapshot, config),
      ...gpuNotes(snapshot, nodes, tracking),
      ...trackingNotes(snapshot, config),
      ...revokedAssociationNotes(snapshot, config),
    ],
    decidedBy: {munge: munge.kind, tracking, nodes: compressHostlist(hostnames(nodes))},
  };
}

/** With the lease, the state is in the state stores. Otherwise it is in a directory on the volume. */
function statePart(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  if (hasSlurmLease(config))
    return inSequence(leaseServices(config), stateIntoStores(config), resetFenceTerms(snapshot, config));
  const stops = hostnames(controllersWith(config, 'slurm')).map((on) => stopOtherKindStep('slurm-state', on, config));
  return {
    stages: [{id: 'slurm-state', title: t('Slurm: shared state'), mode: 'parallel'}],
    steps: [...stateSteps(config), ...stops, ...retireControllerSteps('slurm-state', config)],
  };
}

function fileSteps(snapshot: Snapshot, config: ClusterConfig, nodes: readonly ComputeNodeConfig[]): readonly Step[] {
  const stage = 'slurm-ground';
  const tracking = processTracking(snapshot, config);
  const conf = slurmConf(config, tracking, derivedOptions(snapshot, config)).join('');
  const texts = {
    slurm: [withHealthChecks(conf, chains(snapshot, config))],
    cgroup: cgroupConf(config, tracking),
  };
  const paths = slurmPaths(config);
  const usesPrefix = paths.prefix !== null;
  const packages = (host: string, set: PackageSet) =>
    packageStep(stage, host, distributionOn(snapshot, host)?.packages[usesPrefix ? 'munge' : set] ?? []);
  const slurmdbdHosts = accountingHosts(config);
  const controllers = controllersWith(config, 'slurm');
  const allLoginNodes = hostnames(config.nodes.compute_nodes.filter(isLoginNode));
  const loginNodes = hostnames(plannedComputeNodes(snapshot, config).filter(isLoginNode));
  // Accounts with the site's own IDs must exist before the packages create them with the default IDs.
  const chosen = accountsBeforePackages(snapshot, config);
  const earlyAccountSteps = (host: string) => chosen.map((each) => accountStep(stage, host, each));
  const defaultAccounts = chosen.some(({name}) => name === 'slurm') ? [] : [defaultSlurmAccount];
  const accountAndDirectorySteps = (host: string, isComputeNode: boolean) => [
    ...defaultAccounts.map((each) => accountStep(stage, host, each)),
    ...directorySteps(stage, host, config, isComputeNode),
  ];
  const daemonSteps = (host: string, names: readonly Daemon[]) => [
    ...siteFileSteps(stage, host, snapshot, config, names),
    ...configurationSteps(stage, host, paths, texts, names),
    ...names.flatMap((name) => unitSteps(stage, host, snapshot, config, name)),
    ...(names.includes('slurmd') ? registrationSteps(stage, host, config) : []),
    ...(names.length > 0 ? [reopenLogsStep(stage, host)] : []),
  ];
  return [
    ...validationSteps('slurm-try', texts, snapshot, config),
    ...jobProtectionSteps('slurm-try', texts, snapshot, config),
    ...noJobsOnLoginNodesSteps('slurm-try', allLoginNodes, snapshot, config),
    // These come before the units that run the supervisor.
    ...(hasSlurmLease(config) ? leaseFileSteps(stage, snapshot, config) : []),
    // These come before the slurm.conf that names them.
    ...nodeHealthSteps(stage, snapshot, config, nodes),
    ...controllers.flatMap((controller) => {
      const host = controller.hostname;
      const isAlsoComputeNode = nodes.some((node) => isSameHost(node, controller));
      return [
        ...earlyAccountSteps(host),
        packages(host, 'slurmController'),
        ...(isAlsoComputeNode ? [packages(host, 'slurmCompute')] : []),
        ...accountAndDirectorySteps(host, isAlsoComputeNode),
        ...daemonSteps(host, isAlsoComputeNode ? ['slurmctld', 'slurmd'] : ['slurmctld']),
        ...(isAlsoComputeNode ? unmaskSteps(stage, host) : []),
        ...(slurmdbdHosts.includes(controller) ? slurmdbdFileSteps(stage, host, snapshot, config) : []),
        ...accountingWatchSteps(stage, snapshot, host, config),
      ];
    }),
    ...nodes
      .filter((node) => !controllers.some((each) => isSameHost(each, node)))
      .flatMap(({hostname}) => [
        ...earlyAccountSteps(hostname),
        packages(hostname, 'slurmCompute'),
        ...accountAndDirectorySteps(hostname, true),
        ...daemonSteps(hostname, ['slurmd']),
      ]),
    ...loginNodes.flatMap((hostname) => [
      disableSlurmdStep(stage, hostname),
      ...earlyAccountSteps(hostname),
      packages(hostname, 'slurmLogin'),
      ...accountAndDirectorySteps(hostname, false),
      ...daemonSteps(hostname, []),
      ...loginFenceSteps(stage, hostname, config),
    ]),
  ];
}

function slurmdbdFileSteps(stage: string, host: string, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  return [slurmdbdConfStep(stage, host, snapshot, config), ...unitSteps(stage, host, snapshot, config, 'slurmdbd')];
}

function notes(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const base = {level: 'warning', where: 'cluster', service: 'slurm', params: {}} as const;
  const found: Finding[] = [];
  const slurmdbdCount = accountingHosts(config).length;
  if (config.slurm.accounting && slurmdbdCount === 0) found.push({...base, code: 'SlurmNoAccounting'});
  const megabytes = defaultMemoryPerCpu(snapshot, config);
  if (megabytes !== undefined && runsWithoutDefaultMemory(snapshot, config))
    found.push({...base, code: 'SlurmDefaultMemoryAdded', params: {megabytes}});
  if (hasManualSlurmFailover(config)) found.push({...base, code: 'SlurmTwoControllers'});
  if (slurmdbdCount === 1) found.push({...base, code: 'SlurmOneAccountingHost'});
  if (config.slurm.process_tracking === 'cgroup' && cannotUseCgroups(snapshot, config))
    found.push({...base, code: 'SlurmJobsNotConfined'});
  return found;
}
