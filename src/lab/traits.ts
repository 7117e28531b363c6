// In which ways a lab's Debian machine differs from a plain one: each trait a switch of its own, most of them together "ubuntu".

import {HpchaError} from '../core/error.ts';

export type RecipeFile = {readonly path: string; readonly content: string; readonly mode: number};

/** What a trait adds to the tree that all machines stand on. */
type TraitRecipe = {
  readonly packages: readonly string[];
  readonly files: readonly RecipeFile[];
  /** Units that machines without this trait have masked. */
  readonly unmasks: readonly string[];
  /** Shell commands, run as root in the finished tree. */
  readonly commands: readonly string[];
};

const nothing = {packages: [], files: [], unmasks: [], commands: []};

/** Ubuntu 22.04's own fields. Only the name changes: the packages are still those of the Debian release. */
const osRelease = `PRETTY_NAME="Ubuntu 22.04.5 LTS"
NAME="Ubuntu"
VERSION_ID="22.04"
VERSION="22.04.5 LTS (Jammy Jellyfish)"
VERSION_CODENAME=jammy
ID=ubuntu
ID_LIKE=debian
UBUNTU_CODENAME=jammy
`;

/** A server that people have used for a day has read its package sources; only then can be seen what it would install. */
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

/** No datasource, nothing fetched, nothing of the machine's identity changed: what is left is the order of its units. */
const cloudConfig = `datasource_list: [ None ]
network: {config: disabled}
preserve_hostname: true
ssh_deletekeys: false
disable_root: false
users: []
apt: {preserve_sources_list: true}
`;

/**
 * No manuals, as in Ubuntu's minimal images; no geo-replication, as in Gluster's own packages: glusterd would start Python again and again for it.
 * dpkg does not sync each file; the Runner syncs the file system after an installation.
 */
const sparingDpkg = `force-unsafe-io
path-exclude=/usr/share/doc/*/*
path-exclude=/usr/share/man/*/*
path-exclude=/usr/share/locale/*/*
path-exclude=/usr/lib/*/glusterfs/gsyncd
`;

/** For disks, consoles and kernel options that a container has not; each is started at every `daemon-reload`. */
const idleGenerators = [
  ...['cryptsetup', 'veritysetup', 'integritysetup', 'gpt-auto', 'hibernate-resume', 'bless-boot'],
  ...['debug', 'run', 'getty', 'system-update', 'rc-local'],
];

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
    // debootstrap does not find out who provides what python3-cryptography asks for.
    packages: ['cloud-init', 'python3-cffi-backend'],
    files: [{path: '/etc/cloud/cloud.cfg.d/95-lab.cfg', mode: 0o644, content: cloudConfig}],
    unmasks: ['systemd-networkd-wait-online.service'],
  },
  'usr-local': {
    ...nothing,
    files: [{path: '/etc/staff-group-for-usr-local', mode: 0o644, content: ''}],
    // As the package base-files does it where that file exists.
    commands: ['find /usr/local -type d -exec chown root:staff {} + -exec chmod 2775 {} +'],
  },
  ufw: {...nothing, packages: ['ufw']},
  user: nothing,
  'ufw-on': nothing,
  'no-sources': nothing,
  // For tests, which install the stack six times. Its repository is uncompressed too (base.ts).
  quick: {
    ...nothing,
    // What GlusterFS depends on and nothing of ours uses. Not perl: the agent has to do with perl-base.
    packages: ['libxml2', 'python3', 'python3-cffi-backend', 'python3-jwt', 'python3-prettytable', 'python3-requests'],
    files: [
      {path: '/etc/dpkg/dpkg.cfg.d/10-lab', mode: 0o644, content: sparingDpkg},
      // systemd takes an empty file for a mask (systemd.generator(7)).
      ...idleGenerators.map((name) => ({
        path: `/etc/systemd/system-generators/systemd-${name}-generator`,
        mode: 0o644,
        content: '',
      })),
    ],
  },
} as const satisfies Readonly<Record<string, TraitRecipe>>;

export type Trait = keyof typeof TRAITS;

const names = Object.keys(TRAITS).filter((name): name is Trait => name in TRAITS);

/** As it is installed. `ufw-on` and `no-sources` are a site's doing: files of each machine (identity.ts), not of the base. */
const ubuntu: readonly Trait[] = names.filter((name) => !['ufw-on', 'no-sources', 'quick'].includes(name));

export function isTrait(name: string): name is Trait {
  return names.some((one) => one === name);
}

/** Parses `ubuntu` or names with commas between them, in the table's order. Throws a usage error that lists what there is. */
export function parseTraits(text: string): readonly Trait[] {
  const words = text.split(',').map((word) => word.trim());
  const wrong = words.find((word) => word !== 'ubuntu' && !isTrait(word));
  if (wrong !== undefined) {
    throw new HpchaError({
      code: 'usage',
      where: '--traits',
      what: `"${wrong}" is no trait of a machine`,
      hint: `ubuntu, or some of: ${names.join(', ')}`,
    });
  }
  const meant = [...words, ...(words.includes('ubuntu') ? ubuntu : []), ...(words.includes('ufw-on') ? ['ufw'] : [])];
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
  };
}

/** Whom the lab's configuration logs in as. The lab itself is always root: it must get in whatever a test has done. */
export function loginOf(traits: readonly Trait[]): string {
  return traits.includes('user') ? 'operator1' : 'root';
}

/** How the base of machines with these traits is called: nothing, `ubuntu`, or the traits themselves. */
export function traitsTitle(traits: readonly Trait[]): string {
  const inBase = traits.filter((trait) => ubuntu.includes(trait));
  return [
    ...(inBase.length === ubuntu.length ? ['ubuntu'] : inBase),
    ...traits.filter((trait) => trait === 'quick'),
  ].join('+');
}
