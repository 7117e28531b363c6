// `status` must name the cause of each outage in support/further-outages.ts, and be ok again after the repair. The
// checks are started immediately after each fault. test/long/outages.test.ts waits for their schedule instead.

import {afterAll, beforeAll, expect, it, onTestFinished, vi} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
import {furtherOutages} from './support/further-outages.ts';
import {nodes, outageSite} from './support/outage-site.ts';

let site: Awaited<ReturnType<typeof outageSite>>;

const checkNow = () =>
  Promise.all([
    site.onAll('systemctl reload hpcha-user-checks'),
    site.onEach(nodes, 'systemd-run -q --collect /usr/local/lib/hpcha/node-health'),
  ]);

beforeAll(async () => {
  site = await outageSite('further');
});
afterAll(() => site.end());

it.each(furtherOutages)('$name', async ({name, hosts, fault, undo, suffers, says}) => {
  onTestFinished(async () => {
    await site.onEach(hosts, undo);
    await checkNow();
    await site.calm();
  });
  await site.onEach(hosts, fault.replaceAll('NET', site.net));
  await checkNow();
  await vi.waitFor(() => site.on(hosts[0], suffers), {timeout: 60_000, interval: 1000});
  const causes = await vi.waitFor(
    async () => {
      const {verdict, findings} = (await statusOf(site.config)).status;
      const lines = findings.filter(({level, follows}) => level !== 'info' && !follows).map(({what}) => what);
      expect(lines, [verdict, ...lines].join('\n')).toContainEqual(expect.stringMatching(says));
      return lines;
    },
    {timeout: 150_000, interval: 4000},
  );
  process.stdout.write(`${name}: ${causes.join('\n  ')}\n`);
});
