// Explanations of Slurm's pending reasons (squeue(1), JOB REASON CODES).

import type {Language, Message} from '../core/message.ts';

const reasons: readonly (readonly [RegExp, Message])[] = [
  [/^Priority/, {en: 'higher-priority jobs are ahead', ko: '우선순위가 높은 작업이 앞에 있습니다'}],
  [/^Resources/, {en: 'next in line, waiting for resources', ko: '다음 차례이며 자원이 비기를 기다립니다'}],
  [/^JobHeldUser/, {en: 'held by its owner', ko: '사용자가 보류했습니다'}],
  [/^JobHeldAdmin/, {en: 'held by an administrator', ko: '관리자가 보류했습니다'}],
  [
    /^DependencyNever/,
    {
      en: 'a dependency can never be satisfied, so it will not start',
      ko: '선행 작업이 조건과 다르게 끝나 시작될 수 없습니다',
    },
  ],
  [/^Dependency/, {en: 'waiting for another job', ko: '다른 작업을 기다립니다'}],
  [/^BeginTime/, {en: 'waiting for its begin time', ko: '시작 시각이 아직 되지 않았습니다'}],
  [
    /^JobArrayTaskLimit/,
    {en: 'the limit of concurrent array tasks is reached', ko: '동시에 실행할 수 있는 태스크 수에 도달했습니다'},
  ],
  [
    /^(ReqNodeNotAvail|NodeDown|Nodes required)/,
    {en: 'required nodes are down, drained or reserved', ko: '필요한 노드가 중지·drain·예약 상태입니다'},
  ],
  [/^Reservation/, {en: 'waiting for its reservation to start', ko: '예약이 아직 시작되지 않았습니다'}],
  [/^Licenses/, {en: 'waiting for licences', ko: '라이선스가 모두 사용 중입니다'}],
  [/^Partition(Down|Inactive)/, {en: 'the partition is down or inactive', ko: '파티션이 중지되어 있습니다'}],
  [
    /^(Partition|BadConstraints)|PerJob|PerNode/,
    {
      en: 'the request exceeds a limit or the available resources; reduce it',
      ko: '한도나 보유 자원보다 많이 요청했습니다. 요청을 줄이십시오',
    },
  ],
  [
    /^Invalid|NotAllowed/,
    {en: 'the account or QOS is not allowed here', ko: '이 어카운트나 QOS는 여기서 쓸 수 없습니다'},
  ],
  [/^(QOS|Assoc|Max)/, {en: 'a user, account or QOS limit is reached', ko: '사용자·어카운트·QOS 한도에 도달했습니다'}],
  [
    /launch.failed|JobLaunchFailure/,
    {en: 'held after a failed launch on a node', ko: '노드에서 시작에 실패해 보류되었습니다'},
  ],
];

/** The explanation, followed by Slurm's reason code. A code without an explanation is returned unchanged. */
export function waitingReason(reason: string, language: Language): string {
  const words = reasons.find(([pattern]) => pattern.test(reason))?.[1];
  return words === undefined ? reason : `${words[language]} (${reason})`;
}
