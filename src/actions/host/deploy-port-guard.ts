// Steps that install the port guard, which keeps ordinary users away from the services that trust their clients.
//
// An address does not identify an account. So the sender's kernel stamps the first packet of a connection if a
// permitted account opens it, and the controllers reject connections without the stamp. Only root can set the stamp. A
// host that lacks its rules is therefore locked out instead of being a way in (docs/security.md#the-port-guard).

import type {Finding} from '../../base/core/finding.ts';
import {memoizeByObject} from '../../base/core/memoize.ts';
import type {Step} from '../../base/core/plan.ts';
import {portGuardTable, portGuardUnit} from '../../base/core/port-guard.ts';
import {glusterdPort} from '../../base/core/ports.ts';
import type {Content} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {addressesOf, clusterAddresses, controllerNamed, controllersWith} from '../../engine/config/hosts.ts';
import {glusterName} from '../../engine/config/networks.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {bootOrdering} from './boot-ordering.ts';
import {brickPorts, guardedServices, guardsGluster} from './service-ports.ts';

const mark = 'hpcha-port-guard';
const script = '/usr/local/lib/hpcha/port-guard';
const stampRulesPath = '/etc/hpcha-stamp.nft';
const guardRulesPath = '/etc/hpcha-guard.nft';
const stampTable = 'hpcha_stamp';

/** The value of the urgent pointer. It is no secret, and means nothing to TCP, because the URG flag is not set. */
const stamp = 0x6870;

const file = (path: string, content: Content, mode = '0644'): RootFile => ({path, content, mode, marks: [mark]});

/** Root, and the variables in which the script of the guard puts the other accounts' UIDs. */
const uidsOf = (accounts: readonly string[]): readonly string[] => [
  '0',
  ...accounts.map((account) => `$uid_${account.replaceAll('-', '_')}`),
];

const rules = memoizeByObject((config: ClusterConfig) => {
  const services = guardedServices(config).map((service) => ({...service, accounts: uidsOf(service.accounts)}));
  const controllers = [...addressesOf(config.nodes.controllers), config.network.vip];
  const bricks = guardsGluster(config) ? brickPorts : null;
  const sending = {table: stampTable, stamp, controllers, bricks};
  const receiving = {
    table: portGuardTable,
    stamp,
    controllers,
    cluster: [...clusterAddresses(config), config.network.vip, ...(config.network.trusted ?? [])],
  };
  return {
    // slurmctld connects to the srun or salloc of root, whose port can be in the range of the bricks.
    controllerStamp: render('prepare/stamp.nft', {...sending, services, brickAccounts: uidsOf(['slurm'])}),
    nodeStamp: render('prepare/stamp.nft', {
      ...sending,
      services: services.filter(({source}) => source === 'cluster'),
      brickAccounts: uidsOf([]),
    }),
    guardWithBricks: render('prepare/guard.nft', {...receiving, services, bricks}),
    guardWithoutBricks: render('prepare/guard.nft', {...receiving, services, bricks: null}),
  };
});

/** Gluster's are the only guarded ports that a compute node or a login node needs. */
export function stampSteps(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  {cloudInit}: {readonly cloudInit: boolean},
): readonly Step[] {
  const isController = controllerNamed(config, on) !== undefined;
  if (!isController && !guardsGluster(config)) return [];
  const {controllerStamp, nodeStamp} = rules(config);
  return [
    filesStep(stage, on, t('install the port guard'), [
      file(script, render('prepare/port-guard.sh', {files: [stampRulesPath, guardRulesPath]}), '0755'),
      file(stampRulesPath, isController ? controllerStamp : nodeStamp),
      file(
        `/etc/systemd/system/${portGuardUnit}`,
        render('prepare/port-guard.service', {script, ordering: bootOrdering(cloudInit)}),
      ),
    ]),
    step({
      stage,
      on,
      title: t('start the port guard'),
      operation: {kind: 'unit', unit: portGuardUnit, state: 'started', enabled: true, clears: [mark]},
    }),
    reloadStep(stage, on, t('load the stamping rules if they changed'), stampTable),
  ];
}

/** These steps come after all hosts stamp their connections, so that a running cluster is not interrupted. */
export function guardSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const {guardWithBricks, guardWithoutBricks} = rules(config);
  const runsGluster = controllerNamed(config, on)?.services.glusterfs === true;
  return [
    filesStep(stage, on, t('write the rules of the port guard'), [
      file(guardRulesPath, runsGluster ? guardWithBricks : guardWithoutBricks),
    ]),
    reloadStep(stage, on, t('load the rules of the port guard if they changed'), portGuardTable),
  ];
}

function reloadStep(stage: string, on: HostName, title: Step['title'], table: string): Step {
  return step({
    stage,
    on,
    title,
    operation: {kind: 'restart', unit: portGuardUnit, mark, how: 'restart'},
    after: [check('command-succeeds', {argv: ['nft', 'list', 'table', 'inet', table]})],
  });
}

/**
 * A firewall appliance between two hosts may clear the stamp. An existing mount would not notice that until it has to
 * connect again, so a new connection is tried now.
 */
export function proveStampSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const servers = controllersWith(config, 'glusterfs').map(glusterName);
  if (servers.length === 0 || !guardsGluster(config)) return [];
  const operation = verifyCommand(shellProgram('host/passes-guard', `${glusterdPort}`, ...servers));
  return [step({stage, on, title: t('check that the port guard admits this host'), operation})];
}

/** `setup` cannot reach the trusted hosts, and a mount there fails only when it next connects. */
export function trustedHostNotes(config: ClusterConfig): readonly Finding[] {
  if ((config.network.trusted ?? []).length === 0 || !guardsGluster(config)) return [];
  const params = {path: stampRulesPath};
  return [{code: 'TrustedHostsNeedStamp', level: 'info', where: 'cluster', service: 'host', params}];
}
