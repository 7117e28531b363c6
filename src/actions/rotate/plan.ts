// Plans `rotate`: replaces one group of secrets while the cluster serves (docs/operate/secrets.md).

import {type Finding, withoutField} from '../../base/core/finding.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import {generatedSecretsDirectory, nextValueSuffix} from '../../base/core/secret.ts';
import {type HostName, isRunning, type ManagedService, serviceTable} from '../../base/core/service.ts';
import {type ProbeId, readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {galeraEvidence} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {isBuiltByOthers} from '../../engine/cluster/ownership.ts';
import {isController, withoutHosts} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {criticalFinding} from '../common-findings.ts';
import {hostnames} from '../hostnames.ts';
import {inputError} from '../input-validation.ts';
import {withVipSshPort} from '../keepalived/vip-ssh-port.ts';
import {splitBrainBlockers} from '../mariadb/split-brain.ts';
import {inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import {platformNotes, platformRefusals} from '../platform-findings.ts';
import {
  progressMarkers,
  removeProgressMarkers,
  rotationMarker,
  runOnce,
  unfinishedWorkBlockers,
} from '../progress-markers.ts';
import {rotationNamed} from './catalogue.ts';
import {type Rotation, storeNewValues} from './rotation.ts';

export type RotateInput = {readonly secret: string};

/** The Runner plans again with the new passwords, so the plan must not depend on the Redis probe. */
export const rotateNeeds: readonly ProbeId[] = ['reach', 'host', 'survey', 'mariadb', 'keepalived'];

/** Slurm's first unit is munge, which keeps running while Slurm is stopped. */
function mainUnitOf(service: ManagedService): string {
  return service === 'slurm' ? 'slurmctld.service' : `${serviceTable[service].units[0]}.service`;
}

/**
 * A rotation begins only on a complete cluster. One that has begun continues with the controllers that are left, because
 * `node replace` waits for it. A controller that returns still has the marker, so the same command then updates it.
 */
export function planRotate({snapshot, config: written, input: {secret}}: ActionContext<RotateInput>): PlanResult {
  const wholeConfig = withVipSshPort(snapshot, written);
  const rotation = rotationNamed(secret);
  const secrets = rotation.secrets(wholeConfig);
  if (secrets.length === 0) throw inputError('rotate', t('this cluster has no secret "{name}"', {name: secret}));
  const marker = rotationMarker(secret);
  const controllers = hostnames(wholeConfig.nodes.controllers);
  const isResumed = controllers.some((host) => progressMarkers(snapshot, host).includes(marker));
  const findings = [
    ...(rotation.services.includes('mariadb') ? splitBrainBlockers(galeraEvidence(snapshot, wholeConfig)) : []),
    ...(isResumed ? [] : blockers(snapshot, wholeConfig, rotation)),
  ];
  if (findings.length > 0) return {kind: 'refusal', findings};
  const unreachable = controllers.filter((host) => surveyOf(snapshot, host) === undefined);
  const config = withoutHosts(wholeConfig, unreachable);
  const hosts = hostnames(config.nodes.controllers);
  const context = {snapshot, config, wholeConfig, isResumed};
  const nodes = rotation.includesNodes ? config.nodes.compute_nodes.filter((node) => !isController(config, node)) : [];
  const title = t('record that the rotation has begun');
  return {
    kind: 'plan',
    plan: {
      action: 'rotate',
      title: isResumed ? t('finish rotating {secret}', {secret}) : t('rotate {secret}', {secret}),
      danger: 'disruptive',
      target: config.cluster.name,
      ...inSequence(
        isResumed ? noStages : (rotation.preconditions?.(context) ?? noStages),
        stageFragment(
          'rotate-begin',
          title,
          hosts.map((on) => ({on, title, operation: runOnce(marker)})),
        ),
        rotation.stages(context),
        stageFragment('rotate-store', t('store the new values'), storeNewValues(config, secrets)),
        deleteStagedValues(hosts),
        removeProgressMarkers(hosts),
      ),
      mayLose: rotation.interruption(),
      notes: [
        ...unreachable.map(
          (where): Finding => ({code: 'RotationSkipsController', level: 'warning', where, params: {secret}}),
        ),
        ...(rotation.includesNodes ? platformNotes(snapshot, config) : []),
      ],
      failAlone: hostnames(nodes),
      decidedBy: {secret, isResumed},
    },
  };
}

function blockers(snapshot: Snapshot, config: ClusterConfig, {services}: Rotation): readonly Finding[] {
  const findings = [...platformRefusals(snapshot, config, []), ...unfinishedWorkBlockers(snapshot, config)];
  // Two rotations share their markers and staged files, so not even an override may mix them.
  if (findings.length > 0) return findings.map((finding) => withoutField(finding, 'overridable'));
  if (isBuiltByOthers(snapshot)) return [{...criticalFinding('ClusterOfOthers', {}), remedy: 'adopt'}];
  return config.nodes.controllers.flatMap(({hostname, services: enabled}) => {
    const units = readingValue(readingOf(snapshot, 'host', hostname))?.units ?? [];
    return services
      .filter((service) => enabled[service])
      .map(mainUnitOf)
      .filter((name) => !isRunning(units.find(({unit}) => unit === name)))
      .map((unit) => criticalFinding('RotationNeedsService', {unit}, hostname));
  });
}

function deleteStagedValues(hosts: readonly HostName[]): PlanFragment {
  const find = ['find', generatedSecretsDirectory, '-name', `*${nextValueSuffix}`] as const;
  const title = t('delete the temporary copies of the new values');
  const operation = {
    kind: 'exec',
    argv: [...find, '-delete'],
    unless: {argv: find, expect: {kind: 'stdout-is', text: ''}},
  } as const;
  return stageFragment(
    'rotate-clean',
    title,
    hosts.map((on) => ({on, title, operation})),
  );
}
