// Builds the shell script that installs Debian packages without starting or enabling their services.

import {programText} from '../../../assets.ts';
import {withConstants} from '../../../base/core/argv.ts';
import type {PackageOperation} from '../../../base/core/operation.ts';
import {bundlePath} from './offline-bundle.ts';

/** The first line of the temporary policy-rc.d, by which a leftover one is recognised. */
const policyMarker = '# hpcha: no service is started by a package while it is being installed';

/** `setup` decides which of these units a host runs. */
const clusterUnitPrefixes = [
  ...['mariadb', 'mysql', 'garb', 'redis', 'valkey', 'sentinel', 'slurm', 'sackd', 'gluster', 'keepalived', 'etcd'],
  ...['nginx', 'munge', 'prometheus', 'grafana'],
];

/**
 * The installation runs in its own mount namespace, so its two overrides vanish however it ends.
 *
 * Services are not started. invoke-rc.d and deb-systemd-invoke consult /usr/sbin/policy-rc.d before any start or
 * restart, and exit code 101 forbids it (Debian policy-rc.d specification). The bind mount needs a target, for which an
 * empty, non-executable file is harmless. An administrator's own policy is not modified.
 *
 * Services are not enabled. Otherwise a controller that loses power between installation and configuration would boot
 * with MariaDB, Redis and slurmctld in their default configuration. deb-systemd-helper writes to a copy of
 * /etc/systemd/system, and everything except the links of services is copied back, such as logrotate's timer. An
 * upgrade withholds only the cluster's own services, because other packages may add or rename units that they need.
 */
const namespaceScript = (names: readonly string[]): string =>
  withConstants(programText('packages/without-starts.sh'), {
    policyMark: policyMarker,
    names: names.join(' '),
    notEnabled: names.length === 0 ? `(${clusterUnitPrefixes.join('|')})[^/]*` : '[^/]*',
  });

const aptScript = programText('packages/install.sh');

/**
 * The names go into the script unquoted, so the caller must have validated them. An empty list upgrades all packages.
 */
export function installScript(
  names: readonly string[],
  {bundle, recommends}: Pick<PackageOperation, 'bundle' | 'recommends'> = {},
): string {
  return `mkdir -p /run/hpcha
cat > /run/hpcha/install.sh <<'END_OF_INSTALL'
verb=${names.length === 0 ? 'dist-upgrade' : 'install'}
source='${bundle === undefined ? '' : `-c ${bundlePath}/apt.conf`}'
recommends=${recommends ? '' : '--no-install-recommends'}
${aptScript}
END_OF_INSTALL
${namespaceScript(names)}`;
}
