// Traits are the ways in which a lab host can differ from plain Debian. `ubuntu` selects most of them.

import {programText} from '../assets.ts';
import {HpchaError} from '../base/core/error.ts';

export type RecipeFile = {readonly path: string; readonly content: string; readonly mode: number};

/** What a trait adds to the base image. */
type TraitRecipe = {
  readonly packages: readonly string[];
  readonly files: readonly RecipeFile[];
  /** Units that are masked on hosts without this trait. */
  readonly unmasks: readonly string[];
  /** Shell commands, run as root in the finished tree. */
  readonly commands: readonly string[];
  /** Packages from `NEWER_RELEASE` that are installed in the base image, and those that its hosts are offered. */
  readonly newer: {readonly installed: readonly string[]; readonly offered: readonly string[]};
};

/** The Debian release whose packages are closest to those of Ubuntu 26.04. */
export const NEWER_RELEASE = 'forky';

const nothing = {newer: {installed: [], offered: []}, packages: [], files: [], unmasks: [], commands: []};

/** The fields of Ubuntu 22.04. Only the name changes: the packages are still those of the Debian release. */
const osRelease = `PRETTY_NAME="Ubuntu 22.04.5 LTS"
NAME="Ubuntu"
VERSION_ID="22.04"
VERSION="22.04.5 LTS (Jammy Jellyfish)"
VERSION_CODENAME=jammy
ID=ubuntu
ID_LIKE=debian
UBUNTU_CODENAME=jammy
`;

/** A server in use has already run `apt-get update`. Without that, the available versions cannot be queried. */
const packageLists = `[Unit]
Description=Read the package sources
ConditionPathExists=!/var/lib/apt/periodic/lab-lists

[Service]
Type=oneshot
ExecStart=/usr/bin/apt-get -q update
ExecStart=/usr/bin/touch /var/lib/apt/periodic/lab-lists

[Install]
WantedBy=multi-user.target
`;

/** cloud-init gets no datasource and changes nothing. Only the ordering of its units remains in effect. */
const cloudConfig = `datasource_list: [ None ]
network: {config: disabled}
preserve_hostname: true
ssh_deletekeys: false
disable_root: false
users: []
apt: {preserve_sources_list: true}
`;

/**
 * Manuals are excluded, as in Ubuntu's minimal images. Geo-replication is excluded, as in Gluster's own packages,
 * because glusterd would start Python for it repeatedly. dpkg does not sync each file; the Runner syncs the file system
 * after an installation.
 */
const minimalDpkgConfig = `force-unsafe-io
path-exclude=/usr/share/doc/*/*
path-exclude=/usr/share/man/*/*
path-exclude=/usr/share/locale/*/*
path-exclude=/usr/lib/*/glusterfs/gsyncd
`;

/** These generators handle disks, consoles and kernel options that a container lacks, yet run at every reload. */
const unusedGenerators = [
  ...['cryptsetup', 'veritysetup', 'integritysetup', 'gpt-auto', 'hibernate-resume', 'bless-boot'],
  ...['debug', 'run', 'getty', 'system-update', 'rc-local'],
];

/** A security update can give the stable release a higher version of MariaDB than `NEWER_RELEASE` has. */
const withoutStableMariadb = `Package: mariadb-* libmariadb*
Pin: version /deb[0-9]+u[0-9]+/
Pin-Priority: -1
`;

export const TRAITS = {
  'os-release': {
    ...nothing,
    files: [
      {path: '/etc/os-release', mode: 0o644, content: osRelease},
      {path: '/etc/systemd/system/lab-package-lists.service', mode: 0o644, content: packageLists},
    ],
    commands: ['systemctl enable lab-package-lists.service'],
  },
  networkd: {
    ...nothing,
    packages: ['netplan.io'],
    unmasks: ['systemd-networkd-wait-online.service'],
    commands: ['systemctl enable systemd-networkd.service'],
  },
  'cloud-init': {
    ...nothing,
    // debootstrap cannot resolve the virtual dependency of python3-cryptography.
    packages: ['cloud-init', 'python3-cffi-backend'],
    files: [{path: '/etc/cloud/cloud.cfg.d/95-lab.cfg', mode: 0o644, content: cloudConfig}],
    unmasks: ['systemd-networkd-wait-online.service'],
  },
  'usr-local': {
    ...nothing,
    files: [{path: '/etc/staff-group-for-usr-local', mode: 0o644, content: ''}],
    // The base-files package does the same when that file exists.
    commands: ['find /usr/local -type d -exec chown root:staff {} + -exec chmod 2775 {} +'],
  },
  ufw: {...nothing, packages: ['ufw']},
  user: nothing,
  'ufw-on': nothing,
  'no-sources': nothing,
  'cloud-hosts': nothing,
  'tmp-noexec': nothing,
  'umask-077': {
    ...nothing,
    commands: ["echo 'session optional pam_umask.so umask=0077' | tee -a /etc/pam.d/sshd /etc/pam.d/sudo"],
  },
  'auto-updates': {
    ...nothing,
    packages: ['unattended-upgrades', 'needrestart'],
    files: [
      {path: '/etc/needrestart/conf.d/10-lab.conf', mode: 0o644, content: "$nrconf{restart} = 'a';\n"},
      // The lab's repositories have no Release file, so they have no origin that the default patterns would match.
      {path: '/etc/apt/apt.conf.d/52lab', mode: 0o644, content: 'Unattended-Upgrade::Origins-Pattern {"site=";};\n'},
    ],
  },
  'ubuntu-26.04': {
    ...nothing,
    newer: {installed: ['rust-coreutils', 'sudo-rs'], offered: ['mariadb-server', 'mariadb-backup', 'galera-4']},
    files: [
      {path: '/etc/apt/sources.list.d/newer.list', mode: 0o644, content: 'deb [trusted=yes] file:/srv/apt/newer ./\n'},
      {path: '/etc/apt/preferences.d/newer', mode: 0o644, content: withoutStableMariadb},
    ],
    commands: [programText('lab/rust-tools.sh')],
  },
  // Speeds up the tests, which install all services six times. The repository is uncompressed too (repository.ts).
  quick: {
    ...nothing,
    // Dependencies of GlusterFS that this program does not use. perl is left out, because the agent must work with
    // perl-base alone.
    packages: ['libxml2', 'python3', 'python3-cffi-backend', 'python3-jwt', 'python3-prettytable', 'python3-requests'],
    files: [
      {path: '/etc/dpkg/dpkg.cfg.d/10-lab', mode: 0o644, content: minimalDpkgConfig},
      // An empty file masks a generator (systemd.generator(7)).
      ...unusedGenerators.map((name) => ({
        path: `/etc/systemd/system-generators/systemd-${name}-generator`,
        mode: 0o644,
        content: '',
      })),
    ],
  },
} as const satisfies Readonly<Record<string, TraitRecipe>>;

export type Trait = keyof typeof TRAITS;

const names = Object.keys(TRAITS).filter((name): name is Trait => name in TRAITS);

/** The traits of a fresh installation of Ubuntu 22.04. */
const ubuntu: readonly Trait[] = ['os-release', 'networkd', 'cloud-init', 'usr-local', 'ufw', 'user'];

/** These are applied to each host (identity.ts), and leave the base image unchanged. */
const perHost: readonly Trait[] = ['ufw-on', 'no-sources', 'cloud-hosts', 'tmp-noexec'];

const implied: Readonly<Record<string, readonly Trait[]>> = {ubuntu, 'ufw-on': ['ufw'], 'cloud-hosts': ['cloud-init']};

export function isTrait(name: string): name is Trait {
  return names.some((one) => one === name);
}

/** Parses a comma-separated list and returns it in the order of `TRAITS`. Throws `usage` for an unknown name. */
export function parseTraits(text: string): readonly Trait[] {
  const words = text.split(',').map((word) => word.trim());
  const wrong = words.find((word) => word !== 'ubuntu' && !isTrait(word));
  if (wrong !== undefined) {
    throw new HpchaError({
      code: 'usage',
      where: '--traits',
      what: `unknown trait "${wrong}"`,
      hint: `use ubuntu or any of: ${names.join(', ')}`,
    });
  }
  const meant = words.flatMap((word) => [word, ...(implied[word] ?? [])]);
  return names.filter((name) => meant.includes(name));
}

/** The recipe of several traits together. */
export function recipeOf(traits: readonly Trait[]): TraitRecipe {
  const parts: readonly TraitRecipe[] = traits.map((trait) => TRAITS[trait]);
  return {
    packages: parts.flatMap((part) => part.packages),
    files: parts.flatMap((part) => part.files),
    unmasks: parts.flatMap((part) => part.unmasks),
    commands: parts.flatMap((part) => part.commands),
    newer: {
      installed: parts.flatMap((part) => part.newer.installed),
      offered: parts.flatMap((part) => part.newer.offered),
    },
  };
}

/** The ssh user in the lab's configuration. The lab itself always logs in as root, whatever a test has changed. */
export function loginOf(traits: readonly Trait[]): string {
  return traits.includes('user') ? 'operator1' : 'root';
}

/** The part of a base image's name that describes the traits: empty, `ubuntu`, or the trait names. */
export function traitsTitle(traits: readonly Trait[]): string {
  const inBase = traits.filter((trait) => ubuntu.includes(trait));
  return [
    ...(inBase.length === ubuntu.length ? ['ubuntu'] : inBase),
    ...traits.filter((trait) => !ubuntu.includes(trait) && !perHost.includes(trait)),
  ].join('+');
}
