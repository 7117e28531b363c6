// The Debian releases of lab hosts, and the packages that they have or can install.

import {packageGroups} from '../base/core/distribution.ts';
import {appPackages} from '../base/core/web/apps.ts';

/** The Debian releases that a lab can run. */
export const RELEASES = ['bullseye', 'bookworm', 'trixie'] as const;
export type Release = (typeof RELEASES)[number];
export const DEFAULT_RELEASE: Release = 'bookworm';

/** What debootstrap installs on every host: a bare server with ssh and no cluster service. */
export const BASE_PACKAGES: readonly string[] = [
  ...[
    'systemd',
    'systemd-sysv',
    'dbus',
    'openssh-server',
    'sudo',
    'iproute2',
    'iputils-ping',
    'ca-certificates',
    'procps',
    'netbase',
  ],
];

/** The packages in the lab's repository: everything that the phases install, and the tools that tests use. */
const STACK_PACKAGES: readonly (readonly string[])[] = [
  ...packageGroups,
  ['cron', 'rsync', 'jq', 'python3', 'attr', 'acl', 'psmisc', 'lsof', 'fuse3', 'pv', 'ssl-cert', 'pebble'],
  ['tcpdump', 'kmod', 'less', 'ethtool', 'strace', 'libcap2-bin', 'netcat-openbsd', 'rsyslog', 'firewalld'],
];

/** The apps are large downloads, so only a lab without traits, such as that of `npm run lab`, has them. */
export function offeredPackages(traits: readonly string[]): readonly (readonly string[])[] {
  return traits.length === 0 ? [...STACK_PACKAGES, Object.values(appPackages).flat()] : STACK_PACKAGES;
}
