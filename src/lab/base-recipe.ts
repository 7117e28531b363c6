// Defines the content of a base image and derives its name from that content.

import {createHash} from 'node:crypto';
import {BASE_PACKAGES, type Release} from './packages.ts';
import {type RecipeFile, recipeOf, type Trait, traitsTitle} from './traits.ts';

/** The Debian release of a lab's hosts, and the traits in which they differ from it. */
export type Kind = {readonly release: Release; readonly traits: readonly Trait[]};

/** These units are useless in a container or need the internet. Masking them keeps `systemctl --failed` empty. */
const MASKED_UNITS: readonly string[] = [
  ...['apt-daily.timer', 'apt-daily.service', 'apt-daily-upgrade.timer', 'apt-daily-upgrade.service'],
  ...[
    'e2scrub_all.timer',
    'e2scrub_reap.service',
    'fstrim.timer',
    'systemd-pstore.service',
    'systemd-timesyncd.service',
  ],
  ...[
    'console-getty.service',
    'getty@tty1.service',
    'container-getty@.service',
    'systemd-networkd-wait-online.service',
  ],
  ...[
    'dev-hugepages.mount',
    'sys-kernel-debug.mount',
    'sys-kernel-tracing.mount',
    'sys-fs-fuse-connections.mount',
    'proc-sys-fs-binfmt_misc.automount',
  ],
];

/** `operator1` has sudo without a password and `operator2` with one. These are the two cases of `become: sudo`. */
export const OPERATORS: readonly string[] = ['operator1', 'operator2'];

/** The content of /etc/hosts before a host adds its own entry. */
export const BASE_HOSTS = '127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n';

const RECIPE_FILES: readonly RecipeFile[] = [
  {path: '/etc/apt/sources.list', mode: 0o644, content: 'deb [trusted=yes] file:/srv/apt ./\n'},
  {path: '/etc/hosts', mode: 0o644, content: BASE_HOSTS},
  {path: '/etc/resolv.conf', mode: 0o644, content: '# The lab has no route outside and no name server.\n'},
  {path: '/etc/machine-id', mode: 0o444, content: ''},
  {path: '/etc/default/locale', mode: 0o644, content: 'LANG=C.UTF-8\n'},
  {
    path: '/etc/ssh/sshd_config.d/10-lab.conf',
    mode: 0o644,
    content: 'PermitRootLogin prohibit-password\nPasswordAuthentication no\nUseDNS no\n',
  },
  {
    path: '/etc/systemd/journald.conf.d/10-lab.conf',
    mode: 0o644,
    content: '[Journal]\nStorage=persistent\nSystemMaxUse=64M\nRuntimeMaxUse=16M\nReadKMsg=no\n',
  },
  {
    path: '/etc/sudoers.d/10-lab',
    mode: 0o440,
    content: 'operator1 ALL=(ALL:ALL) NOPASSWD: ALL\noperator2 ALL=(ALL:ALL) ALL\n',
  },
];

/** Increase this when the build procedure changes but the recipe data does not. */
const RECIPE_VERSION = 1;

/** Everything that goes into a base image. */
export type Recipe = {
  readonly packages: readonly string[];
  readonly masked: readonly string[];
  readonly files: readonly RecipeFile[];
  readonly commands: readonly string[];
};

export function baseRecipe({traits}: Kind): Recipe {
  const added = recipeOf(traits);
  return {
    packages: [...BASE_PACKAGES, ...added.packages],
    masked: MASKED_UNITS.filter((unit) => !added.unmasks.includes(unit)),
    files: [...RECIPE_FILES, ...added.files],
    commands: added.commands,
  };
}

/** Any change of the recipe gives a new name, so existing labs keep their old base image. */
export function baseName(kind: Kind, arch: string): string {
  const {packages, masked, files, commands} = baseRecipe(kind);
  const recipe = JSON.stringify([
    ...[RECIPE_VERSION, arch, kind.release, packages, masked, OPERATORS, files],
    ...(commands.length === 0 ? [] : [commands]),
  ]);
  return sharedName(kind, recipe);
}

/** Returns a name such as `bullseye-ubuntu-0123456789ab`: the kind of host, then a digest of the inputs. */
export function sharedName({release, traits}: Kind, madeFrom: string): string {
  const digest = createHash('sha256').update(madeFrom).digest('hex').slice(0, 12);
  return [release, traitsTitle(traits), digest].filter(Boolean).join('-');
}

/** Whether two names are for the same kind of host, so that one replaces the other. */
export function sameKind(one: string, other: string): boolean {
  const title = (name: string): string => name.replace(/-[0-9a-f]{12}$/, '');
  return title(one) === title(other);
}
