// Judges keepalived and the VIP from the readings of all controllers: findings, cells and fault tolerance.

import type {KeepalivedFacts} from '../../base/core/facts/keepalived.ts';
import type {Finding, FindingCode, FindingParams} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import type {Message} from '../../base/core/message.ts';
import {isRunning} from '../../base/core/service.ts';
import type {Cell} from '../../base/core/verdict.ts';
import {joined, verbatim, word} from '../../base/text/cells.ts';
import type {VipHost, VipView} from '../../engine/cluster/keepalived.ts';
import {evidenceOf, vipView} from '../../engine/cluster/keepalived.ts';
import type {CellFacts} from '../cells.ts';
import {lostCell, noneCell, seenCell} from '../cells.ts';
import type {JudgeInput, ServiceJudgement} from '../judge-types.ts';
import {inactiveServiceLine, serviceJudgement} from '../service-judgement.ts';
import {judgeOwnership} from './judge-ownership.ts';
import {judgeSetup} from './judge-setup.ts';

export function judgeKeepalived(input: JudgeInput): ServiceJudgement {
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
    report('VipFlapping', 'warning', {count: facts.transitions10min}, `maintenance on ${host.host}`);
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

/**
 * Counts the controllers in BACKUP, not FAULT (docs/development/services.md#fault-tolerance). Null if none was read.
 */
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
