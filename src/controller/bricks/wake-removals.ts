// Locks and unlocks files on the local brick, which resumes a removal that waits for a client that has disconnected
// (docs/development/volume.md#deletes-that-hang).

import {runProcess} from '../../base/system/run-process.ts';
import {handleOf} from './attributes.ts';
import type {Brick} from './replica-set.ts';
import {withViews} from './views.ts';

/**
 * The replicate translator takes a lock around fsync. With one subvolume, and under names of its own, it neither
 * conflicts with the volume's locks nor marks anything as pending.
 */
const lockingSection = `volume hpcha-wake
type cluster/replicate
option eager-lock off
option post-op-delay-secs 0
subvolumes hpcha-brick
end-volume
`;

/** A negative client PID stands for an internal process, whose locks do not queue behind the removal. */
const asInternalProcess = '--client-pid=-100';

/** Returns false if the brick does not serve. */
export function wakeRemovals(own: Brick, gfids: readonly string[]): Promise<boolean> {
  const volfile = own.volfile.replace(/^volume .*/, 'volume hpcha-brick') + lockingSection;
  return withViews('wake', [{...own, volfile, clientOptions: [asInternalProcess]}], async ([view]) => {
    if (view === undefined) return false;
    // This may fail, because a resumed removal deletes the file.
    for (const gfid of gfids) await runProcess(['sync', `${view.root}${handleOf(view, gfid)}`], {timeout: 60_000});
    return true;
  });
}
