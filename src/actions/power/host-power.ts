// What `power on` and `power off` conclude from the power state of a host.

import type {Finding} from '../../base/core/finding.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import {type HostPower, hasWrongBmc, respondsToSsh} from '../../base/core/power.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';

export const otherMachineText = t(
  'its BMC reports the UUID and serial number of another machine. Correct its address, or set verify_identity: false in the power section',
);

export function powerOf({power}: Snapshot, host: HostName): HostPower {
  const why = t('it was not queried');
  return power?.hosts[host] ?? {bmc: {state: 'unknown', why}, sshError: {code: 'unreachable', what: why}};
}

export function isKnownToRun(power: HostPower): boolean {
  return power.bmc.state === 'on' || respondsToSsh(power);
}

export function hasUsableBmc(power: HostPower): boolean {
  return (power.bmc.state === 'on' || power.bmc.state === 'off') && !hasWrongBmc(power);
}

/** One finding for each reason why the BMCs of these hosts cannot be used. */
export function unusableBmcFindings(
  snapshot: Snapshot,
  hosts: readonly HostName[],
  level: FindingLevel,
): readonly Finding[] {
  const unusable = hosts
    .map((host) => ({host, power: powerOf(snapshot, host)}))
    .filter(({power}) => !hasUsableBmc(power))
    .map(({host, power: {bmc, isOwnBmc}}) => {
      if (isOwnBmc === false) return {host, why: otherMachineText};
      if (bmc.state === 'unknown') return {host, why: bmc.why};
      if (bmc.state === 'off') return {host, why: t('its BMC reports off, but the host responds')};
      return {host, why: t('BMC: {why}', {why: t('not configured')})};
    });
  const code = level === 'critical' ? 'PowerBmcUnusable' : 'PowerByHand';
  return [...Map.groupBy(unusable, ({why}) => String(why)).values()].flatMap((same) =>
    same.slice(0, 1).map(({why}): Finding => {
      const params = {hosts: compressHostlist(same.map(({host}) => host)), why};
      return {code, level, where: 'cluster', service: 'host', params};
    }),
  );
}
