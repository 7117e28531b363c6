// Steps that make a controller close its connections to a host that has stopped acknowledging data.
//
// TCP keepalive works only on an idle connection. With data in flight, Linux retries for about 15 minutes. glusterd
// counts the host as connected for that long, and every `gluster volume` command waits for it.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {sysctlSettingSteps} from './apply-sysctl.ts';

/** This takes about 100 s, the shortest time that RFC 1122 recommends. */
const retransmissions = 8;

/** The setting belongs to the network namespace, so it applies in a container too. */
export function tcpTimeoutSteps(stage: string, on: HostName): readonly Step[] {
  return sysctlSettingSteps(stage, on, t('shorten the TCP timeout for unreachable hosts'), {
    path: '/etc/sysctl.d/90-hpcha-tcp.conf',
    setting: `net.ipv4.tcp_retries2 = ${retransmissions}`,
  });
}
