// The closed catalogue as a whole: every command that a look may send to a host of a given cluster, and the rights it needs.

import type {ClusterConfig} from '../config/schema.ts';
import type {Argv, ReadCommand} from '../core/argv.ts';
import {services} from '../core/service.ts';
import {defineCommand} from './read-kit.ts';
import {watchedServices} from './services.ts';
import {streamCommands} from './streams.ts';
import {surveyCommands} from './survey/commands.ts';

/**
 * All looks of this configuration; a name always means the same words. Units are asked for together (units.ts). Nothing in them comes from anywhere but the configuration, so a restricted
 * account can be given exactly these words and no pattern that would match more.
 */
export function patterns(config: ClusterConfig): readonly ReadCommand[] {
  return [
    ...services.flatMap((id) => watchedServices[id].commands(config)),
    ...surveyCommands(config),
    ...streamCommands,
    monitorSecretCommand,
  ];
}

/** The password of the account that a plain login asks MariaDB with (transport/host-services.ts); phase 2 made it, it can only look. */
const monitorSecretCommand: ReadCommand = defineCommand('monitor-secret', ['cat', '/etc/hpcha/secrets/monitor'], {
  privileged: true,
});

const programFolders = ['/usr/sbin', '/usr/bin'];

/**
 * A sudoers file that lets `user` run the privileged looks and nothing else, without a password. sudo matches full paths, so
 * each program is allowed where Debian or Ubuntu may have it.
 */
export function sudoersFor(config: ClusterConfig, user: string): string {
  const lines = patterns(config)
    .filter((command) => command.privileged)
    .flatMap((command) => [
      `# ${command.name}`,
      ...programFolders.map((folder) => sudoersLine(user, folder, command.argv)),
    ]);
  return [
    '# What hpcha-tui may look at as root on a controller. Generated: hpcha-tui config sudoers; visudo -cf checks it.',
    '# Looks are asked every few seconds: those that are allowed are not logged, refused ones are.',
    `Defaults:${user} !log_allowed, !pam_session`,
    ...lines,
    '',
  ].join('\n');
}

function sudoersLine(user: string, folder: string, [program, ...words]: Argv): string {
  const path = program.startsWith('/') ? program : `${folder}/${program}`;
  // sudo compares all arguments as one text. An empty one is a blank too many in it, which here only an escaped blank can be.
  const command = words.reduce((text, word) => (word === '' ? `${text}\\ ` : `${text} ${sudoersWord(word)}`), path);
  return `${user} ALL=(root) NOPASSWD: ${command}`;
}

/**
 * A word that matches itself alone. sudoers(5): `, : = #` and blanks are escaped in arguments, and no other character may be;
 * arguments are then matched as a glob, for which `* ? [ ]` and, once more, the backslash are escaped.
 */
function sudoersWord(word: string): string {
  return word.replaceAll('\\', '\\\\\\\\').replaceAll(/[,:=#\s*?[\]]/g, '\\$&');
}
