// The hosts and subnets outside the cluster that may use its services.

import {blockPatterns} from '../../base/core/ipv4.ts';
import {t} from '../../base/text/phrases.ts';
import type {Report} from './message.ts';
import type {ClusterConfig} from './schema.ts';
import {hasGluster} from './storage.ts';

/** With the 100 patterns for the cluster's own hosts, auth.allow then stays below the length that crashes glusterd. */
const maxPatterns = 150;

/** `network.trusted` in the notation of Gluster's auth.allow. */
export function trustedPatterns({network}: ClusterConfig): readonly string[] {
  return [...new Set((network.trusted ?? []).flatMap(blockPatterns))];
}

export function checkTrustedHosts(config: ClusterConfig, report: Report): void {
  const count = trustedPatterns(config).length;
  if (!hasGluster(config) || count <= maxPatterns) return;
  report(
    'error',
    ['network', 'trusted'],
    t("these subnets need {count} entries in Gluster's auth.allow, and the limit is {limit}", {
      count,
      limit: maxPatterns,
    }),
    t('use subnets of /8, /16 or /24, which need one entry each'),
  );
}
