// Why a job waits, in plain words (squeue(1), JOB REASON CODES).

import type {Language, Message} from '../core/message.ts';

const reasons: readonly (readonly [RegExp, Message])[] = [
  [/^Priority/, {en: 'other jobs come first', ko: '우선순위가 높은 작업이 앞에 있습니다'}],
  [/^Resources/, {en: 'it is next, when enough is free', ko: '다음 차례이며 자원이 비기를 기다립니다'}],
  [/^JobHeldUser/, {en: 'its owner holds it', ko: '사용자가 보류했습니다'}],
  [/^JobHeldAdmin/, {en: 'an administrator holds it', ko: '관리자가 보류했습니다'}],
  [
    /^DependencyNever/,
    {
      en: 'a job that it needs ended otherwise: it will never start',
      ko: '선행 작업이 조건과 다르게 끝나 시작될 수 없습니다',
    },
  ],
  [/^Dependency/, {en: 'it waits for another job', ko: '다른 작업을 기다립니다'}],
  [/^BeginTime/, {en: 'its time has not come', ko: '시작 시각이 아직 되지 않았습니다'}],
  [
    /^JobArrayTaskLimit/,
    {en: 'as many of its tasks run as it allows', ko: '동시에 실행할 수 있는 태스크 수에 도달했습니다'},
  ],
  [
    /^(ReqNodeNotAvail|NodeDown|Nodes required)/,
    {en: 'nodes that it needs are down, drained or reserved', ko: '필요한 노드가 중지·drain·예약 상태입니다'},
  ],
  [/^Reservation/, {en: 'its reservation has not begun', ko: '예약이 아직 시작되지 않았습니다'}],
  [/^Licenses/, {en: 'its licences are in use', ko: '라이선스가 모두 사용 중입니다'}],
  [/^Partition(Down|Inactive)/, {en: 'its partition is stopped', ko: '파티션이 중지되어 있습니다'}],
  [
    /^(Partition|BadConstraints)|PerJob|PerNode/,
    {
      en: 'it asks for more than is allowed or there: change its limits',
      ko: '허용되거나 가진 것보다 많이 요청했습니다. 요청을 바꾸십시오',
    },
  ],
  [
    /^Invalid|NotAllowed/,
    {en: 'its account or QOS may not be used here', ko: '이 어카운트나 QOS는 여기서 쓸 수 없습니다'},
  ],
  [/^(QOS|Assoc|Max)/, {en: 'its user, account or QOS is at a limit', ko: '사용자·어카운트·QOS 한도에 도달했습니다'}],
  [
    /launch.failed|JobLaunchFailure/,
    {en: 'its start failed on a node, and it is held', ko: '노드에서 시작에 실패해 보류되었습니다'},
  ],
];

/** With Slurm's own word after it; one that is not known stands alone. */
export function waitingReason(reason: string, language: Language): string {
  const words = reasons.find(([pattern]) => pattern.test(reason))?.[1];
  return words === undefined ? reason : `${words[language]} (${reason})`;
}
