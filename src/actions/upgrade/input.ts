// The input of `upgrade`.

import type {ActionContext, InputOf} from '../action.ts';

/**
 * `to` is the code name of the next release. Without it, the packages are upgraded within the current release.
 * `ownHost` is the host of the cluster on which the command runs.
 */
export type UpgradeContext = ActionContext<InputOf<'upgrade'>>;
