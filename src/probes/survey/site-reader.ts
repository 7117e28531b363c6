// The access to a host that the parts of the site survey share.

import type {Argv} from '../../base/core/argv.ts';
import type {HostName} from '../../base/core/service.ts';

export type SiteReader = {
  readonly host: HostName;
  /** Whether one of the paths that `siteFilesCommand` lists exists. */
  has(path: string): boolean;
  /** Runs a command as root and returns its output. The exit codes 1 and 2 mean that it found nothing. */
  run(name: string, ...argv: Argv): Promise<string>;
};
