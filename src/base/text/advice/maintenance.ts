// What to do about each code concerning maintenance and can-stop, where the message itself does not say so. In
// Markdown.

import type {AdviceByCode} from '../findings.ts';

export const maintenanceAdvice = {
  PartMovesAddress: {
    en: 'No action is needed. Open connections to the VIP are dropped, and clients must reconnect.',
    ko: '조치가 필요 없습니다. VIP로 열린 연결은 끊어지므로 클라이언트가 다시 접속해야 합니다.',
  },
  PartMovesRedis: {
    en: 'No action is needed. Clients that use the sentinels find the new master automatically.',
    ko: '조치가 필요 없습니다. 센티널을 사용하는 클라이언트는 새 마스터를 자동으로 찾습니다.',
  },
  PartMovesRedisSlots: {
    check: {en: 'No action is needed.', ko: '조치가 필요 없습니다.'},
    remedy: {
      en: 'After the maintenance, `hpcha-tui switch-redis` spreads the masters again.',
      ko: '유지보수가 끝나면 `hpcha-tui switch-redis`로 마스터를 다시 분산할 수 있습니다.',
    },
  },
  PartMovesSlurm: {
    en: 'No action is needed. Running jobs continue, and Slurm commands pause briefly.',
    ko: '조치가 필요 없습니다. 실행 중인 작업은 계속되며 Slurm 명령은 잠시 지연됩니다.',
  },
} satisfies AdviceByCode;
