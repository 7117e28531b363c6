// Installs a watchdog that lets the standby slurmdbd take over when the active one loses power. Some versions of
// slurmdbd do not notice that themselves.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {allHostsSupport} from '../platform.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';

const script = '/usr/local/lib/hpcha/slurmdbd-watch';
const unit = 'hpcha-slurmdbd-watch.service';

/** Only for the standby slurmdbd. slurmdbd.service wants the watchdog's unit, so they run together. */
export function accountingWatchSteps(
  stage: string,
  snapshot: Snapshot,
  on: HostName,
  config: ClusterConfig,
): readonly Step[] {
  const [active, standby] = accountingHosts(config);
  if (active === undefined || standby?.hostname !== on) return [];
  if (allHostsSupport(snapshot, [on], 'accountingNoticesPowerLoss')) return [];
  const write = (path: string, template: string, mode: string): Step =>
    step({
      stage,
      on,
      title: t('write {path}', {path}),
      operation: {
        kind: 'file',
        path,
        content: render(template, {script, other: active.ip_address}),
        ...{mode, owner: 'root', group: 'root', marks: ['slurmdbd']},
      },
    });
  return [
    write(script, 'slurm/slurmdbd-watch', '0755'),
    write(`/etc/systemd/system/${unit}`, 'slurm/slurmdbd-watch.service', '0644'),
    step({
      stage,
      on,
      title: t('enable the slurmdbd watchdog'),
      operation: {
        kind: 'exec',
        argv: ['systemctl', 'enable', unit],
        unless: {argv: ['systemctl', 'is-enabled', '--quiet', unit], expect: {kind: 'exit', codes: [0]}},
      },
    }),
  ];
}
