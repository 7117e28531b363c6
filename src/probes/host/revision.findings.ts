// The findings about hosts that differ from the current revision of the configuration.

import {defineFindings} from '../../base/core/finding-record.ts';
import {abbreviateList} from '../../base/core/quantity.ts';
import {readingValue} from '../../base/core/reading.ts';
import {type BacklogReason, newestBacklog} from '../../base/core/revisions.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {JudgeInput} from '../judge-types.ts';

/** While a run holds the lock, its hosts are expected to differ. */
function settledFacts({snapshot, config}: JudgeInput) {
  const all = config.nodes.controllers.flatMap(({hostname}) => {
    const facts = readingValue(readingOf(snapshot, 'host', hostname));
    return facts === undefined ? [] : [{host: hostname, ...facts}];
  });
  return {all, isLocked: all.some(({locked}) => locked)};
}

function inBacklog(...reasons: readonly BacklogReason[]) {
  const occurrences = (input: JudgeInput) => {
    const {all, isLocked} = settledFacts(input);
    const backlog = newestBacklog(all.flatMap(({revision}) => revision?.backlog ?? []));
    const controllers = input.config.nodes.controllers.map(({hostname}) => hostname);
    return (backlog?.entries ?? [])
      .filter(({reason}) => reasons.includes(reason) && (reason === 'held' || !isLocked))
      .map(({reason, hosts, settings}) => ({
        level: reason === 'skipped' ? ('info' as const) : ('warning' as const),
        where: (hosts.length === 1 ? controllers.find((host) => host === hosts[0]) : undefined) ?? 'cluster',
        params: {name: compressHostlist(hosts), revision: backlog?.revision ?? 0, settings: settings.join(', ') || '*'},
      }));
  };
  return {service: 'host', occurrences} as const;
}

function editedFiles(input: JudgeInput) {
  const {all, isLocked} = settledFacts(input);
  return (isLocked ? [] : all).flatMap(({host, revision}) => {
    const edited = revision?.edited ?? [];
    return [...new Set(edited.map(({path}) => path))].map((path) => {
      const names = edited.filter((each) => each.path === path).map(({name}) => name);
      return {level: 'warning' as const, where: host, params: {path, settings: abbreviateList(names.sort(), 6)}};
    });
  });
}

export const revisionStateRecords = defineFindings({
  HostBehind: {
    en: '{name} missed revision {revision}, and stays out of service until it has caught up: {settings}',
    ko: '{name}은(는) 리비전 {revision}을(를) 놓쳐 따라잡을 때까지 서비스에서 제외됩니다: {settings}',
    rule: {
      en: 'Warning if a host was down while the configuration was changed.',
      ko: '경고: 설정을 변경할 때 호스트가 중단되어 있었던 경우.',
    },
    advice: {
      en: 'It catches up automatically after its return. If it does not, read `journalctl -u hpcha-catch-up` on the other controllers, or run `hpcha-tui setup`.',
      ko: '복귀하면 자동으로 따라잡습니다. 그렇지 않으면 다른 컨트롤러에서 `journalctl -u hpcha-catch-up`을 확인하거나 `hpcha-tui setup`을 실행하십시오.',
    },
    incident: {symptoms: ['KeepalivedFault']},
    when: inBacklog('held'),
  },
  RevisionNotApplied: {
    en: 'Revision {revision} is not completely applied to {name}: {settings}',
    ko: '리비전 {revision}이(가) {name}에 완전히 적용되지 않았습니다: {settings}',
    rule: {
      en: 'Warning if the run of a revision has failed. Info if it left out some hosts or phases. `*` stands for all settings.',
      ko: '경고: 리비전의 실행이 실패한 경우. 정보: 일부 호스트나 단계를 생략한 경우. `*`는 모든 설정을 뜻합니다.',
    },
    advice: {
      en: 'Run `hpcha-tui config pull` and `hpcha-tui setup`.',
      ko: '`hpcha-tui config pull`과 `hpcha-tui setup`을 실행하십시오.',
    },
    when: inBacklog('skipped', 'unfinished'),
  },
  SettingsEdited: {
    en: '{path} on {host} differs from the applied revision: {settings}',
    ko: '{host}의 {path}이(가) 적용된 리비전과 다릅니다: {settings}',
    rule: {
      en: 'Warning if a file of Slurm, MariaDB or nginx was edited on a controller.',
      ko: '경고: 컨트롤러에서 Slurm, MariaDB 또는 nginx의 파일을 직접 수정한 경우.',
    },
    advice: {
      en: 'To keep the edit, run `hpcha-tui config absorb` and `hpcha-tui setup`. To discard it, run `hpcha-tui setup --override SettingsByHand`.',
      ko: '수정 내용을 유지하려면 `hpcha-tui config absorb`와 `hpcha-tui setup`을, 버리려면 `hpcha-tui setup --override SettingsByHand`를 실행하십시오.',
    },
    when: {service: 'host', occurrences: editedFiles},
  },
});
