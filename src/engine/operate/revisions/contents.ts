// Provides the contents of the revisions that a plan stores. The plan refers to them as it does to secrets.

import {controllersWithHistory} from '../../../actions/revisions/record.ts';
import type {Plan} from '../../../base/core/plan.ts';
import {newRevisionSecret, revisionSecretPrefix} from '../../../base/core/revisions.ts';
import {Secret, type SecretValues} from '../../../base/core/secret.ts';
import {packRevision} from '../../config/revisions/revision.ts';
import type {ConfigSource} from '../../config/revisions/source.ts';
import {secretNames} from '../../runner/secret-names.ts';
import type {HostConnection} from '../../transport/host.ts';
import {readHistory} from './history.ts';
import {readWorkingCopy} from './working-copy.ts';

export async function revisionContents(
  plan: Plan,
  source: ConfigSource | undefined,
  controllers: readonly HostConnection[],
  signal: AbortSignal,
): Promise<SecretValues> {
  const names = plan.steps.flatMap(({operation}) => (operation.kind === 'exec' ? secretNames(operation) : []));
  const wanted = new Set(names.filter((name) => name.startsWith(revisionSecretPrefix)));
  const values = new Map<string, Secret>();
  if (wanted.size === 0) return values;
  const sources = controllersWithHistory(plan);
  const inspectors = controllers.filter(({host}) => sources.includes(host)).map(({inspector}) => inspector);
  const {history} = await readHistory(inspectors, signal);
  if (wanted.delete(newRevisionSecret) && source !== undefined) {
    const known = history.current === 0 ? [] : (await history.read(history.current)).content.attachments;
    const {content, origin} = await readWorkingCopy(source, source.text, known);
    values.set(newRevisionSecret, new Secret(packRevision(content, origin)));
  }
  for (const name of wanted) {
    const {file} = await history.read(Number.parseInt(name.slice(revisionSecretPrefix.length), 10));
    values.set(name, new Secret(file));
  }
  return values;
}
