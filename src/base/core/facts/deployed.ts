// What earlier runs have deployed on a controller, for comparison with the configuration file. It is read only for
// planning, and contains no secret.

import type {Text} from '../message.ts';
import type {HostName} from '../service.ts';

/** A configuration without secrets, as JSON. The version that wrote it may have had other keys. */
export type PublicSettings = Readonly<Record<string, unknown>>;

/** Whether one place on the controller has the value that `setup` would write there. */
export type SecretComparison = {
  /** The key in the configuration file, such as `redis.password`. */
  readonly key: string;
  readonly isSame: boolean;
};

export type DeployedFacts = {
  /** The hosts in the cluster's block of /etc/hosts. */
  readonly hosts: readonly HostName[];
  /** The configuration that the portal was last given. */
  readonly portalSettings?: PublicSettings;
  /** The configuration that the automatic Galera recovery was last given. It lists no compute nodes. */
  readonly recoverySettings?: PublicSettings;
  /** The partitions in the slurm.conf that was last written. */
  readonly partitions: readonly string[];
  /** The keys in use that consist only of a secret, and are therefore missing from the settings above. */
  readonly secretSettings: readonly string[];
  /** A secret that the controller does not have, or whose database could not be queried, has no entry. */
  readonly secrets: readonly SecretComparison[];
};

export type DeployedReading = DeployedFacts | {readonly unreadable: Text};
