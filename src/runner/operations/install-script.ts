// Builds the shell script that installs Debian packages without starting or enabling their services.

import {programText} from '../../assets.ts';
import {withConstants} from '../../core/argv.ts';
import {bundlePath} from './offline-bundle.ts';

/** First line of our policy, by which a leftover is recognised. */
const policyMark = '# hpcha: no service is started by a package while it is being installed';

/**
 * Two things are different for the installation, in a mount namespace of its own: when it dies, however it dies, nothing is left.
 *
 * No starts: invoke-rc.d and deb-systemd-invoke ask /usr/sbin/policy-rc.d before they start or restart anything; 101 forbids it
 * (Debian policy-rc.d specification). The mount needs something to be mounted on: an empty file that cannot be executed means
 * nothing to anybody, and an administrator's own policy is untouched.
 *
 * No enabling of services: a package enables what it ships, so a controller that lost its power between installation and
 * configuration would come back with a database, a Redis and a slurmctld in the distribution's defaults. deb-systemd-helper
 * writes into a copy of /etc/systemd/system; what is not the link of a service (timers such as logrotate's) is copied back.
 */
const outer = (names: readonly string[]): string =>
  withConstants(programText('packages/without-starts.sh'), {policyMark, names: names.join(' ')});

const inner = programText('packages/install.sh');

/** Names must already be known to be package names: they go into a script. Without any, everything is upgraded. */
export function installScript(names: readonly string[], fromBundle = false): string {
  return `mkdir -p /run/hpcha
cat > /run/hpcha/install.sh <<'END_OF_INSTALL'
verb=${names.length === 0 ? 'dist-upgrade' : 'install'}
source='${fromBundle ? `-c ${bundlePath}/apt.conf` : ''}'
${inner}
END_OF_INSTALL
${outer(names)}`;
}
