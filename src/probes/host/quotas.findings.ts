// The findings about the quotas of users and groups.

import type {DirectoryUsage} from '../../base/core/disk-usage.ts';
import {defineFindings} from '../../base/core/finding-record.ts';
import {abbreviateList} from '../../base/core/quantity.ts';
import {hasWrongLimit, isFilling, quotaPercent} from '../../base/core/quotas.ts';
import {readingValue} from '../../base/core/reading.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {onCluster} from '../conditions.ts';

/** The controllers measure the same directories, so only the newest record with the fewest errors counts. */
function onDirectories(isAffected: (each: DirectoryUsage) => boolean, describe: (each: DirectoryUsage) => string) {
  return onCluster('host', ({snapshot, config}) => {
    const [newest] = config.nodes.controllers
      .flatMap(({hostname}) => readingValue(readingOf(snapshot, 'host', hostname))?.diskWarnings ?? [])
      .sort((a, b) => a.errors.length - b.errors.length || b.at - a.at);
    const affected = (newest?.directories ?? []).filter(isAffected);
    const fullestFirst = affected.sort((a, b) => (quotaPercent(b) ?? 0) - (quotaPercent(a) ?? 0));
    const directories = abbreviateList(fullestFirst.map(describe), 5);
    return affected.length === 0 ? undefined : {level: 'warning', params: {directories}};
  });
}

export const quotaRecords = defineFindings({
  QuotaFilling: {
    en: 'Disk quota almost or completely used: {directories}',
    ko: '디스크 쿼터를 거의 또는 모두 사용했습니다: {directories}',
    rule: {
      en: 'Warning if the directory of a user or group has reached 90 % of its quota in storage.quotas.',
      ko: '경고: 사용자나 그룹의 디렉터리가 storage.quotas에 지정한 쿼터의 90%에 도달한 경우.',
    },
    advice: {
      en: 'Ask the owner to delete files, or raise the quota in `storage.quotas`.',
      ko: '소유자에게 파일 삭제를 요청하거나 `storage.quotas`에서 쿼터를 늘리십시오.',
    },
    when: onDirectories(isFilling, (each) => `${each.name} ${quotaPercent(each)}%`),
  },
  QuotaNotApplied: {
    en: 'The volume does not have the configured quota for {directories}',
    ko: '{directories}에 설정한 쿼터가 볼륨에 적용되지 않았습니다',
    rule: {
      en: 'Warning if a controller could not set the limit of a directory on the Gluster volume.',
      ko: '경고: 컨트롤러가 Gluster 볼륨의 디렉터리에 한도를 설정하지 못한 경우.',
    },
    advice: {
      en: 'Read `journalctl -u hpcha-disk-usage` on a controller. The controllers try again every minute.',
      ko: '컨트롤러에서 `journalctl -u hpcha-disk-usage`를 확인하십시오. 컨트롤러가 1분마다 다시 시도합니다.',
    },
    when: onDirectories(hasWrongLimit, ({path}) => path),
  },
});
