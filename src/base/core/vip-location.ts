// Decides from a judgement where the VIP is. The console, the command line and the portal all use this rule.

import type {HostName} from './service.ts';
import type {Judgement} from './verdict.ts';

/**
 * The controllers that hold the VIP, or the reason why there are none. `nowhere` requires that every controller was
 * probed or is confirmed down. `unknown` means that an unreachable controller may hold it.
 */
export type VipLocation = readonly [HostName, ...HostName[]] | 'nowhere' | 'unknown' | 'unused';

export function locateVip({vip, services}: Judgement): VipLocation {
  const [first, ...others] = vip.owners;
  if (first !== undefined) return [first, ...others];
  const {level, controllers} = services.keepalived;
  if (level === 'none') return 'unused';
  // An unreachable controller has the level `unknown`. One whose peers confirm that it is down has the level `warning`.
  const hasUnreachableController = Object.values(controllers).some(
    (cell) => cell.reading === 'lost' && cell.level === 'unknown',
  );
  return hasUnreachableController || level === 'unknown' ? 'unknown' : 'nowhere';
}
