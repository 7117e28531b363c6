// Rotates the CA of Galera in three passes. Any two members trust each other at every moment. A reload gives a server
// its new certificate and adds a CA, but only a restart makes it forget one (Galera 26.4.23).

import type {Check} from '../../base/core/check.ts';
import type {Text} from '../../base/core/message.ts';
import type {ExecOperation} from '../../base/core/operation.ts';
import {generatedSecretPath} from '../../base/core/secret.ts';
import {galeraTlsDirectory} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {arbitratorOf} from '../../engine/cluster/mariadb.ts';
import {controllersWith, observersOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {idempotentProgram, shellProgram, verifyCommand, waitOnly} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {issueHostCertificate} from '../issue-certificate.ts';
import {arbitratorMark} from '../mariadb/deploy-arbitrator.ts';
import {restartSteps} from '../mariadb/deploy-start.ts';
import {isPrimaryAlready, mariadbMark, mariadbUnit} from '../mariadb/server.ts';
import {joinerLimits} from '../mariadb/timeouts.ts';
import {certificateOf} from '../mariadb/tls.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {galeraCa} from '../secret-refs.ts';
import {check} from '../step.ts';
import {servicesMark} from '../web/deploy-files.ts';
import {restartSteps as restartWebServices} from '../web/deploy-units.ts';
import {secretsDirectory} from '../web/paths.ts';
import {newValue, type Rotation, type RotationContext} from './rotation.ts';
import {switchWebServices} from './web.ts';

const newCaPath = generatedSecretPath(newValue(galeraCa).secret);
const portalCaPath = `${secretsDirectory}/db_ca`;

function memberSteps(member: ControllerConfig, title: Text, operation: ExecOperation): readonly HostStep[] {
  const on = member.hostname;
  if (member.services.mariadb) {
    const reload = verifyCommand(shellProgram('mariadb/reload-tls'));
    return [
      {on, title, operation: {...operation, marks: [mariadbMark]}},
      {on, title: t('reload the certificates of Galera'), operation: reload},
    ];
  }
  return [
    {on, title, operation: {...operation, marks: [arbitratorMark]}},
    {
      on,
      title: t('restart the arbitrator if its settings changed'),
      operation: {kind: 'restart', unit: 'garb.service', mark: arbitratorMark, how: 'restart'},
    },
  ];
}

function servers(config: ClusterConfig): readonly ControllerConfig[] {
  return controllersWith(config, 'mariadb');
}

/** A server that was down for the rest of the rotation could not join with its old certificate. */
function rejoinSteps({hostname: on}: ControllerConfig): readonly HostStep[] {
  return [
    {
      on,
      title: t('stop mariadb if it did not become Primary'),
      operation: {kind: 'exec', argv: shellProgram('mariadb/withdraw'), unless: isPrimaryAlready},
      after: [check('command-succeeds', {argv: ['true']})],
    },
    {
      on,
      title: t('start mariadb and join the cluster'),
      operation: {kind: 'unit', unit: mariadbUnit, state: 'started', clears: [mariadbMark]},
      after: [check('galera-synced')],
      ...joinerLimits,
    },
  ];
}

function restartServers({config, wholeConfig, isResumed}: RotationContext): PlanFragment {
  const reachable = hostnames(servers(config));
  const restarts = restartSteps(unassignedStage, reachable, 'required', wholeConfig);
  // A resumed rotation goes on without the controllers that have failed, so the component may be incomplete.
  const canHold = ({name, on, args}: Check): boolean =>
    name !== 'galera-size' &&
    [on, args['with']].every((host) => host === undefined || reachable.includes(String(host)));
  const steps = isResumed
    ? [
        ...servers(config).flatMap(rejoinSteps),
        ...restarts.map((each) => ({...each, before: each.before.filter(canHold), after: each.after.filter(canHold)})),
      ]
    : restarts;
  const title = t('restart the database nodes one at a time');
  return stageFragment('rotate-galera-ca-restart', title, steps, {mode: 'rolling'});
}

/** A server presents its old certificate to SQL clients until it restarts, so the portal trusts both CAs until then. */
function portalTrustsBoth(config: ClusterConfig): PlanFragment {
  const title = t('trust the old and the new CA');
  const operation = {...idempotentProgram('rotate/trust-ca', 'apply', newCaPath, portalCaPath), marks: [servicesMark]};
  const steps = observersOf(config).flatMap((controller) => [
    {on: controller.hostname, title, operation},
    ...restartWebServices(unassignedStage, controller),
  ]);
  return stageFragment('rotate-galera-ca-portal-both', title, steps, {mode: 'rolling'});
}

function portalTrustsNew(config: ClusterConfig): PlanFragment {
  const steps = config.nodes.controllers.flatMap((controller) => switchWebServices(config, controller, [galeraCa]));
  const title = t('restart the web services with the new values');
  return stageFragment('rotate-galera-ca-portal-new', title, steps, {mode: 'rolling'});
}

export const galeraCaRotation: Rotation = {
  secrets: (config) => (servers(config).length > 0 ? [galeraCa] : []),
  services: ['mariadb'],
  interruption: () =>
    t('No stored data. Connections to the restarting node are dropped; the other nodes keep serving.'),
  preconditions({config}) {
    const title = t('check that Galera requires TLS');
    const before = [check('galera-tls', {required: true})];
    return stageFragment(
      'rotate-galera-ca-check',
      title,
      servers(config).map(({hostname: on}) => ({on, title, operation: waitOnly, before})),
    );
  },
  stages(context) {
    const {config, wholeConfig} = context;
    const arbitrator = arbitratorOf(wholeConfig);
    const members = config.nodes.controllers.filter((each) => each.services.mariadb || each === arbitrator);
    const pass = (name: string, title: Text, operation: (member: ControllerConfig) => ExecOperation) =>
      stageFragment(
        `rotate-galera-ca-${name}`,
        title,
        members.flatMap((member) => memberSteps(member, title, operation(member))),
        {mode: 'rolling'},
      );
    return inSequence(
      portalTrustsBoth(config),
      pass('trust', t('trust the old and the new CA'), () =>
        idempotentProgram('rotate/trust-ca', 'apply', newCaPath, `${galeraTlsDirectory}/ca.crt`),
      ),
      pass('issue', t('issue a certificate from the new CA'), (member) =>
        issueHostCertificate(certificateOf(member), newCaPath, 'keep-trusted'),
      ),
      pass('retire', t('stop trusting the old CA'), (member) => issueHostCertificate(certificateOf(member), newCaPath)),
      restartServers(context),
      portalTrustsNew(config),
    );
  },
};
