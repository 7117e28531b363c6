// Steps that form the trusted storage pool. The first controller probes the others; existing peers are left unchanged.

import type {Argv} from '../../base/core/argv.ts';
import type {Step} from '../../base/core/plan.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {glusterName, replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {surveyOf} from '../platform.ts';
import {check, checkOn, step} from '../step.ts';

/**
 * `pool list` shows only a peer's first registered name. In a pool formed by other tools, that may be an IP address or
 * an FQDN.
 */
export function peerNamesCommand(snapshot: Snapshot, controllers: readonly ControllerConfig[]): Argv {
  const names = surveyOf(snapshot, controllers[0]?.hostname ?? '')?.glusterPeers ?? [];
  const allUseHostNames = names.every((name) => controllers.some((each) => glusterName(each) === name));
  return allUseHostNames ? ['gluster', 'pool', 'list'] : ['gluster', 'peer', 'status'];
}

export function peerSteps(stage: string, namesStage: string, config: ClusterConfig, peerNames: Argv): readonly Step[] {
  const controllers = controllersWith(config, 'glusterfs');
  const [first, ...others] = controllers;
  if (first === undefined || others.length === 0) return [];
  const connected = {count: others.length};
  return [
    ...others.map((other, index) =>
      step({
        stage,
        on: first.hostname,
        title: t('add {host} as a peer', {host: other.hostname}),
        operation: {
          kind: 'exec',
          argv: ['gluster', '--mode=script', 'peer', 'probe', glusterName(other)],
          unless: {argv: peerNames, expect: {kind: 'stdout-matches', pattern: peerPattern(other)}},
        },
        before: [checkOn(other.hostname, 'port-open', {port: 24007})],
        // The pool is complete only when every member is connected to every other. A one-sided view causes an outage
        // later.
        after:
          index === others.length - 1
            ? controllers.map(({hostname}) => checkOn(hostname, 'gluster-peers-connected', connected))
            : [],
      }),
    ),
    ...others.slice(0, 1).map((second) => registerFirstPeerStep(namesStage, second, first, others.length, peerNames)),
  ];
}

/** The other peers know the first member only by its IP address until one of them probes it by name. */
function registerFirstPeerStep(
  stage: string,
  second: ControllerConfig,
  first: ControllerConfig,
  count: number,
  peerNames: Argv,
): Step {
  return step({
    stage,
    on: second.hostname,
    title: t('register {host} by host name', {host: first.hostname}),
    operation: {
      kind: 'exec',
      argv: ['gluster', '--mode=script', 'peer', 'probe', glusterName(first)],
      unless: {
        argv: peerNames,
        expect: {kind: 'stdout-matches', pattern: `\\s${escapeDots(glusterName(first))}\\s`},
      },
    },
    before: [check('gluster-peers-connected', {count})],
  });
}

function peerPattern(peer: ControllerConfig): string {
  return `\\s(${escapeDots(glusterName(peer))}|${escapeDots(replicationAddress(peer))})\\s`;
}

function escapeDots(text: string): string {
  return text.replaceAll('.', '\\.');
}
