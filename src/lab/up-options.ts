// The options and defaults of `lab up`.

import type {Release} from './packages.ts';
import type {LabRoot} from './paths.ts';
import type {Progress} from './progress.ts';
import type {Trait} from './traits.ts';

export type UpOptions = {
  readonly root: LabRoot;
  readonly name: string;
  /** If undefined, an existing lab keeps its size, and a new one gets 3 controllers and 1 compute node. */
  readonly controllers?: number | undefined;
  readonly compute?: number | undefined;
  /** If undefined, an existing lab keeps its kind, and a new one gets Debian 12 without traits. */
  readonly release?: Release | undefined;
  readonly traits?: readonly Trait[] | undefined;
  /** The new hosts that run as virtual machines. */
  readonly vm?: readonly string[] | undefined;
  readonly installHostPackages?: boolean;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
};

export const DEFAULT_CONTROLLERS = 3;
export const DEFAULT_COMPUTE = 1;
