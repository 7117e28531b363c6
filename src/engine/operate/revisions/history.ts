// Reads the revisions that the controllers keep. Their contents are fetched on demand, and stay out of the snapshot.

import {shellProgram} from '../../../actions/command-operations.ts';
import {HpchaError, toHpchaError} from '../../../base/core/error.ts';
import {revisionsDirectory} from '../../../base/core/revisions.ts';
import type {HostName} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import {
  configOf,
  parseContent,
  parseHeader,
  type RevisionContent,
  type RevisionHeader,
} from '../../config/revisions/revision.ts';
import {type Settings, settingsOf} from '../../config/revisions/settings.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {commandFailed} from '../../runner/operations/contract.ts';
import type {HostInspector} from '../../transport/host.ts';

export type Revision = RevisionHeader & {
  readonly file: string;
  readonly content: RevisionContent;
  readonly config: ClusterConfig;
  readonly settings: Settings;
};

export type History = {
  /** The names of all revisions, oldest first. */
  readonly names: readonly string[];
  /** The number of the newest revision, or 0. */
  readonly current: number;
  /** The newest revisions, newest first. */
  readonly headers: readonly RevisionHeader[];
  /** Rejects with `usage` if there is no such revision. */
  read(number: number): Promise<Revision>;
};

export type Listing = {
  readonly inspector: HostInspector;
  readonly names: readonly string[];
  readonly heads: ReadonlyMap<string, string>;
};

const listedHeaders = 200;

export async function listRevisions(inspector: HostInspector, signal: AbortSignal): Promise<Listing> {
  const argv = shellProgram('revisions/list', revisionsDirectory, String(listedHeaders));
  const output = await inspector.inspect(argv, {timeoutMs: 15_000}, signal);
  if (output.exitCode !== 0) throw commandFailed(inspector.host, argv, output);
  const heads = new Map<string, string>();
  for (const [, name = '', line] of output.stdout.matchAll(/^(\d+-\d+):(.*)$/gm))
    heads.set(name, `${heads.get(name) ?? ''}${line}\n`);
  return {inspector, names: output.stdout.match(/^\d{1,9}-\d{1,9}$/gm) ?? [], heads};
}

/** Uses the controllers that respond, and rejects if none does. */
export async function readHistory(inspectors: readonly HostInspector[], signal: AbortSignal) {
  const results = await Promise.allSettled(inspectors.map((inspector) => listRevisions(inspector, signal)));
  const listings = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const [first] = results;
  if (listings.length === 0 && first?.status === 'rejected') throw first.reason;
  const unread: readonly HostName[] = inspectors.flatMap(({host}, index) =>
    results[index]?.status === 'rejected' ? [host] : [],
  );
  return {history: historyOf(listings, signal), unread};
}

/**
 * A run changes nothing until its revision is on all controllers that it has locked. If it dies before that, a later run
 * may use the same number. That one has the higher epoch, and counts.
 */
export function newestNames(files: readonly string[]): ReadonlyMap<number, string> {
  const sorted = files
    .filter((name) => /^\d{1,9}-\d{1,9}$/.test(name))
    .sort(new Intl.Collator('en', {numeric: true}).compare);
  return new Map(sorted.map((name) => [Number.parseInt(name, 10), name]));
}

export function historyOf(listings: readonly Listing[], signal: AbortSignal): History {
  const nameOf = newestNames(listings.flatMap(({names}) => names));
  const names = [...nameOf.values()];
  const cache = new Map<number, Promise<Revision>>();
  const current = [...nameOf.keys()].at(-1) ?? 0;
  const load = async (number: number): Promise<Revision> => {
    const name = nameOf.get(number);
    if (name !== undefined) return readRevision(name, listings, signal);
    const what = t('the cluster has no revision {number}', {number});
    throw new HpchaError({code: 'usage', where: 'config', what, hint: 'hpcha-tui config log'});
  };
  return {
    names,
    current,
    headers: names.toReversed().flatMap((name) => {
      const copies = listings.flatMap(({heads}) => heads.get(name) ?? []);
      return firstReadable(copies, (head) => parseHeader(name, head));
    }),
    read(number) {
      const revision = cache.get(number) ?? load(number);
      cache.set(number, revision);
      return revision;
    },
  };
}

/** A revision without a readable header is not listed. Reading it reports the damage. */
function firstReadable<T>(copies: readonly string[], parse: (copy: string) => T): readonly T[] {
  for (const copy of copies) {
    try {
      return [parse(copy)];
    } catch (thrown) {
      if (!(thrown instanceof HpchaError)) throw thrown;
    }
  }
  return [];
}

/** A damaged copy is passed over while another controller has the revision. */
async function readRevision(name: string, listings: readonly Listing[], signal: AbortSignal): Promise<Revision> {
  let failure: unknown;
  for (const {inspector} of listings.filter(({names}) => names.includes(name))) {
    try {
      const file = (await inspector.readFile(`${revisionsDirectory}/${name}`, signal))?.content ?? '';
      return revisionIn(name, file);
    } catch (thrown) {
      failure = thrown;
    }
  }
  throw toHpchaError(failure, `revision ${name}`);
}

export function revisionIn(name: string, file: string): Revision {
  const header = parseHeader(name, file);
  const content = parseContent(name, file);
  const config = configOf(content, header.origin.path);
  if (config !== undefined)
    return {...header, file, content, config, settings: settingsOf(config, content.attachments)};
  throw new HpchaError({
    code: 'config',
    where: `revision ${name}`,
    what: t('the stored revision has settings that this version of hpcha-tui does not know'),
    hint: t('use the version that applied it, or a newer one'),
  });
}
