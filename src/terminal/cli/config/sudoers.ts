// `config sudoers`: prints the exact sudo privileges that a read-only account needs.

import {HpchaError} from '../../../base/core/error.ts';
import {unixNamePattern} from '../../../base/core/unix-name.ts';
import {t} from '../../../base/text/phrases.ts';
import {findConfig} from '../../../engine/config/find-config.ts';
import {loadConfig} from '../../../engine/config/load.ts';
import type {CliIo} from '../io.ts';

const defaultUser = 'hpcha-watch';

/** The output depends on the configuration, because the allowed commands name the volume, the VIP and paths. */
export async function runConfigSudoers(
  io: CliIo,
  given: string | undefined,
  user: string = defaultUser,
): Promise<number> {
  // Only names that useradd(8) accepts are allowed. Anything else could inject a line into the sudoers file.
  if (!unixNamePattern.test(user)) {
    throw new HpchaError({
      code: 'usage',
      where: 'config sudoers',
      what: t('{name} is not a valid account name', {name: user}),
    });
  }
  const {config} = await loadConfig(findConfig(given, io.env, io.cwd), io.env);
  io.stdout((await import('../../../probes/catalogue.ts')).sudoersFor(config, user));
  return 0;
}
