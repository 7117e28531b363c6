// The `software` section.

import * as z from 'zod';
import {isPackageName} from '../../base/core/distribution.ts';
import {sharedPath} from './value-schemas.ts';

export const softwareSchema = z
  .strictObject({
    packages: z
      .array(z.string().refine(isPackageName, 'a package name'))
      .optional()
      .describe('Packages to install on every controller, login node and compute node.'),
    modules: z
      .union([z.boolean(), sharedPath])
      .optional()
      .describe(
        'Install Lmod. true puts the module tree in software/modules on the Gluster volume, and a path selects another directory on shared storage. Default: false.',
      ),
    mpi: z
      .boolean()
      .optional()
      .describe('Install Open MPI with its compilers, and PMIx for srun --mpi=pmix. Default: false.'),
  })
  .optional()
  .describe('The software that users find wherever they log in and wherever their jobs run.');
