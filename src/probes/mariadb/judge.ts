// Judges MariaDB with Galera: the cluster by the views of all nodes, and each member by its own status
// (docs/development/services.md#galera-thresholds).

import type {GaleraFacts} from '../../base/core/facts/galera.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Message} from '../../base/core/message.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {Cell} from '../../base/core/verdict.ts';
import {verbatim, word} from '../../base/text/cells.ts';
import {isStarting} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {
  acceptsQueries,
  componentTolerance,
  type GaleraView,
  galeraView,
  isArbitrator,
  isGalera,
  mainView,
  viewIncludes,
} from '../../engine/cluster/mariadb.ts';
import {lostCell, noneCell} from '../cells.ts';
import {confirmation} from '../debounce.ts';
import type {JudgeInput, ServiceJudgement} from '../judge-types.ts';
import {inactiveServiceLine, serviceJudgement, worstLevelOn} from '../service-judgement.ts';
import {flowControlShare} from './flow-control.ts';
import {clusterFindings, clusterVerdict, isAnyDeployed, primarySize} from './judge-cluster.ts';
import {comparisonFindings} from './judge-comparison.ts';
import {nodeFindings} from './judge-node.ts';
import {commitSpread, postureFindings} from './judge-settings.ts';
import {isConfirmedStall} from './judge-stall.ts';

export function judgeGalera(input: JudgeInput): ServiceJudgement {
  const view = galeraView(input.snapshot, input.config);
  const anyDeployed = isAnyDeployed(view);
  const anyLost = view.members.some((member) => member.reading.kind === 'lost');
  const findings: Finding[] = [
    ...(anyDeployed ? clusterFindings(input, view) : []),
    ...view.primaries.flatMap((speaker) => nodeFindings(input, view, speaker)),
    ...(anyDeployed
      ? [...postureFindings(input, view), ...spreadFindings(input, view), ...comparisonFindings(input)]
      : []),
  ];
  const cells: Record<HostName, Cell> = {};
  for (const {hostname} of input.config.nodes.controllers) {
    const {cell, extraFindings} = controllerCell(input, view, hostname, findings, anyDeployed);
    cells[hostname] = cell;
    findings.push(...extraFindings);
  }
  const tolerance = anyDeployed || anyLost ? galeraTolerance(view) : null;
  return serviceJudgement({
    cells,
    findings,
    tolerance,
    line: summaryLine(view, cells, findings),
    facts: serviceFacts(view),
  });
}

type CellResult = {readonly cell: Cell; readonly extraFindings: readonly Finding[]};

function controllerCell(
  input: JudgeInput,
  view: GaleraView,
  host: HostName,
  findings: readonly Finding[],
  anyDeployed: boolean,
): CellResult {
  const reading = readingOf(input.snapshot, 'mariadb', host);
  const controller = input.config.nodes.controllers.find((each) => each.hostname === host);
  if (reading.kind === 'none') return {cell: noneCell(reading.why), extraFindings: []};
  const arbitrates = controller !== undefined && isArbitrator(controller, input.config);
  if (reading.kind === 'lost') {
    const lost = lostCell(input, 'mariadb', host, reading);
    return {cell: lost.cell, extraFindings: lost.findings};
  }
  if (arbitrates) return {cell: arbitratorCell(reading.value, reading.at, findings, host), extraFindings: []};
  if (!isGalera(reading.value)) {
    const extraFindings: readonly Finding[] = anyDeployed
      ? [
          {
            code: 'GaleraNotDeployedHere',
            level: 'warning',
            where: host,
            service: 'mariadb',
            params: {},
            remedy: 'start',
          },
        ]
      : [];
    return {cell: noneCell('not-deployed'), extraFindings};
  }
  const member = view.members.find((each) => each.host === host);
  const main = mainView(view);
  const listed = member !== undefined && main !== undefined && viewIncludes(main, member.controller);
  const cell = serverCell(input, reading.value, reading.at, findings, host, listed);
  // Which side is correct is unknown, so no server looks healthy.
  const mayBeWrong = cell.level === 'ok' && findings.some(({code}) => code === 'GaleraDataDiffers');
  return {cell: mayBeWrong ? {...cell, level: 'warning', word: word('galera.differs')} : cell, extraFindings: []};
}

function arbitratorCell(facts: GaleraFacts, at: number, findings: readonly Finding[], host: HostName): Cell {
  const runs = facts.arbitrator !== null && isRunning(facts.arbitrator);
  if (facts.arbitrator === null) return {...noneCell('not-deployed'), level: worstLevelOn(findings, host)};
  return {
    reading: 'seen',
    level: worstLevelOn(findings, host),
    word: word(runs ? 'galera.arbitrator' : 'galera.arbitrator-down'),
    at,
    facts: {arbitrator: facts.arbitrator.active},
  };
}

function serverCell(
  input: JudgeInput,
  facts: GaleraFacts,
  at: number,
  findings: readonly Finding[],
  host: HostName,
  listed: boolean,
): Cell {
  const status = facts.status;
  const own = findings.filter((finding) => finding.where === host);
  // A cluster that is non-Primary or split has no healthy member, whatever a member reports about itself.
  const isClusterBroken = findings.some(
    (finding) => finding.where === 'cluster' && clusterOutageCodes.has(finding.code),
  );
  // A server that does not respond to SQL is never shown as ok, even if no finding names it.
  const level = worstLevelOn(own, host);
  const share = flowControlShare(input, host);
  const label = own.some(isConfirmedStall) ? word('galera.stalled') : cellLabel(facts);
  return {
    reading: 'seen',
    level: isClusterBroken ? 'critical' : status === null && level === 'ok' ? 'unknown' : level,
    word: isClusterBroken && isStarting(facts) ? word('galera.waiting') : label,
    at,
    facts: {
      unit: facts.unit.active,
      process: facts.process,
      state: status?.['wsrep_local_state_comment'] ?? null,
      cluster_status: status?.['wsrep_cluster_status'] ?? null,
      cluster_size: numberOrNull(status?.['wsrep_cluster_size']),
      member: listed,
      ready: status === null ? null : status['wsrep_ready'] === 'ON',
      last_committed: status?.['wsrep_last_committed'] ?? null,
      recv_queue: numberOrNull(status?.['wsrep_local_recv_queue']),
      send_queue: numberOrNull(status?.['wsrep_local_send_queue']),
      flow_control_percent: share === null ? null : Math.round(share * 1000) / 10,
      cluster_uuid: status?.['wsrep_cluster_state_uuid'] ?? null,
      connections: numberOrNull(status?.['Threads_connected']),
      version: facts.variables?.['version'] ?? null,
      grastate_seqno: typeof facts.grastate === 'object' ? (facts.grastate?.seqno.toString() ?? null) : facts.grastate,
      safe_to_bootstrap: typeof facts.grastate === 'object' ? (facts.grastate?.safeToBootstrap ?? null) : null,
      sql_error: facts.sqlError?.toString() ?? null,
    },
  };
}

const clusterOutageCodes = new Set([
  'GaleraSplitBrain',
  'GaleraNonPrimary',
  'GaleraAllDown',
  'GaleraWaitsForPrimary',
  'GaleraMembersMissing',
]);

function cellLabel(facts: GaleraFacts): Message {
  const status = facts.status;
  if (status !== null) {
    const component = status['wsrep_cluster_status'];
    if (component === undefined) return word('galera.no-wsrep');
    if (component !== 'Primary') return verbatim(component);
    const comment = status['wsrep_local_state_comment']?.split(':')[0];
    return comment === undefined ? word('galera.unknown-state') : verbatim(comment);
  }
  if (facts.process === 'none') return word('stopped');
  if (facts.process === 'sst') return word('galera.transfer');
  return facts.unit.active === 'activating' ? word('starting') : word('galera.silent');
}

function galeraTolerance(view: GaleraView): number | null {
  const size = primarySize(view);
  if (size === null) return clusterVerdict(view) === 'unobservable' ? null : 0;
  const serving = view.primaries.filter(({status}) => acceptsQueries(status)).length;
  return Math.max(0, componentTolerance(size, serving));
}

const seqnoLagWarning = 1_000n;

/** Members are not read at the same instant, so a lag is a warning only if the previous sample shows it too. */
function spreadFindings(input: JudgeInput, view: GaleraView): readonly Finding[] {
  const spread = commitSpread(view.primaries);
  if (spread === null || spread <= seqnoLagWarning || view.stateUuids.length !== 1) return [];
  const laggedBefore = confirmation(input, (earlier) => {
    const before = commitSpread(galeraView(earlier, input.config).primaries);
    return before !== null && before > seqnoLagWarning;
  });
  const level = laggedBefore === 'confirmed' ? 'warning' : 'info';
  return [{code: 'GaleraLag', level, where: 'cluster', service: 'mariadb', params: {count: Number(spread)}}];
}

function summaryLine(view: GaleraView, cells: Readonly<Record<HostName, Cell>>, findings: readonly Finding[]): Message {
  if (Object.values(cells).every((cell) => cell.level === 'none')) return inactiveServiceLine(cells);
  switch (clusterVerdict(view)) {
    case 'split':
      return word('galera.split');
    case 'non-primary':
      return word('galera.non-primary', {answering: view.responding.length, total: view.members.length});
    case 'all-down':
      return word('galera.all-down');
    case 'unobservable':
      return word(
        findings.some(({code}) => clusterOutageCodes.has(code)) ? 'galera.no-primary' : 'galera.unobservable',
      );
    case 'primary': {
      const synced = view.primaries.filter(({status}) => status['wsrep_local_state'] === '4').length;
      return word('galera.primary', {synced, total: view.members.length});
    }
  }
}

function serviceFacts(view: GaleraView): ServiceJudgement['verdict']['facts'] {
  const main = mainView(view);
  return {
    size: main?.size ?? null,
    wanted_size: view.wanted,
    primary_members: view.primaries.length,
    cluster_uuid: main?.uuid ?? null,
    histories: view.stateUuids.length,
  };
}

function numberOrNull(text: string | undefined): number | null {
  const value = Number(text);
  return text === undefined || text === '' || !Number.isFinite(value) ? null : value;
}
