// Judges which controllers hold the VIP: exactly one, none, several, or one that should not
// (docs/development/services.md#vip-ownership).

import {asFinding, type Finding, type FindingStatement, withoutField} from '../../base/core/finding.ts';
import {isRunning} from '../../base/core/service.ts';
import type {VipHost, VipView} from '../../engine/cluster/keepalived.ts';
import {evidenceOf, isSettled, vipView} from '../../engine/cluster/keepalived.ts';
import {galeraView} from '../../engine/cluster/mariadb.ts';
import {conditionDurationMs} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';

export function judgeOwnership(input: JudgeInput, view: VipView): readonly Finding[] {
  if (view.hosts.every((host) => host.facts === null)) return [];
  const inconsistencies = [
    ...view.owners.flatMap((host) => judgeOrphan(view, host)),
    ...view.hosts.flatMap((host) => judgeMasterWithoutVip(view, host)),
    ...view.hosts.flatMap((host) => judgeAdditionalVips(input, view, host)),
  ];
  if (view.owners.length === 0) return [...judgeAbsence(input, view), ...inconsistencies];
  if (view.owners.length > 1) {
    const duplicate = judgeDuplicate(input, view);
    const causes = judgeLostAdverts(input, view);
    // repair-vip cannot help, because such a controller takes the VIP again.
    return [...causes, causes.length > 0 ? withoutField(duplicate, 'remedy') : duplicate, ...inconsistencies];
  }
  return [...inconsistencies, ...judgeNeighbours(input, view)];
}

function clusterFinding(view: VipView, given: FindingStatement & Pick<Finding, 'level' | 'remedy'>): Finding {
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

/** In a network partition, the readings of Galera show one component for about this long. */
const partitionShowsAfterMs = 20_000;

/**
 * A MASTER steps down at the first advert of a higher priority. So of two lasting masters, the lower one receives no
 * adverts. If Galera still connects them, the network works and only VRRP is affected.
 */
function judgeLostAdverts(input: JudgeInput, view: VipView): readonly Finding[] {
  const {primaries} = galeraView(input.snapshot, input.config);
  const [highest, ...others] = view.owners.filter(
    (owner) =>
      owner.facts?.vrrpState === 'MASTER' &&
      isRunning(owner.facts.unit) &&
      owner.facts.now - (owner.facts.lastTransitionAt ?? owner.facts.now) > partitionShowsAfterMs &&
      primaries.some(({host}) => host === owner.host),
  );
  if (highest === undefined) return [];
  return others.map(({host}) => ({
    code: 'VrrpAdvertsNotReceived',
    level: 'critical',
    where: host,
    service: 'keepalived',
    params: {peer: highest.host},
    evidence: evidenceOf(view),
  }));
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

/** A controller must have all VIPs or none. During a failover it adds and removes them one after another. */
function judgeAdditionalVips({config}: JudgeInput, view: VipView, host: VipHost): readonly Finding[] {
  const {facts} = host;
  if (facts?.additionalVips === undefined || !isSettled(view, host)) return [];
  const isOwner = facts.vipOn !== null;
  const base = {level: 'critical', where: host.host, service: 'keepalived', evidence: evidenceOf(view)} as const;
  return (config.network.additional_vips ?? [])
    .filter(({address}) => facts.additionalVips?.includes(address) !== isOwner)
    .map(({address}): Finding => {
      const params = {address, vip: config.network.vip};
      return isOwner
        ? {...base, code: 'AdditionalVipMissing', params, remedy: 'failover-vip'}
        : {...base, code: 'AdditionalVipMisplaced', params};
    });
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
