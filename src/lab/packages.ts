// The one table of Debian packages that lab machines can install: the stack the phases set up and the tools tests use in them.

import {packageGroups} from '../core/distribution.ts';

/** Debian's releases that machines can be. The second one is the release whose whole stack was measured first. */
export const RELEASES = ['bullseye', 'bookworm', 'trixie'] as const;
export type Release = (typeof RELEASES)[number];
export const DEFAULT_RELEASE: Release = 'bookworm';

/** What debootstrap puts into every machine: what a bare server with ssh has, and nothing of the stack. */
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

/** What machines can install: all that the phases ask for, and the tools of tests. */
export const STACK_PACKAGES: readonly (readonly string[])[] = [
  ...packageGroups,
  ['cron', 'rsync', 'jq', 'python3', 'attr', 'acl', 'psmisc', 'lsof', 'fuse3', 'pv', 'ssl-cert', 'pebble'],
  ['tcpdump', 'kmod', 'less', 'ethtool', 'strace', 'libcap2-bin', 'netcat-openbsd', 'rsyslog', 'firewalld'],
];
