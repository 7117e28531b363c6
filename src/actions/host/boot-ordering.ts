// The ordering of the units that load nftables rules, which must be in place before the network comes up.

import {renderPlain} from '../render.ts';

export function bootOrdering(cloudInit: boolean): string {
  return renderPlain('prepare/before-network', {cloudInit});
}
