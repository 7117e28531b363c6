// The limits of users' sessions on the controllers.

import {expect, it} from 'vitest';
import {preparePhase} from '../../src/actions/host/deploy.ts';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';
import {configOf} from './support/cluster.ts';
import {surveyed} from './support/surveyed.ts';

function limitedHosts(file: object, found = {}) {
  const config = configOf(3, file);
  return preparePhase
    .plan(surveyed(config, found), config)
    .steps.filter(({operation}) => operation.argv?.[3] === 'hpcha-host-login-limits')
    .map(({on, operation}) => [on, ...operation.argv.slice(5)].join(' '));
}

it('limits the sessions on the controllers, and not on the compute nodes', () => {
  expect(limitedHosts({ssh: {user: 'admin'}, login_limits: {tasks: 500}})).toEqual(
    ['server1', 'server2', 'server3'].map((host) => `${host} 25 25 500 admin`),
  );
});

it('plans nothing for a host whose cgroups are read-only', () => {
  expect(limitedHosts({}, {cgroupControllersDelegated: false})).toEqual([]);
});

/** The host has 16 CPUs and 1,000,000 bytes of memory. User 2001 uses 900,000 of them, and user 2002 uses 100. */
function controller() {
  const host = scratchHost(
    {
      getconf: 'case $1 in _NPROCESSORS_ONLN) echo 16 ;; *) echo 1000 ;; esac',
      getent: 'echo admin:x:1000:1000::/home/admin:/bin/sh',
      systemctl: `case $1:$4 in
        list-units:*) printf 'user-2001.slice loaded\\nuser-2002.slice loaded\\n' ;;
        show:user-2001.slice) echo 900000 ;;
        show:*) echo 100 ;;
        *) echo "$*" >>calls ;;
      esac`,
    },
    {'/run/empty': ''},
  );
  return {
    run: (...args: string[]) => host.run(programText('host/login-limits.sh'), ...args, 'admin').status,
    settings: (slice: string) => host.read(`/etc/systemd/system/${slice}.slice.d/20-hpcha.conf`).match(/^\w+=.*/gm),
    calls: () => host.read('calls').trim().split('\n'),
  };
}

it('writes the limits once, and hides them from root and the ssh account', () => {
  const {run, settings} = controller();
  expect(['check', 'apply', 'check'].map((mode) => run(mode, '25', '25', '4096'))).toEqual([1, 0, 0]);
  expect(settings('user-')).toEqual(expect.arrayContaining(['MemoryMax=25%', 'CPUQuota=400%', 'TasksMax=4096']));
  expect([settings('user-0'), settings('user-1000')]).toEqual([null, null]);
});

it('spares a user who already uses more memory, before the limit takes effect', () => {
  const {run, calls} = controller();
  run('apply', '25', '25', '4096');
  expect(calls()).toEqual([expect.stringMatching(/--runtime user-2001.slice MemoryMax=infinity/), 'daemon-reload']);
});

it('sets no limit for a share of 100 percent', () => {
  const {run, settings} = controller();
  run('apply', '100', '100', '4096');
  expect(settings('user-')).toEqual(['CPUWeight=20', 'TasksMax=4096']);
});
