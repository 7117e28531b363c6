// Fingerprints tell whether two plans do the same thing on a host. They include the values of the secrets that an
// operation refers to, so they must stay in memory.

import {createHash} from 'node:crypto';
import type {ManagedFile} from '../../base/core/operation.ts';
import type {Step} from '../../base/core/plan.ts';
import {secretValues} from '../../engine/config/public-config.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

export type Fingerprinter = {
  ofStep(step: Step): string;
  /** The restart markers are left out, because they change nothing about a file that is already written. */
  ofFile(file: ManagedFile): string;
};

/** Thousands of hosts share one operation object, so each object is hashed once. */
export function fingerprinter(config: ClusterConfig): Fingerprinter {
  const secrets = secretValues(config);
  const withSecret = (key: string, value: unknown): unknown =>
    key === 'secret' && typeof value === 'string' ? [value, secrets.get(value)?.reveal()] : value;
  const known = new WeakMap<object, string>();
  const digest = (value: object): string => {
    const text = known.get(value) ?? createHash('sha256').update(JSON.stringify(value, withSecret)).digest('base64');
    known.set(value, text);
    return text;
  };
  return {
    ofStep: ({operation, before, after}) => digest(operation) + digest(before) + digest(after),
    ofFile: ({path, content, mode, owner, group}) => [path, digest(content), mode, owner, group].join(' '),
  };
}
