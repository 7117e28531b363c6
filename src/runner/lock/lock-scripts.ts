// The shell scripts that acquire, refresh, read and release the lock on a controller. They do not need hpcha-tui there.

import {programText} from '../../assets.ts';
import {withConstants} from '../../core/argv.ts';

export const acquireScript = programText('lock/acquire.sh');

export const commitScript = programText('lock/commit.sh');

export const heartbeatScript = programText('lock/beat.sh');

/** See src/core/order.ts. */
const endOrders = `[ ! -d "$d/ordered" ] || find "$d/ordered" -type f ! -name '*.stop' -delete`;

/** $1: id. Releases only what that operation holds; its claim goes first, so that an attempt that is still on its way takes nothing. */
export const releaseScript = withConstants(programText('lock/release.sh'), {endOrders});

/** Releases whatever is there, also what cannot be read: for `runs release` alone. */
export const clearScript = withConstants(programText('lock/clear.sh'), {endOrders});

export const readScript = programText('lock/look.sh');
