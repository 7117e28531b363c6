// What describes the rotation of one group of secrets, and the steps that all rotations share.
//
// The new value of a configured secret is the one in the configuration. The new value of `generated.NAME` is
// `generated.NAME.next`, which replaces it at the end. No plan needs an old value, because the hosts' own files have it.
// A rotation can therefore be repeated from any point.

import type {Text} from '../../base/core/message.ts';
import {
  type Content,
  generatedPrefix,
  generatedSecretPath,
  generatedSecretsDirectory,
  nextValueSuffix,
  type SecretRef,
  secretsIn,
} from '../../base/core/secret.ts';
import type {HostName, ManagedService} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {type HostStep, type PlanFragment, unassignedStage} from '../plan-fragment.ts';

export type RotationContext = {
  readonly snapshot: Snapshot;
  /** Without the controllers that a resumed rotation cannot reach. */
  readonly config: ClusterConfig;
  readonly wholeConfig: ClusterConfig;
  readonly isResumed: boolean;
};

export type Rotation = {
  /** Empty if the cluster does not use them. */
  secrets(config: ClusterConfig): readonly SecretRef[];
  /** The services that must be running on all their controllers before the rotation begins. */
  readonly services: readonly ManagedService[];
  /** Whether compute and login nodes have these secrets too. */
  readonly includesNodes?: true;
  /** What users will notice. */
  interruption(): Text;
  /** Checks that run before the rotation counts as begun. */
  preconditions?(context: RotationContext): PlanFragment;
  stages(context: RotationContext): PlanFragment;
};

export function isGenerated({secret}: SecretRef): boolean {
  return secret.startsWith(generatedPrefix);
}

export function newValue(ref: SecretRef): SecretRef {
  return isGenerated(ref) ? {...ref, secret: `${ref.secret}${nextValueSuffix}`} : ref;
}

/** Of the files that `setup` writes, this writes those that hold one of the secrets, with the new value. */
export function writeNewValues(
  on: HostName,
  files: readonly RootFile[],
  secrets: readonly SecretRef[],
): readonly HostStep[] {
  const affected = files
    .filter(({content}) => secrets.some(({secret}) => secretsIn(content).includes(secret)))
    .map((file) => ({
      ...file,
      content: file.content.map((part) => (typeof part === 'string' ? part : newValue(part))),
    }));
  return affected.length === 0 ? [] : [filesStep(unassignedStage, on, t('write the new values'), affected)];
}

/** Programs read a new value from this file, because arguments are not secret. It is deleted at the end. */
export function stagedPath(name: string): string {
  return `${generatedSecretsDirectory}/staged-${name}${nextValueSuffix}`;
}

export function stageValue(on: HostName, name: string, content: Content): HostStep {
  const file = {path: stagedPath(name), content, mode: '0600', marks: []};
  return filesStep(unassignedStage, on, t('send the new value'), [file]);
}

type Line = {
  readonly prefix: string;
  readonly rest: Content;
  /** The file, followed by any copies of it. */
  readonly paths: readonly [string, ...string[]];
  readonly mark: string;
};

/** Writing the whole file would also apply pending changes of the configuration, and discard manual edits. */
export function replaceLine(on: HostName, name: string, {prefix, rest, paths, mark}: Line): readonly HostStep[] {
  const replace = idempotentProgram('rotate/replace-line', 'apply', stagedPath(name), prefix, ...paths);
  return [
    stageValue(on, name, [prefix, ...rest]),
    {on, title: t('replace the value in {path}', {path: paths[0]}), operation: {...replace, marks: [mark]}},
  ];
}

/** From then on, `setup` gives the new values of the generated secrets to new hosts. */
export function storeNewValues(config: ClusterConfig, secrets: readonly SecretRef[]): readonly HostStep[] {
  const files = secrets
    .filter(isGenerated)
    .map(({secret}) => ({path: generatedSecretPath(secret), content: [{secret}], mode: '0600', marks: []}));
  return config.nodes.controllers.flatMap(({hostname}) => writeNewValues(hostname, files, secrets));
}
