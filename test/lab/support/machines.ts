// Three bare controllers that several test files use one after another. What a file installs there, the next one finds.

import {bringUp} from '../../../src/lab/bring-up.ts';
import {type Lab, openLab} from '../../../src/lab/handle.ts';
import {labRoot} from '../../../src/lab/paths.ts';

export const machinesName = 'hpchamachines';

/** Booted on first use, and taken down at the end of the run. server2 and server3 have no package of the stack unless a test says so. */
export async function bareMachines(): Promise<Lab> {
  await bringUp({
    root: labRoot(process.env),
    name: machinesName,
    controllers: 3,
    compute: 0,
    traits: ['quick'],
    progress: () => undefined,
  });
  return openLab(machinesName);
}
