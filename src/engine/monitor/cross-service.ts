// Findings that need the readings of several services: down, unreachable or partitioned controllers, and the VIP on an
// unhealthy controller (docs/development/services.md#cross-service-rules).

import type {GlusterFacts} from '../../base/core/facts/gluster.ts';
import {asFinding, type CodeWith, type Finding} from '../../base/core/finding.ts';
import {joinTexts, type Text} from '../../base/core/message.ts';
import {readingValue} from '../../base/core/reading.ts';
import {essentialServices, type HostName, isRunning, type ServiceId} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {ServiceVerdict} from '../../base/core/verdict.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersCutOff} from '../../probes/host/judge-networks.ts';
import type {JudgeInput} from '../../probes/judge-types.ts';
import {clusterTolerance} from '../../probes/tolerance.ts';
import {mountFault} from '../cluster/gluster-mount.ts';
import {peerMatrix} from '../cluster/gluster-peers.ts';
import {brickSets, hasQuorum} from '../cluster/glusterfs.ts';
import {vipOwners} from '../cluster/keepalived.ts';
import {acceptsQueries, galeraView} from '../cluster/mariadb.ts';
import {presenceFromPeers} from '../cluster/presence.ts';
import {redisVotes} from '../cluster/redis-votes.ts';
import {slurmView} from '../cluster/slurm.ts';
import {controllersWith} from '../config/hosts.ts';

type Services = Readonly<Record<ServiceId, ServiceVerdict>>;

export function judgeCrossService(input: JudgeInput, services: Services): readonly Finding[] {
  return [
    ...input.config.nodes.controllers.flatMap(({hostname}) => reachFindings(input, hostname)),
    ...partitionFindings(input),
    ...vipFindings(input),
    ...takeoverFindings(input),
    ...toleranceFindings(services),
  ];
}

/** X1, X2: one finding for an unreachable controller, whatever its services report. */
function reachFindings(input: JudgeInput, host: HostName): readonly Finding[] {
  const reading = readingOf(input.snapshot, 'reach', host);
  if (reading.kind !== 'lost') return [];
  const {presence, votes} = presenceFromPeers(input, host);
  const raw = votes.map((vote) => `${vote.by} ${vote.service}: ${vote.state} (${vote.evidence})`).join('\n');
  const params = {error: reading.error.what, peers: [...new Set(votes.map((vote) => vote.by))].join(', ')};
  const evidence = {command: `ssh ${host}`, raw: `${reading.error.what}\n${raw}`.trim(), at: reading.at};
  const toFinding = (code: CodeWith<keyof typeof params>, level: Finding['level']): readonly Finding[] => [
    asFinding({code, level, where: host, service: 'host', params, evidence}),
  ];
  if (presence === 'lost') return toFinding('ControllerLost', 'warning');
  // The peers cannot reach it in the management network either, which NetworkLinkLost reports.
  if (controllersCutOff(input, 'management').includes(host)) return [];
  if (presence === 'alive') return toFinding('ManagementPathLost', 'warning');
  // A rejected login is a problem of our access, and shows nothing about the controller's health.
  if (reading.error.code === 'auth' || reading.error.code === 'host-key')
    return toFinding('ControllerRefusesUs', 'unknown');
  return toFinding('ControllerUnreachable', 'unknown');
}

/** Redis responds to us but to none of its peers. They notice within seconds, whereas glusterd takes half a minute. */
function isRedisCutOff(input: JudgeInput, host: HostName): boolean {
  const votes = redisVotes(input, host).filter(({by}) => by !== host);
  // The peers still report an instance that has just started as down.
  const isEstablished =
    Number(readingValue(readingOf(input.snapshot, 'redis', host))?.instances[0]?.info?.['uptime_in_seconds']) > 30;
  return isEstablished && votes.length > 0 && votes.every(({state}) => state === 'down');
}

/** X3: the controller is reachable from here but in the minority of two quorum services, so it is isolated. */
function partitionFindings(input: JudgeInput): readonly Finding[] {
  const view = galeraView(input.snapshot, input.config);
  const members = controllersWith(input.config, 'glusterfs');
  const matrix = peerMatrix(input.snapshot, members);
  const galeraMinority = new Set(
    view.primaries.length === 0
      ? []
      : view.responding.filter((member) => !view.primaries.includes(member)).map((member) => member.host),
  );
  return matrix.reporters
    .filter(
      (host) => galeraMinority.has(host) && isRunning(readingValue(readingOf(input.snapshot, 'mariadb', host))?.unit),
    )
    .filter((host) => {
      const others = members.filter((member) => member.hostname !== host);
      return (
        others.length >= 2 &&
        (others.every((other) => matrix.see(host, other.hostname) !== 'connected') || isRedisCutOff(input, host))
      );
    })
    .map((host) => ({
      code: 'NodePartitioned',
      level: 'critical',
      where: host,
      service: 'host',
      params: {links: isRedisCutOff(input, host) ? '4567, 6379' : '4567, 24007'},
      evidence: {
        command: 'wsrep_cluster_status; gluster pool list',
        raw: `${host}: non-Primary, every Gluster peer disconnected`,
      },
    }));
}

/** X4: the VIP is on a controller whose services are unhealthy. */
function vipFindings(input: JudgeInput): readonly Finding[] {
  return vipOwners(input).flatMap((host): readonly Finding[] => {
    const faults = [...galeraFault(input, host), ...mountFaults(input, host), ...proxyFault(input, host)];
    if (faults.length === 0) return [];
    const params = {vip: input.config.network.vip, faults: joinTexts(faults, ', ')};
    const evidence = {command: 'ip addr; SHOW GLOBAL STATUS; stat -f', raw: faults.join('\n')};
    return [
      {
        code: 'VipOnUnhealthyNode',
        level: 'critical',
        where: host,
        service: 'keepalived',
        params,
        evidence,
        remedy: 'failover-vip',
      },
    ];
  });
}

function galeraFault(input: JudgeInput, host: HostName): readonly Text[] {
  const view = galeraView(input.snapshot, input.config);
  const member = view.members.find((each) => each.host === host);
  if (member === undefined || member.reading.kind !== 'seen' || view.primaries.length === 0) return [];
  const primary = view.primaries.find((each) => each.host === host);
  if (primary === undefined) return [t('Galera not Primary')];
  return acceptsQueries(primary.status)
    ? []
    : [`Galera ${primary.status['wsrep_local_state_comment'] ?? 'state unknown'}`];
}

function mountFaults(input: JudgeInput, host: HostName): readonly Text[] {
  const facts = readingValue(readingOf(input.snapshot, 'glusterfs', host));
  const volume = readingValue(input.snapshot.shared.glusterVolume)?.volume;
  if (facts === undefined || volume === null || volume === undefined) return [];
  const fault = mountFault(facts);
  switch (fault?.kind) {
    case undefined:
      return [];
    case 'missing':
      return [t('Gluster not mounted')];
    case 'foreign':
      return [t('{fstype} mounted instead of Gluster', {fstype: fault.fstype})];
    case 'hangs':
      return [t('Gluster mount hangs')];
    case 'refuses-writes':
      return [t('Gluster write check fails')];
  }
}

/**
 * Clients of the VIP need nginx on its owner, so a controller without the web services counts as a fault too. If nginx
 * responds nowhere, moving the VIP would not help.
 */
function proxyFault(input: JudgeInput, host: HostName): readonly Text[] {
  const answers = (each: HostName): boolean | undefined => {
    const reading = readingOf(input.snapshot, 'web', each);
    if (reading.kind === 'none') return reading.why === 'not-asked' ? undefined : false;
    const proxy = readingValue(reading)?.proxy;
    return proxy === undefined ? undefined : isRunning(proxy.unit) && proxy.http === 200;
  };
  const elsewhere = controllersWith(input.config, 'web').some(({hostname}) => answers(hostname) === true);
  return answers(host) === false && elsewhere ? [t('nginx does not respond')] : [];
}

/** X5: the active slurmctld cannot write its state, so a standby takes over once the heartbeat is old enough. */
function takeoverFindings(input: JudgeInput): readonly Finding[] {
  const {inControl, heartbeat, timeout, isManual} = slurmView(input);
  if (isManual || inControl === null || heartbeat === null) return [];
  const {host} = inControl;
  const facts = readingValue(readingOf(input.snapshot, 'glusterfs', host));
  if (facts === undefined || facts.mount === null) return [];
  if (facts.mountAnswers !== false && !lacksQuorum(input, facts)) return [];
  const params = {age: Math.round(heartbeat.ageSeconds), limit: timeout};
  return [{code: 'SlurmTakeoverImminent', level: 'warning', where: host, service: 'slurm', params}];
}

/** The mount's own brick connections lack quorum for a replica set, so it responds but refuses every write. */
function lacksQuorum({snapshot}: JudgeInput, {brickLinks}: GlusterFacts): boolean {
  const volume = readingValue(snapshot.shared.glusterVolume)?.volume;
  if (volume === undefined || volume === null || brickLinks?.length !== volume.bricks.length) return false;
  const linked = volume.bricks.map((brick, index) => ({...brick, online: brickLinks[index] === true}));
  return brickSets(linked, volume).some((set) => !hasQuorum(set, volume));
}

/**
 * A fault tolerance of 0 is a warning even if every service is healthy (docs/development/services.md#fault-tolerance).
 */
function toleranceFindings(services: Services): readonly Finding[] {
  if (clusterTolerance(services) !== 0) return [];
  const names = essentialServices.filter((id) => services[id].level !== 'none' && services[id].tolerance === 0);
  return [{code: 'NoTolerance', level: 'warning', where: 'cluster', params: {services: names.join(', ')}}];
}
