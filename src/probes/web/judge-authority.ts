// Judges the cluster's own CA, whose name constraints are fixed when it is created.

import type {WebFacts} from '../../base/core/facts/web.ts';
import type {Finding} from '../../base/core/finding.ts';
import {namesForUsers} from '../../engine/config/portal-names.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

const usesOwnAuthority = ({web}: ClusterConfig): boolean => web.tls.mode === 'self-signed';

/** The name of a controller that was added later is not reported, because it is no reason for all users to import a CA. */
export function judgeCertificateNames(config: ClusterConfig, controllers: readonly WebFacts[]): readonly Finding[] {
  if (!usesOwnAuthority(config)) return [];
  const {hostNames, addresses} = namesForUsers(config);
  const issued = controllers.flatMap(({certificate}) =>
    certificate === null
      ? []
      : [
          certificate.names
            .toLowerCase()
            .replaceAll(/dns:|ip address:/g, '')
            .split(', '),
        ],
  );
  const lacking = [...hostNames, ...addresses].filter((name) =>
    issued.some((all) => !all.includes(name.toLowerCase())),
  );
  if (lacking.length === 0) return [];
  const params = {names: lacking.join(', ')};
  return [{code: 'WebCertificateLacksName', level: 'warning', where: 'cluster', service: 'web', params}];
}

/** There is more than one fingerprint only while `setup` or a rotation is unfinished. */
export function authorityFacts(config: ClusterConfig, controllers: readonly WebFacts[]): Record<string, string> {
  const fingerprints = new Set(controllers.flatMap(({caFingerprint}) => caFingerprint ?? []));
  return usesOwnAuthority(config) && fingerprints.size > 0 ? {ca_sha256: [...fingerprints].sort().join(', ')} : {};
}
