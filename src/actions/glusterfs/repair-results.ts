// What the repair script leaves behind: its report of unreadable entries, and the file versions that it has replaced.

import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {ActionContext} from '../action.ts';

export function hostsWithUnreadableEntries({
  snapshot,
  config,
}: Pick<ActionContext<object>, 'snapshot' | 'config'>): readonly HostName[] {
  return config.nodes.controllers.flatMap(({hostname}) => {
    const report = readingValue(readingOf(snapshot, 'glusterfs', hostname))?.repair;
    return report?.result === 'checked' && report.unreadable > 0 ? [hostname] : [];
  });
}

export function keptPath({config}: ActionContext<object>): string {
  return `${config.storage.gluster.mount_point}/.hpcha/kept`;
}
