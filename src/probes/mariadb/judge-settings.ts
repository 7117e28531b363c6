// Judges the Galera settings that make a restart or a power failure dangerous (L03, L13, L14,
// docs/development/services.md#posture-lints).

import type {GaleraFacts} from '../../base/core/facts/galera.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../base/core/finding.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {canShareGaleraCluster} from '../../base/core/upgrade-compatibility.ts';
import {isEnabled, periodSeconds, providerOption} from '../../engine/cluster/galera-options.ts';
import {committedSeqno} from '../../engine/cluster/galera-seqno.ts';
import {addressMembers, type GaleraView, isGalera, type RespondingMember} from '../../engine/cluster/mariadb.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import {confirmation} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';
import {bootstrapEnvironment, bootstrapFlag, bootstrapVariable} from './commands.ts';
import {findingBuilder} from './findings.ts';

export function postureFindings(input: JudgeInput, view: GaleraView): readonly Finding[] {
  return [
    ...view.members.flatMap(({host, reading}) =>
      reading.kind === 'seen' && isGalera(reading.value) ? hostFindings(input, view, host, reading.value) : [],
    ),
    ...groupFindings(view),
  ];
}

function hostFindings(input: JudgeInput, view: GaleraView, host: HostName, facts: GaleraFacts): readonly Finding[] {
  return [
    ...addressFindings(view, host, facts),
    ...leftoverFindings(input, host, facts),
    ...settingFindings(input, host, facts),
  ];
}

/** The option files apply at the next start. With an empty member list, that start creates a second cluster (L03). */
function addressFindings(view: GaleraView, host: HostName, facts: GaleraFacts): readonly Finding[] {
  const address = facts.configuredAddress ?? facts.variables?.['wsrep_cluster_address'] ?? '';
  const members = addressMembers(address);
  if (members === null || members.length === 0) {
    return [
      settingFinding('GaleraAddressEmpty', 'critical', host, {address}, `wsrep_cluster_address=${address}`, 'start'),
    ];
  }
  const unlisted = view.members
    .filter(
      ({controller}) => !members.includes(replicationAddress(controller)) && !members.includes(controller.hostname),
    )
    .map((member) => member.host);
  if (unlisted.length === 0) return [];
  const params = {names: unlisted.join(', ')};
  return [
    settingFinding('GaleraAddressIncomplete', 'warning', host, params, `wsrep_cluster_address=${address}`, 'start'),
  ];
}

/** `galera_new_cluster` sets one of these and removes it when the server has started, which can take minutes. */
const bootstrapRequests: readonly string[] = [bootstrapFlag, bootstrapEnvironment, bootstrapVariable];

function leftoversOf(snapshot: Snapshot, host: HostName, facts: GaleraFacts): readonly string[] {
  const isLocked = readingValue(readingOf(snapshot, 'host', host))?.locked === true;
  const isStartedByRun = isLocked && facts.unit.active === 'activating';
  return facts.bootstrapLeftovers.filter((leftover) => !(isStartedByRun && bootstrapRequests.includes(leftover)));
}

/** A request also exists briefly before and after the start, so it is critical only in the second sample. */
function leftoverFindings(input: JudgeInput, host: HostName, facts: GaleraFacts): readonly Finding[] {
  const leftovers = leftoversOf(input.snapshot, host, facts);
  if (leftovers.length === 0) return [];
  const leftoverBefore = confirmation(input, (earlier) => {
    const reading = readingOf(earlier, 'mariadb', host);
    return reading.kind === 'seen' ? leftoversOf(earlier, host, reading.value).length > 0 : undefined;
  });
  const level = leftoverBefore === 'confirmed' ? 'critical' : 'warning';
  const what = leftovers.join('; ');
  return [settingFinding('GaleraStaleBootstrap', level, host, {what}, what)];
}

function settingFindings(input: JudgeInput, host: HostName, facts: GaleraFacts): readonly Finding[] {
  const variables = facts.variables;
  if (variables === null) return [];
  const finding = <Code extends FindingCode>(
    code: Code,
    level: FindingLevel,
    params: FindingParams<Code>,
    remedy?: string,
  ): Finding =>
    settingFinding(
      code,
      level,
      host,
      params,
      Object.entries(params)
        .map(([key, value]) => `${key} ${value}`)
        .join('\n'),
      remedy,
    );
  const options = variables['wsrep_provider_options'] ?? '';
  const dangerous = ['pc.ignore_quorum', 'pc.ignore_sb'].filter((name) => isEnabled(providerOption(options, name)));
  const reject = variables['wsrep_reject_queries'] ?? 'NONE';
  const isConfigured = input.config.database.flush_at_commit === 0;
  return [
    ...dangerous.map((name) => finding('GaleraIgnoresQuorum', 'critical', {option: name})),
    ...(facts.managedTls === 'off' ? [finding('GaleraWithoutTls', 'warning', {}, 'start')] : []),
    ...(facts.managedTls === 'optional' ? [finding('GaleraAcceptsPlaintext', 'warning', {}, 'start')] : []),
    ...(variables['innodb_flush_log_at_trx_commit'] === '0'
      ? [finding('GaleraFlushOff', isConfigured ? 'info' : 'warning', {}, isConfigured ? undefined : 'start')]
      : []),
    ...slowDetection(options).map((params) => finding('GaleraSlowDetection', 'info', params, 'start')),
    ...(variables['read_only'] === 'ON' ? [finding('GaleraReadOnly', 'warning', {})] : []),
    ...(reject === 'NONE' ? [] : [finding('GaleraRejectsQueries', 'warning', {value: reject})]),
  ];
}

/** L14: after a node fails abruptly, all writes wait until it is suspected. Phase 2 sets that timeout to 1.5 s. */
function slowDetection(options: string): readonly FindingParams<'GaleraSlowDetection'>[] {
  const suspect = providerOption(options, 'evs.suspect_timeout') ?? '';
  const seconds = periodSeconds(suspect);
  return seconds !== null && seconds >= 5 ? [{suspect, seconds: Math.round(seconds + 1)}] : [];
}

/** Checks what must be the same on all nodes: the cluster name and the versions. */
function groupFindings(view: GaleraView): readonly Finding[] {
  const names = distinct(
    view.members.flatMap(({reading}) => (reading.kind === 'seen' ? (reading.value.configuredName ?? []) : [])),
  );
  const servers = view.responding.flatMap(({facts}) => facts.variables?.['version'] ?? []);
  const canReplicate = servers.every((one) => servers.every((other) => canShareGaleraCluster(one, other)));
  const versions = [
    ...differingVersions(
      'MariaDB',
      view.responding.map(({facts}) => facts.variables?.['version']),
    ),
    ...differingVersions(
      'Galera',
      view.responding.map(({status}) => status['wsrep_provider_version']),
    ),
  ];
  return [
    ...(names.length > 1 ? [groupFinding('GaleraNamesDiffer', 'critical', {names: names.join(', ')})] : []),
    ...(versions.length > 0
      ? [groupFinding('GaleraVersionsDiffer', canReplicate ? 'warning' : 'critical', {versions: versions.join(', ')})]
      : []),
  ];
}

/** Lists the versions of a program if they differ between nodes. Otherwise returns an empty list. */
function differingVersions(program: string, versions: readonly (string | undefined)[]): readonly string[] {
  const all = distinct(versions.flatMap((version) => version ?? []));
  return all.length > 1 ? all.map((version) => `${program} ${version}`) : [];
}

function distinct(values: readonly string[]): readonly string[] {
  return [...new Set(values)].sort();
}

function groupFinding<Code extends FindingCode>(code: Code, level: FindingLevel, params: FindingParams<Code>): Finding {
  return asFinding({code, level, where: 'cluster', service: 'mariadb', params});
}

const settingFinding = findingBuilder('grep wsrep /etc/mysql; SHOW GLOBAL VARIABLES');

/** Returns the difference between the highest and lowest committed seqno. It is meaningful only for one state UUID. */
export function commitSpread(members: readonly RespondingMember[]): bigint | null {
  const positions = members.flatMap(({status}) => committedSeqno(status) ?? []);
  // Math.max does not accept bigint.
  const sorted = positions.sort((a, b) => (a === b ? 0 : a < b ? -1 : 1));
  const [least, most] = [sorted[0], sorted.at(-1)];
  return least === undefined || most === undefined || sorted.length < 2 ? null : most - least;
}
