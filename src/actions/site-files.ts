// Access to the local files that the configuration refers to. They are read before planning, as part of the snapshot.

import type {Finding} from '../base/core/finding.ts';
import type {Snapshot} from '../base/core/snapshot.ts';

/**
 * The content of a file that the configuration refers to. `unreadableFiles` has already refused the plan if it is
 * missing.
 */
export function siteFileText(snapshot: Snapshot, path: string): string {
  return snapshot.siteFiles?.[path]?.text ?? '';
}

export function unreadableFiles(snapshot: Snapshot, paths: readonly (string | undefined)[]): readonly Finding[] {
  return paths.flatMap((path): readonly Finding[] => {
    if (path === undefined || snapshot.siteFiles?.[path]?.text !== undefined) return [];
    return [
      {
        code: 'SiteFileUnreadable',
        level: 'critical',
        where: 'cluster',
        params: {path, why: snapshot.siteFiles?.[path]?.unreadable ?? '?'},
      },
    ];
  });
}
