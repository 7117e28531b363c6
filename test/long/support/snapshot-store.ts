// Lets the three controllers reach a restic repository over SFTP on node002, which is not part of the cluster.

import type {OwnLab} from '../../lab/support/own-lab.ts';
import {controllers} from '../../lab/support/slurm-lease.ts';

export async function trustSnapshotStore(site: OwnLab) {
  const create = 'ssh-keygen -qN "" -t ed25519 -f store; cat store.pub >>authorized_keys';
  const key = await site.on('node002', `cd .ssh; [ -f store ] || { ${create}; }; cat store`);
  for (const host of controllers)
    await site.on(host, `cd .ssh; umask 077; cat >id_ed25519; ssh-keyscan ${site.net}.202 >known_hosts`, `${key}\n`);
}
