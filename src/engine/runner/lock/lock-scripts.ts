// The shell scripts that acquire, refresh, read and release the lock on a controller. They do not need hpcha-tui there.

import {programText} from '../../../assets.ts';
import {withConstants} from '../../../base/core/argv.ts';

export const acquireScript = programText('lock/acquire.sh');

export const commitScript = programText('lock/commit.sh');

export const heartbeatScript = programText('lock/beat.sh');

/** Removes the markers of planned changes, except those of `stop` (src/base/core/planned-change.ts). */
const clearPlannedChanges = `[ ! -d "$d/ordered" ] || find "$d/ordered" -type f ! -name '*.stop' -delete`;

/**
 * Releases the lock only if run $1 holds it. The run's claim file is removed first, so that an acquisition still in
 * flight fails.
 */
export const releaseScript = withConstants(programText('lock/release.sh'), {endOrders: clearPlannedChanges});

/** Releases the lock regardless of its holder, even if the record is unreadable. Only `runs release` uses it. */
export const clearScript = withConstants(programText('lock/clear.sh'), {endOrders: clearPlannedChanges});

export const readScript = programText('lock/look.sh');
