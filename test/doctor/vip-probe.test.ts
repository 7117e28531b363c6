// Runs the VIP probe of `doctor` in a private network namespace, whose only neighbour is at the end of a veth pair.

import {execFileSync} from 'node:child_process';
import {resolve} from 'node:path';
import {expect, it} from 'vitest';

const program = resolve(import.meta.dirname, '../../programs/doctor/inspect.sh');
const vip = '192.0.2.100';

/** Stands for a ping that gets no reply: it makes the kernel resolve the VIP, waits for its timeout, and fails. */
const unansweredPing = `#!/bin/bash\necho >/dev/udp/${vip}/9; sleep 1; exit 1`;

/** Before `change`, the neighbour holds the VIP and has just answered ARP. */
function vipFactAfter(change: string): string | undefined {
  const script = `
    mount -t tmpfs tmpfs /run
    echo "$1" >/run/ping; chmod +x /run/ping; PATH=/run:$PATH
    ip netns add peer
    ip link add own type veth peer name other netns peer
    ip address add 192.0.2.1/24 dev own; ip link set own up
    ip -n peer address add ${vip}/24 dev other; ip -n peer link set other up
    until ip neighbour show nud reachable | grep -q ${vip}; do ping || true; done
    ${change}
    sh "$0" '' 192.0.2.1 ${vip} dash`;
  const argv = ['--net', '--mount', 'sh', '-ec', script, program, unansweredPing];
  return /^vip (.*)/m.exec(execFileSync('unshare', argv, {encoding: 'utf8', timeout: 60_000}))?.[1];
}

it.runIf(process.getuid?.() === 0).each([
  ['used', 'a neighbour that drops pings holds it', ''],
  ['used', "that neighbour's ARP entry is stale", `ip neighbour change ${vip} dev own nud stale`],
  ['free', 'a neighbour has just released it', `ip -n peer address del ${vip}/24 dev other`],
])('the VIP is %s if %s', (fact, _condition, change) => {
  expect(vipFactAfter(change)).toBe(fact);
});
