// Judges keepalived and the VIP from the readings of all controllers: findings, cells and fault tolerance.

import {evidenceOf, isSettled, type VipHost, type VipView, vipView} from '../../cluster/keepalived.ts';
import type {KeepalivedFacts, KeepalivedSetup} from '../../core/facts/services.ts';
import {
  asFinding,
  type Finding,
  type FindingCode,
  type FindingLevel,
  type FindingParams,
  type Statement,
} from '../../core/finding.ts';
import type {Message} from '../../core/message.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import type {Cell} from '../../core/verdict.ts';
import {joined, verbatim, word} from '../../text/cells.ts';
import {
  type CellFacts,
  conditionDurationMs,
  inactiveServiceLine,
  type JudgeInput,
  type JudgePart,
  lostCell,
  noneCell,
  seenCell,
  serviceJudgement,
} from '../judge-kit.ts';
import {keepalivedConfPath} from './conf.ts';

export function judgeOwnership(input: JudgeInput, view: VipView): readonly Finding[] {
  if (view.hosts.every((host) => host.facts === null)) return [];
  const inconsistencies = [
    ...view.owners.flatMap((host) => judgeOrphan(view, host)),
    ...view.hosts.flatMap((host) => judgeMasterWithoutVip(view, host)),
  ];
  if (view.owners.length === 0) return [...judgeAbsence(input, view), ...inconsistencies];
  if (view.owners.length > 1) return [judgeDuplicate(input, view), ...inconsistencies];
  return [...inconsistencies, ...judgeNeighbours(input, view)];
}

function clusterFinding(view: VipView, given: Statement & Pick<Finding, 'level' | 'remedy'>): Finding {
  return asFinding({...given, where: 'cluster', service: 'keepalived', evidence: evidenceOf(view)});
}

/**
 * No controller holds the VIP for a moment during a failover. It is an outage if it lasts, or if none can take over.
 */
function judgeAbsence(input: JudgeInput, view: VipView): readonly Finding[] {
  const vip = input.config.network.vip;
  if (view.unseen.length > 0) {
    const params = {vip, hosts: view.unseen.map((host) => host.host).join(', ')};
    return [clusterFinding(view, {code: 'VipOwnerUnseen', level: 'unknown', params})];
  }
  const durationMs = conditionDurationMs(input, (snapshot) => isAbsent(vipView({...input, snapshot})));
  const canAnyTakeOver = view.hosts.some(
    ({facts}) => facts !== null && isRunning(facts.unit) && facts.vrrpState !== 'FAULT',
  );
  const isOutage = !canAnyTakeOver || (durationMs !== null && durationMs >= view.takeoverMs);
  return [
    clusterFinding(view, {
      code: 'VipAbsent',
      level: isOutage ? 'critical' : 'warning',
      params: {vip},
      remedy: 'repair-vip',
    }),
  ];
}

function isAbsent(view: VipView): boolean {
  return view.owners.length === 0 && view.hosts.some((host) => host.facts !== null) && view.unseen.length === 0;
}

/**
 * Controllers are not read at the same instant, so one sample may show both the old and the new owner. A duplicate is
 * certain if it appears in two samples, or if both owners have been in their state for a long time.
 */
function judgeDuplicate(input: JudgeInput, view: VipView): Finding {
  const names = view.owners.map((owner) => owner.host);
  const duplicateMs = conditionDurationMs(input, (snapshot) => {
    const before = vipView({...input, snapshot}).owners.map((owner) => owner.host);
    return names.every((name) => before.includes(name));
  });
  const settled = view.owners.every((owner) => isSettled(view, owner));
  // A daemon that is not running will never remove the VIP from its interface.
  const hasDeadDaemon = view.owners.some(({facts}) => facts !== null && !isRunning(facts.unit));
  return clusterFinding(view, {
    code: 'VipDuplicate',
    level: duplicateMs !== null || settled || hasDeadDaemon ? 'critical' : 'warning',
    params: {vip: input.config.network.vip, owners: names.join(', ')},
    remedy: 'repair-vip',
  });
}

/** Finds an orphaned VIP. A killed daemon does not remove it, and a peer may then add it a second time. */
function judgeOrphan(view: VipView, owner: VipHost): readonly Finding[] {
  const {facts} = owner;
  if (facts === null) return [];
  const dead = !isRunning(facts.unit);
  const deniesOwnership = facts.vrrpState !== null && facts.vrrpState !== 'MASTER' && isSettled(view, owner);
  if (!dead && !deniesOwnership) return [];
  const params = {interface: facts.vipOn ?? '', unit: facts.unit.active, state: facts.vrrpState ?? '?'};
  return [
    {
      code: 'VipOrphaned',
      level: 'critical',
      remedy: 'repair-vip',
      where: owner.host,
      service: 'keepalived',
      params,
      evidence: evidenceOf(view),
    },
  ];
}

function judgeMasterWithoutVip(view: VipView, host: VipHost): readonly Finding[] {
  const {facts} = host;
  if (facts === null || !isRunning(facts.unit) || facts.vrrpState !== 'MASTER' || facts.vipOn !== null) return [];
  if (!isSettled(view, host)) return [];
  return [
    {
      code: 'VipMasterWithoutAddress',
      level: 'critical',
      where: host.host,
      service: 'keepalived',
      params: {},
      evidence: evidenceOf(view),
    },
  ];
}

/** Checks the ARP entries of the other controllers. A wrong entry sends traffic for the VIP to the wrong host. */
function judgeNeighbours(input: JudgeInput, view: VipView): readonly Finding[] {
  const [owner] = view.owners;
  const mac = owner?.facts?.mac ?? null;
  if (owner === undefined || mac === null || owner.facts?.setup?.virtualMac === true) return [];
  const controllerMacs = view.hosts.flatMap((host) => (host.facts?.mac == null ? [] : [host.facts.mac]));
  return (
    view.hosts
      // The owner does not use its ARP entry for the VIP, and one from before the failover may linger.
      .filter(
        ({host, facts}) =>
          host !== owner.host && facts !== null && facts.neighbourMac !== null && facts.neighbourMac !== mac,
      )
      .map((host): Finding => {
        const arpMac = host.facts?.neighbourMac ?? '';
        // If a controller was not read, the unknown MAC address may be its own.
        const foreign = !controllerMacs.includes(arpMac) && view.hosts.every((each) => each.facts !== null);
        const durationMs = conditionDurationMs(input, (snapshot) =>
          hasArpEntry(vipView({...input, snapshot}), host.host, arpMac),
        );
        const level = foreign || (durationMs !== null && durationMs >= 60_000) ? 'critical' : 'warning';
        return {
          code: foreign ? 'VipForeignMac' : 'VipStaleNeighbour',
          level,
          ...(foreign ? {} : {remedy: 'repair-vip'}),
          where: host.host,
          service: 'keepalived',
          params: {vip: input.config.network.vip, mac: arpMac, owner: owner.host, ownerMac: mac},
          evidence: evidenceOf(view),
        };
      })
  );
}

function hasArpEntry(view: VipView, host: string, mac: string): boolean {
  return view.hosts.some((each) => each.host === host && each.facts?.neighbourMac === mac);
}

export function judgeKeepalived(input: JudgeInput): JudgePart {
  const view = vipView(input);
  const seen = [
    ...judgeOwnership(input, view),
    ...view.hosts.flatMap((host) => judgeDaemon(view, host)),
    ...judgeSetup(view),
  ];
  const cells: Record<string, Cell> = {};
  const lost: Finding[] = [];
  for (const host of view.hosts) {
    const {reading} = host;
    if (reading.kind === 'none') cells[host.host] = noneCell(reading.why);
    else if (reading.kind === 'lost') {
      const judged = lostCell(input, 'keepalived', host.host, reading);
      cells[host.host] = judged.cell;
      lost.push(...judged.findings, ...(judged.presence === 'lost' ? [daemonLost(view, host)] : []));
    } else {
      const shown = {word: cellLabel(host, reading.value), facts: cellFacts(host, reading.value)};
      cells[host.host] = seenCell(host.host, reading.at, seen, shown);
    }
  }
  const findings = [...seen, ...lost];
  const facts = clusterFacts(input, view);
  return serviceJudgement({
    cells,
    findings,
    line: view.hosts.every((host) => host.reading.kind === 'none') ? inactiveServiceLine(cells) : summaryLine(view),
    tolerance: vipTolerance(view),
    facts,
  });
}

function judgeDaemon(view: VipView, host: VipHost): readonly Finding[] {
  const {facts} = host;
  if (facts === null) return [];
  const found: Finding[] = [];
  const report: Report = (code, level, params, remedy) => {
    const base = {code, level, where: host.host, service: 'keepalived', params, evidence: evidenceOf(view)} as const;
    found.push(asFinding(remedy === undefined ? base : {...base, remedy}));
  };
  if (!isRunning(facts.unit)) report('KeepalivedDown', 'warning', {state: facts.unit.active}, 'start');
  else reportState(facts, report);
  if (facts.maintenance !== null) {
    const minutes = facts.maintenance.since > 0 ? Math.round((facts.now - facts.maintenance.since) / 60_000) : '?';
    report('VipMaintenance', 'warning', {owner: facts.maintenance.owner, reason: facts.maintenance.reason, minutes});
  }
  if (facts.transitions10min !== null && facts.transitions10min > 2) {
    report('VipFlapping', 'warning', {count: facts.transitions10min}, 'maintenance');
  }
  return found;
}

type Report = <Code extends FindingCode>(
  code: Code,
  level: Finding['level'],
  params: FindingParams<Code>,
  remedy?: string,
) => void;

/** Reports the state of a running daemon. Maintenance puts it into FAULT on purpose and has its own finding. */
function reportState(facts: KeepalivedFacts, report: Report): void {
  const failing = failingChecks(facts);
  if (facts.vrrpState === 'FAULT') {
    if (facts.maintenance === null || failing !== '') report('KeepalivedFault', 'warning', {checks: failing || '?'});
    return;
  }
  if (failing !== '') report('KeepalivedCheckFailing', 'warning', {checks: failing});
  // For the VIP holder, the kernel's state is enough. For any other controller it is unknown whether it could take
  // over.
  if (facts.vrrpState === null) report('KeepalivedStateUnknown', facts.vipOn === null ? 'unknown' : 'info', {});
  else if (facts.vrrpState !== 'MASTER' && facts.vrrpState !== 'BACKUP') {
    report('KeepalivedNotReady', 'warning', {state: facts.vrrpState});
  }
}

function failingChecks(facts: KeepalivedFacts): string {
  return Object.entries(facts.checks)
    .filter(([, passing]) => !passing)
    .map(([name]) => name)
    .join(', ');
}

function daemonLost(view: VipView, host: VipHost): Finding {
  return {
    code: 'KeepalivedLost',
    level: 'warning',
    where: host.host,
    service: 'keepalived',
    params: {},
    evidence: evidenceOf(view),
  };
}

/** The label is MASTER if the kernel has the VIP. Otherwise the state reported by the daemon is used. */
function cellLabel(host: VipHost, facts: KeepalivedFacts): Message {
  if (!isRunning(facts.unit)) return word(facts.vipOn === null ? 'down' : 'vip.orphaned');
  if (facts.vipOn !== null) return verbatim(`MASTER ${host.priority}`);
  if (facts.maintenance !== null) return word('vip.maintenance');
  return facts.vrrpState === null ? word('vip.none') : verbatim(`${facts.vrrpState} ${host.priority}`);
}

function cellFacts(host: VipHost, facts: KeepalivedFacts): CellFacts {
  return {
    unit: facts.unit.active,
    vipOn: facts.vipOn,
    vrrpState: facts.vrrpState,
    priority: host.priority,
    mac: facts.mac,
    neighbourMac: facts.neighbourMac,
    neighbourState: facts.neighbourState,
    sinceSeconds: facts.lastTransitionAt === null ? null : Math.round((facts.now - facts.lastTransitionAt) / 1000),
    becameMaster10min: facts.transitions10min,
    maintenance: facts.maintenance === null ? null : `${facts.maintenance.owner}: ${facts.maintenance.reason}`,
    failingChecks: failingChecks(facts),
  };
}

function summaryLine(view: VipView): Message {
  const hosts = view.owners.map((owner) => owner.host).join(' + ');
  const noHolder = view.unseen.length > 0 ? word('vip.unseen') : word('vip.nobody');
  const holder = hosts === '' ? noHolder : word('vip.on', {hosts});
  return joined([holder, word('vip.ready', {count: view.backups.length})]);
}

/** Counts the controllers in BACKUP, not FAULT (docs/services.md#failure-tolerance). Null if none was read. */
function vipTolerance(view: VipView): number | null {
  if (view.hosts.every((host) => host.facts === null)) return null;
  return view.owners.length === 1 || view.unseen.length > 0 ? view.backups.length : 0;
}

function clusterFacts(input: JudgeInput, view: VipView): CellFacts {
  return {
    vip: input.config.network.vip,
    owners: view.owners.map((owner) => owner.host).join(', '),
    ready: view.backups.length,
  };
}

export function judgeSetup(view: VipView): readonly Finding[] {
  return [
    ...view.hosts.flatMap(hostSetupFindings),
    ...view.hosts.flatMap((host) => [...smallWeightFindings(view, host), ...unlistedPeerFindings(view, host)]),
    ...initialMasterFindings(view),
  ];
}

function hostSetupFindings({host, facts}: VipHost): readonly Finding[] {
  const setup = facts?.setup;
  if (setup === undefined) return [];
  const {nopreempt, weighted, shallow, scripts} = setup;
  return [
    // A backup with nopreempt defers to every valid advertisement, even of lower priority (keepalived,
    // vrrp_state_backup).
    ...(nopreempt && weighted.length > 0
      ? [found('VipNeverMovesOnFailure', 'warning', host, {checks: weighted.join(', ')}, weighted.join('\n'))]
      : []),
    ...(scripts.length === 0 ? [found('VipUnchecked', 'warning', host, {}, 'no vrrp_script')] : []),
    ...shallow.map((command) => found('VipCheckShallow', 'warning', host, {command}, command)),
  ];
}

/**
 * L09: an instance configured with `state MASTER` takes the VIP when it starts. Two of them take it from each other.
 */
function initialMasterFindings({hosts}: VipView): readonly Finding[] {
  const masters = hosts.flatMap(({host, facts}) => (facts?.setup?.state === 'MASTER' ? [host] : []));
  if (masters.length < 2) return [];
  const raw = masters.map((host) => `${host}: state MASTER`).join('\n');
  return [found('VipTwoBornMasters', 'warning', 'cluster', {hosts: masters.join(', ')}, raw)];
}

function found<Code extends FindingCode>(
  code: Code,
  level: FindingLevel,
  where: HostName | 'cluster',
  params: FindingParams<Code>,
  raw: string,
): Finding {
  const evidence = {command: keepalivedConfPath, raw};
  return asFinding({code, level, where, service: 'keepalived', params, evidence, remedy: 'start'});
}

function weightOf(check: string): number {
  return Number(check.split(' ').at(-1));
}

/** Returns the priority while all checks pass. A positive weight is added as long as its check succeeds. */
function healthyPriority({priority = 0, weighted}: KeepalivedSetup): number {
  return weighted.reduce((sum, check) => sum + Math.max(0, weightOf(check)), priority);
}

/** A failing check moves the VIP only if the priority drops below a healthy peer's. 150 - 20 never drops below 100. */
function smallWeightFindings({hosts}: VipView, {host, facts}: VipHost): readonly Finding[] {
  const own = facts?.setup;
  const peers = hosts.flatMap((peer) =>
    peer.host === host || peer.facts?.setup === undefined ? [] : [peer.facts.setup],
  );
  if (own?.priority === undefined || own.nopreempt || peers.length === 0 || peers.length < hosts.length - 1) return [];
  const preempting = peers.filter(({nopreempt}) => !nopreempt);
  const best = Math.max(0, ...preempting.map(healthyPriority));
  const checks = own.weighted.filter((check) => healthyPriority(own) - Math.abs(weightOf(check)) >= best).join(', ');
  if (checks === '') return [];
  if (preempting.length === 0) return [found('VipNeverMovesOnFailure', 'warning', host, {checks}, checks)];
  return [
    found(
      'VipWeightTooSmall',
      'warning',
      host,
      {checks, priority: healthyPriority(own), best},
      `priority ${own.priority}\n${checks}`,
    ),
  ];
}

/**
 * A peer that receives no advertisements also takes the VIP. A list that matches no peer may refer to another network,
 * so it is not reported.
 */
function unlistedPeerFindings({hosts}: VipView, {host, facts}: VipHost): readonly Finding[] {
  const listed = facts?.setup?.unicastPeers ?? [];
  const peers = hosts.filter((peer) => peer.host !== host);
  const missing = peers.filter(({addresses}) => !addresses.some((address) => listed.includes(address)));
  if (listed.length === 0 || missing.length === 0 || (missing.length === peers.length && listed.length >= peers.length))
    return [];
  return [
    found(
      'VipPeerUnlisted',
      'warning',
      host,
      {hosts: missing.map((peer) => peer.host).join(', ')},
      `unicast_peer ${listed.join(' ')}`,
    ),
  ];
}
