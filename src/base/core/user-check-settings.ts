// What `setup` tells the service of the user checks on one controller. The file contains no secret.

import type {UserCheckName} from './user-checks.ts';

export const userCheckSettingsPath = '/usr/local/lib/hpcha/user-checks.json';

/** Holds the controller's ssh key for the probe user, and the list of the checks that have ever passed. */
export const userCheckStateDirectory = '/var/lib/hpcha/user-checks';

/** Every host has this script, and offers its output to root on the controllers at this port. */
export const hostReport = {path: '/usr/local/lib/hpcha/host-report', port: 7923} as const;

/** Where users log in with ssh. */
export type LoginPlace = {readonly name: string; readonly address: string; readonly port: number};

export type UserCheckSettings = {
  readonly format: 1;
  readonly host: string;
  readonly checks: readonly UserCheckName[];
  readonly user: string;
  readonly jobOptions: readonly string[];
  /** A digest of the settings by which a site can refuse the probe user. Earlier successes count only with the same. */
  readonly policy: string;
  readonly logins: {
    readonly own: LoginPlace;
    readonly vips: readonly LoginPlace[];
    readonly nodes: readonly LoginPlace[];
    /** The addresses from which the key is accepted. */
    readonly sources: readonly string[];
  };
  readonly peers: readonly {readonly name: string; readonly addresses: readonly string[]}[];
  /** It is absent if this controller has no shared homes. */
  readonly homes?: {readonly directory: string; readonly mountPoint: string; readonly isOnNodes: boolean};
  /** It is absent if this controller does not mount the volume. */
  readonly writeErrorFile?: string;
  readonly dataDirectories: readonly string[];
  readonly slurm: {
    readonly bin: string;
    readonly logs: string;
    readonly cluster: string;
    readonly maxCompletingSeconds: number;
    /** A job on an idle node would restart the time after which Slurm powers it down. */
    readonly savesPower: boolean;
  };
  readonly portal: {
    readonly address: string;
    readonly origin: string;
    readonly tls: string;
    readonly inServiceMarker: string;
    /** Without a VIP, whether this is the controller that signs in. */
    readonly isFirst: boolean;
  };
  readonly redis: {readonly conf: string; readonly port: number};
};
