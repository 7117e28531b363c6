// Changes a cluster's members while a job runs and server3 writes to every service.

import {expect} from 'vitest';
import {type OwnLab, startLoad} from './own-lab.ts';

/** Deploys three controllers and one compute node. The lab's other hosts stay freshly installed. */
export async function deployWithSpareHosts(site: OwnLab) {
  if (!site.isNew) return;
  await site.lab.save('bare');
  site.edit((file) => {
    file.getIn(['nodes', 'controllers']).items.splice(3);
    file.getIn(['nodes', 'compute_nodes']).items.splice(1);
  });
  await site.run('setup');
}

export async function membershipUnderLoad(site: OwnLab) {
  const job = await site.on(
    'server3',
    'scancel -u root; sbatch --parsable --no-requeue -w node001 -D /mnt/glusterfs --wrap "while date >>ticks; do sleep 5; done"',
  );
  const load = await startLoad(site, ['server3']);
  return {
    load,
    /** Also closes the connections to the host, as the refusal of `node` advises. */
    async powerOff(host: string) {
      await site.lab.poweroff(host);
      await load.serves();
      for (const {name, power} of await site.lab.status())
        if (power === 'on') await site.lab.ssh(name, `ss -K dst ${site.net}.10${host.at(-1)}`);
    },
    /** Runs `node WORDS`, and expects a healthy cluster on which the job still runs. */
    async change(words: string) {
      // Gluster needs some time to notice a dead peer.
      await expect
        .poll(async () => (await site.attempt(`node ${words} --dry-run`)).stderr, {timeout: 90_000, interval: 1000})
        .not.toContain('refused');
      await site.run(`node ${words}`);
      await load.serves();
      await site.calm();
      expect(await site.on('server3', `squeue -h -j ${job} -o %T`)).toBe('RUNNING');
    },
  };
}
