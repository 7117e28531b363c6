// Deploys what the Slurm lease needs on every voter: certificates, etcd and the state store (docs/slurm-failover.md).

import {script} from '../../../base/core/argv.ts';
import type {Check} from '../../../base/core/check.ts';
import type {ExecOperation} from '../../../base/core/operation.ts';
import type {Step} from '../../../base/core/plan.ts';
import type {HostName} from '../../../base/core/service.ts';
import {diskUnit, leasePaths, leasePorts, leaseUnits, type SupervisorSettings} from '../../../base/core/slurm-lease.ts';
import type {Snapshot} from '../../../base/core/snapshot.ts';
import {t} from '../../../base/text/phrases.ts';
import {leaseVoters} from '../../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../../engine/config/schema.ts';
import {exitsZero, shellProgram} from '../../command-operations.ts';
import {directoryStep, filesStep, type RootFile} from '../../file-steps.ts';
import {hostnames} from '../../hostnames.ts';
import {issueHostCertificate} from '../../issue-certificate.ts';
import {packageStep} from '../../package-step.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment} from '../../plan-fragment.ts';
import {distributionOn} from '../../platform.ts';
import {programStep} from '../../program-step.ts';
import {render} from '../../render.ts';
import {slurmCa} from '../../secret-refs.ts';
import {check, type StepSpec, step} from '../../step.ts';
import {systemdDirectory} from '../../web/paths.ts';
import {slurmPaths} from '../paths.ts';
import {commandSucceeds, leaseCommand} from './command.ts';
import {diskFiles, movedDisks, newDisks} from './deploy-disks.ts';

const marks = {etcd: 'hpcha-etcd', store: 'hpcha-slurm-store'} as const;

/** What the templates of the lease's units refer to. */
export const leaseUnitData = {
  paths: leasePaths,
  ports: leasePorts,
  units: {...leaseUnits, disks: diskUnit},
  command: leaseCommand().join(' '),
} as const;

export const leaseCaFile: RootFile = {
  path: `${leasePaths.settingsDirectory}/ca.pem`,
  content: [slurmCa, '\n'],
  mode: '0600',
  marks: [],
};

const leaseDaemons = [
  {unit: leaseUnits.etcd, mark: marks.etcd},
  {unit: leaseUnits.store, mark: marks.store},
] as const;

/** The restart markers of the services that read the settings. */
function readerMarks({services}: ControllerConfig): readonly string[] {
  return [marks.store, ...(services.slurm ? ['slurmctld'] : [])];
}

/** The restart markers of the services that read the certificates. */
export function certificateMarks(voter: ControllerConfig): readonly string[] {
  return [marks.etcd, ...readerMarks(voter)];
}

export function issueCertificate(
  voter: ControllerConfig,
  caPath: string,
  ...options: readonly 'keep-trusted'[]
): ExecOperation {
  const certificate = {directory: leasePaths.settingsDirectory, address: voter.ip_address, group: 'etcd'};
  return {...issueHostCertificate(certificate, caPath, ...options), marks: certificateMarks(voter)};
}

/** Restarts etcd and the state store on one voter, if their restart markers are set. */
export function leaseRestarts(on: HostName, afterEtcd: readonly Check[] = []): readonly HostStep[] {
  return leaseDaemons.map(({unit, mark}) => ({
    on,
    title: t('restart {unit} if its configuration has changed', {unit}),
    operation: {kind: 'restart', unit, mark, how: 'restart'},
    after: unit === leaseUnits.etcd ? afterEtcd : [check('slurm-store-ready')],
  }));
}

function supervisorSettings(config: ClusterConfig, {hostname}: ControllerConfig): SupervisorSettings {
  const {etc, sbin, bin, logs} = slurmPaths(config);
  return {
    host: hostname,
    voters: leaseVoters(config).map((voter) => ({
      host: voter.hostname,
      address: voter.ip_address,
      runsSlurmctld: voter.services.slurm,
    })),
    controllerTimeoutSeconds: config.slurm.controller_timeout,
    ...(!config.slurm.wait_for_replication && {waitsForReplication: false}),
    slurmConf: `${etc}/slurm.conf`,
    slurmctld: `${sbin}slurmctld`,
    bin,
    logDirectory: logs,
  };
}

export function leaseFileSteps(stage: string, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const nodeAddresses = config.nodes.compute_nodes.map(({ip_address}) => `${ip_address}\n`).join('');
  return leaseVoters(config).flatMap((voter) => {
    const {hostname: on, ip_address: address} = voter;
    const readers = readerMarks(voter);
    const unit = (name: string, template: string, mark: string) => ({
      path: `${systemdDirectory}/${name}`,
      content: render(template, {...leaseUnitData, host: on, address}),
      mode: '0644',
      marks: [mark],
    });
    const settings = `${JSON.stringify(supervisorSettings(config, voter), null, 2)}\n`;
    return [
      packageStep(stage, on, [...(distributionOn(snapshot, on)?.packages.slurmLease ?? [])]),
      programStep(stage, on, config),
      directoryStep(stage, on, leasePaths.settingsDirectory, '0755'),
      filesStep(stage, on, t('write the settings and units of the Slurm lease'), [
        {path: leasePaths.settings, content: [settings], mode: '0644', marks: readers},
        {path: leasePaths.nodeAddresses, content: [nodeAddresses], mode: '0644', marks: []},
        leaseCaFile,
        ...diskFiles(),
        unit(leaseUnits.etcd, 'slurm/etcd.service', marks.etcd),
        unit(leaseUnits.store, 'slurm/store.service', marks.store),
      ]),
      step({
        stage,
        on,
        title: t('issue the certificate for the Slurm lease'),
        operation: issueCertificate(voter, leaseCaFile.path),
      }),
    ];
  });
}

/**
 * Starts etcd and the stores on all voters. Members that have data start first, so that a new voter joins them instead
 * of creating a second cluster.
 */
export function leaseServices(config: ClusterConfig): PlanFragment {
  const voters = leaseVoters(config);
  const onEach = (spec: (voter: ControllerConfig) => Omit<StepSpec, 'stage' | 'on'>) =>
    voters.map((voter) => ({on: voter.hostname, ...spec(voter)}));
  const membership = ({ip_address}: ControllerConfig): readonly string[] => [
    ...[leasePaths.etcdData, leasePaths.settingsDirectory, `${leasePorts.etcdClient}`, `${leasePorts.etcdPeer}`],
    ip_address,
    ...voters.map((voter) => `${voter.hostname}=${voter.ip_address}`),
  ];
  const isRunningOrNew = '[ ! -d "$1/data/member" ] || systemctl is-active --quiet "$2"';
  return inSequence(
    newDisks(hostnames(voters)),
    stageFragment(
      'slurm-lease-resume',
      t('Slurm: start the existing members of etcd'),
      onEach(() => ({
        title: t('start {unit}', {unit: 'etcd'}),
        operation: {
          kind: 'exec',
          argv: ['systemctl', 'start', leaseUnits.etcd],
          unless: exitsZero(script('hpcha-etcd', isRunningOrNew, leasePaths.etcdData, leaseUnits.etcd)),
        },
      })),
    ),
    stageFragment(
      'slurm-lease-members',
      t('Slurm: update the etcd membership'),
      onEach((voter) => ({
        title: t('make this host a member of etcd'),
        operation: {
          kind: 'exec',
          argv: shellProgram('slurm/etcd-member', 'join', ...membership(voter)),
          unless: exitsZero(shellProgram('slurm/etcd-member', 'check', ...membership(voter))),
        },
        after: [commandSucceeds(['test', '-f', `${leasePaths.etcdData}/cluster.env`])],
        timeoutMs: 240_000,
      })),
      {mode: 'rolling'},
    ),
    stageFragment(
      'slurm-lease-start',
      t('Slurm: etcd and the state stores'),
      leaseDaemons.flatMap(({unit, mark}) =>
        onEach(() => ({
          title: t('start {unit}', {unit}),
          operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: [mark]},
        })),
      ),
    ),
    stageFragment(
      'slurm-lease-restart',
      t('Slurm: restart etcd and the state stores if their files changed'),
      voters.flatMap(({hostname}) => leaseRestarts(hostname)),
      {mode: 'rolling'},
    ),
    movedDisks(hostnames(voters)),
  );
}
