// The nftables tables that stop a replaced slurmctld: the gate on its controller, and the fence on compute nodes.

import {expect, it} from 'vitest';
import {untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

/** Stops the supervisor and its launcher at the first nft command with that word, which then waits to be woken. */
const freezingNft = (word: string) => `#!/bin/sh
case $1 in *hpcha_slurm*${word}*) ;; *) exec /usr/sbin/nft "$@" ;; esac
rm "$0"
kill -STOP $PPID $(ps -o ppid= $PPID)
until rm /run/wake-nft 2>/dev/null; do sleep 0.1; done
/usr/sbin/nft "$@" && touch /run/nft-ran
`;

// Seed 46 of the random campaign found this.
it.each(['timeout', 'accept'])(
  'a replaced slurmctld stays unreachable after a delayed nft command with "%s"',
  async (word) => {
    const {lab} = await deployedLab();
    const slurm = slurmOn(lab);
    const victim = await slurm.active();
    const connect = `bash -c 'exec 3<>/dev/tcp/${victim}/6817' && echo open || echo closed`;
    expect(await slurm.on(victim, connect)).toBe('open');
    const install = 'cd /usr/local/sbin && cat >nft.new && chmod +x nft.new && mv nft.new nft';
    expect((await lab.ssh(victim, install, {input: freezingNft(word)})).exitCode).toBe(0);
    try {
      await slurm.active(controllers.filter((host) => host !== victim));
      await slurm.on(victim, 'pgrep -x slurmctld');
      const wake = 'touch /run/wake-nft; until rm /run/nft-ran 2>/dev/null; do sleep 0.1; done';
      expect(await slurm.on(victim, `${wake}; ${connect}`)).toBe('closed');
    } finally {
      await slurm.on(victim, 'rm -f /usr/local/sbin/nft; systemctl kill --signal=CONT slurmctld');
    }
    await untilCalm(lab.config, 240_000);
  },
);

it('the gate and the fence return after `nft flush ruleset`, and slurmctld keeps running', async () => {
  const {lab} = await deployedLab();
  const slurm = slurmOn(lab);
  // A lower term exists only after a switchover.
  const standby = await slurm.active();
  await slurm.on(standby, 'systemctl restart slurmctld');
  const active = await slurm.active();
  const pid = await slurm.on(active, 'pgrep -x slurmctld');
  for (const host of [active, 'node001']) await slurm.on(host, 'nft flush ruleset && systemctl reload hpcha-firewall');

  await slurm.untilSucceeds(active, 'nft list chain inet hpcha_slurm pass_if_open | grep -q accept');
  await slurm.expectRuns((await slurm.submitHeld('flushed', 1))[0]);
  const term = await slurm.term(active);
  await expect.poll(() => slurm.passesFence(standby, term - 1), {timeout: 80_000, interval: 2000}).toBe(false);
  expect(await slurm.passesFence(standby, term)).toBe(true);
  expect(await slurm.on(active, 'pgrep -x slurmctld')).toBe(pid);
});
