// Which probes run again after a controller reports a change. The lines come from real controllers.

import {describe, expect, it} from 'vitest';
import {taskKeysToWake, wakeOfAddress, wakeOfJournal} from '../../../src/probes/change-events.ts';

const hosts = ['server1', 'server2', 'server3'];
const line = (fields: Readonly<Record<string, unknown>>): string =>
  JSON.stringify({__REALTIME_TIMESTAMP: '1795425454971820', PRIORITY: '6', ...fields});

describe('a change reported by a controller', () => {
  it('a crashed database triggers the MariaDB probes everywhere and the host probe there, and no others', () => {
    const died = line({
      MESSAGE: 'mariadb.service: Main process exited, code=killed, status=9/KILL',
      UNIT: 'mariadb.service',
      _SYSTEMD_UNIT: 'init.scope',
    });
    expect(taskKeysToWake(wakeOfJournal(died), 'server2', hosts)).toEqual([
      'host@server2',
      'mariadb@server1',
      'mariadb@server2',
      'mariadb@server3',
    ]);
  });

  it('a suspected member or a moving VIP triggers all probes', () => {
    const suspected = line({
      MESSAGE: "WSREP: (678555b5-90dd, 'tcp://0.0.0.0:4567') suspecting node: c1b5",
      _SYSTEMD_UNIT: 'mariadb.service',
    });
    const moved = line({MESSAGE: '(hpcha_vip) Entering MASTER STATE', _SYSTEMD_UNIT: 'keepalived.service'});
    expect(wakeOfJournal(suspected)).toEqual({kind: 'everything'});
    expect(wakeOfJournal(moved)).toEqual({kind: 'everything'});
    const address = '2: host0    inet 10.77.3.100/24 scope global secondary host0\\       valid_lft forever';
    expect(wakeOfAddress(address, '10.77.3.100')).toEqual({kind: 'everything'});
    expect(wakeOfAddress(`Deleted ${address}`, '10.77.3.100')).toEqual({kind: 'everything'});
  });

  it('a change of another address triggers only its host, even if it starts like the VIP', () => {
    const other = '2: host0    inet 10.77.3.1001/24 scope global host0';
    expect(taskKeysToWake(wakeOfAddress(other, '10.77.3.100'), 'server1', hosts)).toEqual([
      'host@server1',
      'keepalived@server1',
    ]);
  });

  it('an unparsable line triggers all probes', () => {
    expect(wakeOfJournal('{"MESSAGE":"cut')).toEqual({kind: 'everything'});
    expect(wakeOfJournal('[1,2]')).toEqual({kind: 'everything'});
  });

  it('a binary message is still attributed to its unit', () => {
    const bytes = line({MESSAGE: [255, 254], UNIT: 'redis-sentinel.service'});
    expect(taskKeysToWake(wakeOfJournal(bytes), 'server1', hosts)).toContain('redis@server3');
  });
});
