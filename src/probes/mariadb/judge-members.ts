// Judges the membership of the Primary component: missing, unknown and foreign members, and the arbitrator.

import type {GaleraFacts} from '../../base/core/facts/galera.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning, majorityOf} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {bootstrapCase} from '../../engine/cluster/galera-bootstrap/bootstrap-case.ts';
import {isJoining, outsideReason, rejoinCommand} from '../../engine/cluster/galera-bootstrap/outside-primary.ts';
import type {GaleraView, Member, PrimaryView} from '../../engine/cluster/mariadb.ts';
import {arbitratorOf, isGalera, mainView, viewIncludes} from '../../engine/cluster/mariadb.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import {confirmation} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';
import {findingBuilder, statusQuery} from './findings.ts';

export function memberFindings(input: JudgeInput, view: GaleraView): readonly Finding[] {
  const main = mainView(view);
  if (main === undefined) return [];
  return [
    ...view.members.flatMap((member) => judgeMember(input, view, main, member)),
    ...foreignFindings(view, main),
    ...sizeFindings(view, main),
    ...arbitratorFindings(input, view, main),
  ];
}

function judgeMember(input: JudgeInput, view: GaleraView, main: PrimaryView, member: Member): readonly Finding[] {
  const {host, reading} = member;
  const listed = viewIncludes(main, member.controller);
  const rawEvidence = `${main.hosts.join(', ')}: size ${main.size}, members ${main.incoming.join(', ')}`;
  if (reading.kind === 'lost') return listed ? [] : absentFindings(input, host, rawEvidence);
  if (reading.kind === 'none') {
    return reading.why === 'not-deployed'
      ? [statusFinding('GaleraNotDeployedHere', 'warning', host, {}, rawEvidence, 'start')]
      : [];
  }
  const facts = reading.value;
  // The server is installed but has never joined. Its cell shows that it is not deployed.
  if (!isGalera(facts)) return [];
  // A stopping server first leaves the group and then stops responding. Neither is a separate fault.
  if (facts.unit.active === 'deactivating' && !view.primaries.some((primary) => primary.host === host))
    return [statusFinding('GaleraNodeDown', 'warning', host, {state: facts.unit.active}, rawEvidence)];
  const responds = view.responding.some((speaker) => speaker.host === host);
  if (responds && !view.primaries.some((primary) => primary.host === host)) {
    if (isJoining(facts)) return [statusFinding('GaleraJoining', 'warning', host, {}, rawEvidence)];
    const remedy = rejoinCommand(bootstrapCase(input.snapshot, input.config, []), host);
    return [
      statusFinding('GaleraPartitionMinority', 'critical', host, {status: outsideReason(facts)}, rawEvidence, remedy),
    ];
  }
  if (responds) return [];
  return unresponsiveFindings(input, host, facts, listed, rawEvidence);
}

/** The host is unreachable and not in the component. The controller's own finding gives the cause. */
function absentFindings(input: JudgeInput, host: HostName, rawEvidence: string): readonly Finding[] {
  const {presence} = presenceFromPeers(input, host);
  if (presence === 'reached') return [];
  return [statusFinding('GaleraNodeLost', 'warning', host, {}, rawEvidence, presence === 'lost' ? 'start' : undefined)];
}

/** The host is reachable, but its server does not respond to SQL. */
function unresponsiveFindings(
  input: JudgeInput,
  host: HostName,
  facts: GaleraFacts,
  listed: boolean,
  rawEvidence: string,
): readonly Finding[] {
  const raw = `${rawEvidence}\nunit ${facts.unit.active}, process ${facts.process}, SQL: ${facts.sqlError ?? ''}`;
  if (facts.process === 'none') {
    if (!listed) return [statusFinding('GaleraNodeDown', 'warning', host, {state: facts.unit.active}, raw, 'start')];
    const before = input.history[0];
    const isConfirmed = confirmation(input, () => before !== undefined && wasDown(before, host)) === 'confirmed';
    return isConfirmed
      ? [statusFinding('GaleraUnknownMember', 'warning', host, {}, raw)]
      : [statusFinding('GaleraNodeDown', 'warning', host, {state: facts.unit.active}, raw, 'start')];
  }
  if (isJoining(facts)) return [statusFinding('GaleraJoining', 'warning', host, {}, raw)];
  // The server runs, inside or outside the group, but does not report its state. That is never ok.
  const level: FindingLevel = listed ? 'unknown' : 'critical';
  return [statusFinding('GaleraSqlSilent', level, host, {error: facts.sqlError ?? ''}, raw)];
}

function wasDown(earlier: JudgeInput['snapshot'], host: HostName): boolean {
  const reading = readingOf(earlier, 'mariadb', host);
  return reading.kind === 'seen' && reading.value.process === 'none';
}

/** An unknown address, or more members than configured, means that a foreign node has joined the cluster. */
function foreignFindings(view: GaleraView, main: PrimaryView): readonly Finding[] {
  const known = new Set(view.members.flatMap(({controller}) => [replicationAddress(controller), controller.hostname]));
  const foreign = main.incoming.filter((address) => !known.has(address));
  if (foreign.length === 0 && main.size <= Math.max(view.wanted, view.members.length)) return [];
  const params = {names: foreign.join(', ') || `size ${main.size}`, wanted: view.wanted};
  return [statusFinding('GaleraForeignNode', 'critical', 'cluster', params, main.incoming.join(', '))];
}

/** The component is still Primary, but it is a single node out of three or more, or lacks a majority of all members. */
function sizeFindings(view: GaleraView, main: PrimaryView): readonly Finding[] {
  const majority = majorityOf(view.wanted);
  const alone = main.size === 1 && view.wanted >= 3;
  if (!alone && main.size >= majority) return [];
  const params = {size: main.size, wanted: view.wanted};
  return [
    statusFinding('GaleraSizeCritical', 'critical', 'cluster', params, `wsrep_cluster_size ${main.size}`, 'start'),
  ];
}

/** With an even number of servers the arbitrator breaks ties. It counts in the cluster size but has no address. */
function arbitratorFindings(input: JudgeInput, view: GaleraView, main: PrimaryView): readonly Finding[] {
  const arbitrator = arbitratorOf(input.config);
  if (arbitrator !== undefined) {
    if (main.nameless > 0) return [];
    const reading = readingOf(input.snapshot, 'mariadb', arbitrator.hostname);
    const unit = reading.kind === 'seen' ? reading.value.arbitrator : null;
    const state = unit === null ? 'not seen' : isRunning(unit) ? 'running, not a member' : unit.active;
    const rawEvidence = `${main.hosts.join(', ')}: size ${main.size}`;
    return [statusFinding('GaleraArbitratorMissing', 'warning', arbitrator.hostname, {state}, rawEvidence, 'start')];
  }
  if (view.members.length % 2 !== 0) return [];
  return [statusFinding('GaleraEvenSize', 'info', 'cluster', {count: view.members.length}, `size ${main.size}`)];
}

export const statusFinding = findingBuilder(statusQuery);
