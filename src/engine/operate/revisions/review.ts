// Compares the configuration of a plan with the revisions on the controllers, and reads which one each host has.

import type {AppliedRevision} from '../../../actions/action.ts';
import {unsurveyedControllers} from '../../../actions/change/down-controllers.ts';
import {criticalFinding} from '../../../actions/common-findings.ts';
import {hostnames} from '../../../actions/hostnames.ts';
import {surveyOf} from '../../../actions/platform.ts';
import {unreachableController} from '../../../actions/platform-findings.ts';
import type {RevisionFacts} from '../../../actions/revisions/facts.ts';
import {buildId} from '../../../base/core/build-id.ts';
import {mapConcurrently} from '../../../base/core/concurrency.ts';
import {isHpchaError, toHpchaError} from '../../../base/core/error.ts';
import {amendFinding, type Finding} from '../../../base/core/finding.ts';
import type {EvidenceTable} from '../../../base/core/plan.ts';
import {abbreviateList} from '../../../base/core/quantity.ts';
import {
  type AppliedRecord,
  appliedRevisionFile,
  backlogFile,
  newestBacklog,
  parseAppliedRecord,
  parseBacklog,
} from '../../../base/core/revisions.ts';
import type {HostName} from '../../../base/core/service.ts';
import type {Snapshot} from '../../../base/core/snapshot.ts';
import {allHosts} from '../../config/hosts.ts';
import {packRevision} from '../../config/revisions/revision.ts';
import {changeLines, settingChanges, settingName} from '../../config/revisions/settings.ts';
import type {ConfigSource} from '../../config/revisions/source.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {HostInspector, Transport} from '../../transport/host.ts';
import {asApplied} from './as-applied.ts';
import {changesOf, logEntries, logTable} from './authorship.ts';
import {descentOf} from './descent.ts';
import {type History, historyOf, listRevisions} from './history.ts';
import {readWorkingCopy, type WorkingCopy} from './working-copy.ts';

export type RevisionReview = {
  /** Undefined if a controller's revisions could not be read, which `blockers` then reports. */
  readonly facts?: RevisionFacts;
  readonly applied?: readonly AppliedRevision[];
  /** The revision that a controller applies on its own. */
  readonly stored?: WorkingCopy;
  readonly blockers: readonly Finding[];
  readonly evidence?: EvidenceTable;
};

export type ReviewDeps = {
  readonly config: ClusterConfig;
  readonly source: ConfigSource;
  readonly transport: Pick<Transport, 'connection'>;
  readonly state: string;
  /** Hosts that are being added, and may have the files of another cluster. */
  readonly joining: readonly HostName[];
};

/** A host that is further behind gets every step, and its backlog names only the settings of these revisions. */
const comparedRevisions = 20;

export async function reviewRevisions(
  snapshot: Snapshot,
  deps: ReviewDeps,
  signal: AbortSignal,
): Promise<RevisionReview> {
  const {config, source, transport, joining} = deps;
  const surveyed = (hosts: readonly HostName[]): readonly HostInspector[] =>
    hosts.filter((host) => surveyOf(snapshot, host) !== undefined).map((host) => transport.connection(host).inspector);
  const [controllers, records] = await Promise.all([
    Promise.all(surveyed(hostnames(config.nodes.controllers)).map((each) => readController(each, signal))),
    mapConcurrently(surveyed(hostnames(allHosts(config))), (each) => readRecord(each, signal)),
  ]);
  const blockers = controllers.flatMap((each) => ('code' in each ? [each] : []));
  if (blockers.length > 0) return {blockers};
  const read = controllers.flatMap((each) => ('code' in each ? [] : [each]));
  const members = read.filter(({inspector}) => !joining.includes(inspector.host));
  const trusted = members.length > 0 ? members : read;
  const history = historyOf(trusted, signal);
  if (source.stored !== undefined && source.stored.revision > history.current) {
    // Only controllers that have missed the revision were read.
    const unread = unsurveyedControllers({snapshot, config});
    if (unread.length > 0) return {blockers: unread.map((host) => unreachableController(snapshot, host))};
  }
  const current = history.current === 0 ? undefined : await history.read(history.current);
  const stored = source.stored && (await history.read(source.stored.revision));
  const copy = stored ?? (await readWorkingCopy(source, source.text, current?.content.attachments));
  const {base, ...refusal} = await checkDescent(copy, history, deps);
  const changes = current === undefined ? [] : settingChanges(current.settings, copy.settings);
  const hasNewText = base === history.current && copy.content.text !== current?.content.text;
  const isNew = changes.length > 0 || hasNewText;
  if (isNew) packRevision(copy.content, copy.origin);
  const isValid = ([host, {revision}]: readonly [HostName, AppliedRecord]): boolean =>
    revision <= history.current && !joining.includes(host);
  const recordOn = new Map(records.flat().filter(isValid));
  const backlog = newestBacklog(trusted.flatMap((each) => each.backlog ?? []));
  const numbers = [...recordOn.values()].map(({revision}) => revision);
  const oldest = [...numbers, ...(backlog?.entries.map(({applied}) => applied) ?? [])].reduce(
    (least, each) => (each > 0 ? Math.min(least, each) : least),
    history.current,
  );
  const recent = history.headers.filter(({number}) => number >= oldest).slice(0, comparedRevisions);
  const settingsChanged = await Promise.all(
    recent
      .filter(({number}) => number > oldest)
      .map(async ({number}) => [number, await changesOf(history, number)] as const),
  );
  const revisions = await Promise.all(recent.map(({number}) => history.read(number)));
  const hostsUpTo = (number: number): readonly HostName[] =>
    [...recordOn].flatMap(([host, {revision, build}]) =>
      build === buildId && revision <= number && revision >= (recent.at(-1)?.number ?? 0) ? [host] : [],
    );
  const applied = revisions.map((revision) => ({...asApplied(revision, copy), hosts: hostsUpTo(revision.number)}));
  return {
    ...refusal,
    ...(stored && {stored}),
    ...(hostsUpTo(history.current).length > 0 && {applied}),
    facts: {
      current: history.current,
      isNew,
      joining: members.length > 0 ? joining : [],
      hosts: hostnames(allHosts(copy.config)),
      controllers: hostnames(copy.config.nodes.controllers),
      names: history.names,
      namesOn: new Map(read.map(({inspector, names}) => [inspector.host, names])),
      recordOn,
      backlog,
      settingsChangedBy: new Map(
        [[history.current + 1, changes] as const, ...settingsChanged].map(([number, own]) => [
          number,
          own.map(settingName),
        ]),
      ),
    },
  };
}

/** What a command adds to the file is deliberate, so the text before its edit decides. */
async function checkDescent(copy: WorkingCopy, history: History, {source, state}: ReviewDeps) {
  if (history.current === 0) return {base: 0, blockers: []};
  if (source.stored !== undefined) {
    const base = source.stored.revision;
    return {base, blockers: base === history.current ? [] : [criticalFinding('CatchUpOvertaken', {base})]};
  }
  const isEdited = source.text.reveal() !== source.unedited.reveal();
  const own = isEdited ? await readWorkingCopy(source, source.unedited, copy.content.attachments) : copy;
  const {base, lacked} = await descentOf(own, history, state);
  if (lacked.length === 0) return {base, blockers: []};
  const entries = await logEntries(history, base, 10);
  const finding = criticalFinding('ConfigurationOutdated', {
    base,
    current: history.current,
    authors: [...new Set(entries.map(({author}) => author))].join(', '),
    changes: abbreviateList(changeLines(lacked), 10),
  });
  return {base, blockers: [amendFinding(finding, {overridable: true})], evidence: logTable(entries)};
}

async function readController(inspector: HostInspector, signal: AbortSignal) {
  try {
    const [listing, backlog] = await Promise.all([
      listRevisions(inspector, signal),
      inspector.readFile(backlogFile, signal),
    ]);
    return {...listing, backlog: parseBacklog(backlog?.content ?? '')};
  } catch (thrown) {
    return criticalFinding('ControllerUnseen', {why: toHpchaError(thrown, inspector.host).text}, inspector.host);
  }
}

/** A host whose record cannot be read has none, and so gets every step. */
async function readRecord(inspector: HostInspector, signal: AbortSignal) {
  const file = await inspector.readFile(appliedRevisionFile, signal).catch((thrown: unknown) => {
    if (isHpchaError(thrown)) return null;
    throw thrown;
  });
  const record = parseAppliedRecord(file?.content ?? '');
  return record === undefined ? [] : [[inspector.host, record] as const];
}
