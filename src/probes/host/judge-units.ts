// Judges a controller's units, pending restarts, firewall and drill leftovers.

import type {HostFacts} from '../../base/core/facts/host.ts';
import type {Finding, FindingCode, FindingParams} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';

export function unitFindings(host: HostName, facts: HostFacts): readonly Finding[] {
  const managed = new Set(facts.units.map((unit) => unit.unit));
  return [
    ...facts.failedUnits.map((unit): Finding => {
      // A unit that hpcha-tui does not manage is reported, but does not affect the verdict.
      const level = managed.has(unit) || /^hpcha-/.test(unit) || unit.endsWith('.mount') ? 'warning' : 'info';
      return unitFinding('UnitFailed', level, host, {unit}, `systemctl status ${unit}`);
    }),
    ...facts.units
      .filter((unit) => unit.enabled.startsWith('masked'))
      .map((unit) =>
        unitFinding(
          'UnitMasked',
          'warning',
          host,
          {unit: unit.unit, state: unit.enabled},
          // Operations set runtime masks, for example to keep the losing side of a split-brain from starting.
          unit.enabled === 'masked-runtime' ? undefined : `systemctl unmask ${unit.unit}`,
        ),
      ),
    ...(facts.firewallFlushed ? [unitFinding('FirewallFlushed', 'warning', host, {}, 'start')] : []),
    ...facts.pendingRestarts.map((name) => unitFinding('RestartPending', 'warning', host, {unit: name}, 'start')),
    ...facts.leftovers
      .filter((what) => !what.includes('/maintenance'))
      .map((what) => unitFinding('DrillResidue', 'warning', host, {what}, undefined)),
  ];
}

function unitFinding<Code extends FindingCode>(
  code: Code,
  level: Finding['level'],
  where: HostName,
  params: FindingParams<Code>,
  remedy: string | undefined,
): Finding {
  return asFinding({code, level, where, service: 'host', params, ...(remedy === undefined ? {} : {remedy})});
}
