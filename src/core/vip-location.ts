// Decides from a judgement where the VIP is. The console, the command line and the portal all use this rule.

import type {HostName} from './service.ts';
import type {Judgement} from './verdict.ts';

/**
 * The controllers that hold it, or why there are none: `nowhere` only where everybody was asked or is confirmed to be gone;
 * `unknown` where a controller that nobody could ask may hold it.
 */
export type VipLocation = readonly [HostName, ...HostName[]] | 'nowhere' | 'unknown' | 'unused';

export function vipLocationOf({vip, services}: Judgement): VipLocation {
  const [first, ...others] = vip.owners;
  if (first !== undefined) return [first, ...others];
  const {level, controllers} = services.keepalived;
  if (level === 'none') return 'unused';
  // The judge calls a silent controller unknown, and one that its peers confirm to be gone a warning.
  const unseen = Object.values(controllers).some((cell) => cell.reading === 'lost' && cell.level === 'unknown');
  return unseen || level === 'unknown' ? 'unknown' : 'nowhere';
}
