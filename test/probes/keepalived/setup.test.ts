// Parsing keepalived.conf files of other authors, their findings (L07–L09), and that no password is read.

import {describe, expect, it} from 'vitest';
import type {VipHost, VipView} from '../../../src/engine/cluster/keepalived.ts';
import {keepalivedConfCommand, keepalivedSetupCommand} from '../../../src/probes/keepalived/commands.ts';
import {keepalivedConfPath, keepalivedInclude, parseSetup} from '../../../src/probes/keepalived/conf.ts';
import {judgeSetup} from '../../../src/probes/keepalived/judge-setup.ts';
import {eventsOfJournal, parseEvents} from '../../../src/probes/keepalived/parse.ts';
import {withIncludes} from '../../../src/probes/option-files.ts';
import {linesByFile} from '../../../src/probes/read-kit.ts';
import {fileHost} from '../../support/file-host.ts';

const signal = new AbortController().signal;
const instance = (body: string, name = 'VI', vip = '10.0.0.5') =>
  `vrrp_instance ${name} {\n${body}\n virtual_ipaddress {\n ${vip}/24\n }\n}\n`;
const checked = (weight: number, body = '', tracked = 'chk') =>
  `vrrp_script chk {\n script "/etc/keepalived/chk.sh"\n weight ${weight}\n}\n${instance(`${body}\ntrack_script {\n${tracked}\n}`)}`;

async function read(conf: string, others: Record<string, string> = {}) {
  const reader = fileHost({[keepalivedConfPath]: conf, ...others});
  const [first, scripts] = await Promise.all([
    reader.read(keepalivedConfCommand(), signal),
    reader.read(keepalivedSetupCommand, signal),
  ]);
  expect(first.stdout + scripts.stdout).not.toContain('s3cret');
  const files = await withIncludes(
    reader,
    first.stdout,
    {includeOf: keepalivedInclude, read: keepalivedConfCommand},
    signal,
  );
  return parseSetup(files ?? new Map(), {vip: '10.0.0.5', host: 'server1.example.org'}, linesByFile(scripts.stdout));
}

async function judged(confs: readonly string[], others: Record<string, string> = {}) {
  const setups = await Promise.all(confs.map((conf) => read(conf, others)));
  const hosts = setups.map(
    (setup, index) =>
      ({
        host: `server${index + 1}`,
        addresses: [`10.0.0.${index + 1}`] as readonly string[],
        facts: setup === null ? {} : {setup},
      }) as VipHost,
  );
  return judgeSetup({hosts} as Pick<VipView, 'hosts'> as VipView).map(({code, where}) => `${code}@${where}`);
}

describe('keepalived.conf', () => {
  const sync = (more: string) =>
    `vrrp_sync_group G {\n group {\n VI\n OTHER\n }\n${more}\n}\nvrrp_script c {\n script /c\n}\n${instance('')}${instance('track_script {\n c weight -5\n}', 'OTHER', '10.0.1.5')}`;
  it.each<[string, string, object, Record<string, string>?]>([
    ['no state', instance(''), {state: 'BACKUP', nopreempt: false, priority: 100, scripts: []}],
    ['a password', instance('authentication {\n auth_type PASS\n auth_pass s3cret }\n priority 7'), {priority: 7}],
    [
      'a password in a variable',
      `$VRRP_PASS=s3cret\n${instance('authentication { auth_pass s3cret }')}`,
      {instance: 'VI'},
    ],
    [
      'comments',
      instance('state BACKUP ! was MASTER\n # nopreempt\n priority 9#0'),
      {state: 'BACKUP', nopreempt: false, priority: 9},
    ],
    ['single quotes', checked(0).replace('"/etc/keepalived/chk.sh"', "'/x y#z' ! one"), {scripts: ['/x y#z']}],
    ['blocks on one line', 'vrrp_instance A\n{ virtual_ipaddress { 10.0.0.5/24 dev b0 label b0:1 } }', {instance: 'A'}],
    ['Windows line ends', instance('nopreempt').replaceAll('\n', '\r\n'), {nopreempt: true}],
    [
      'a relative include',
      'include conf.d/*.conf',
      {nopreempt: true},
      {'/etc/keepalived/conf.d/a.conf': instance('nopreempt'), '/etc/keepalived/conf.d/0.old': instance('')},
    ],
    [
      'an include elsewhere, in a circle',
      'includer /srv/vip',
      {priority: 3},
      {'/srv/vip': `include /srv/vip\n${instance('priority 3')}`},
    ],
    [
      'lines for one host',
      instance('@server1 priority 150\n@^server1 priority 90\n@server2 nopreempt'),
      {priority: 150, nopreempt: false},
    ],
    [
      'an id of its own',
      instance('@left priority 150\n@server1 priority 90'),
      {priority: 150},
      {'/etc/default/keepalived': 'DAEMON_ARGS="-i left"'},
    ],
    ['variables', `$NET=10.0.0\n${instance('', 'VI', '${NET}.5')}`, {instance: 'VI'}],
    ['two instances', instance('state MASTER', 'A', '10.0.0.50') + instance('', 'B'), {instance: 'B', state: 'BACKUP'}],
    ['an excluded address', instance('').replace('ipaddress', 'ipaddress_excluded'), {instance: 'VI'}],
    ['a sync group that weighs', sync('sync_group_tracking_weight'), {scripts: ['/c'], weighted: ['c -5']}],
    ['a sync group that does not', sync(''), {scripts: []}],
    ['a weight where it is tracked', checked(-2, '', 'chk weight -30'), {weighted: ['chk -30']}],
    ['nopreempt on a MASTER', instance('state MASTER\nnopreempt'), {nopreempt: false}],
    ['nopreempt on the owner', instance('priority 255\nnopreempt'), {nopreempt: false}],
    ['a virtual MAC', instance('use_vmac'), {virtualMac: true}],
    [
      'a load balancer',
      `${instance('')}virtual_server 10.0.0.5 80 {\n real_server 10.0.0.9 80 {\n weight 5\n}\n}`,
      {weighted: []},
    ],
  ])('is read with %s', async (_name, conf, wanted, others) => {
    expect(await read(conf, others)).toMatchObject(wanted);
  });

  it.each(['', instance('', 'A', '10.9.9.9'), `~SEQ(n, 2) include $n\n${instance('')}`])(
    'gives no result if the instance cannot be determined: %j',
    async (conf) => {
      expect(await read(conf)).toBeNull();
    },
  );
});

describe('the posture of keepalived', () => {
  const ours = checked(0, 'nopreempt');
  it.each<[string, string[], string[]]>([
    ['as phase 5 writes it, or unread', [ours, ours, ''], []],
    ['weights without preemption', [checked(-20, 'nopreempt'), ours], ['VipNeverMovesOnFailure@server1']],
    ['weights among peers that do not preempt', [checked(-20), ours], ['VipNeverMovesOnFailure@server1']],
    ['a weight that is too small', [checked(-20, 'priority 150'), checked(-20)], ['VipWeightTooSmall@server1']],
    ['a bonus that is too small', [checked(2, 'priority 110'), checked(2)], ['VipWeightTooSmall@server1']],
    ['a weight that is enough', [checked(-20, 'state MASTER\npriority 110'), checked(-20)], []],
    ['two born masters', [checked(0, 'state MASTER'), checked(0, 'state MASTER')], ['VipTwoBornMasters@cluster']],
    ['no check', [instance('')], ['VipUnchecked@server1']],
    ['a peer left out', [checked(0, 'unicast_peer {\n10.0.0.2\n}'), ours, ours], ['VipPeerUnlisted@server1']],
  ])('%s', async (_name, confs, found) => {
    expect(await judged(confs)).toEqual(found);
  });

  it('reports a check that only tests for a process, but not one that queries a service', async () => {
    const script = 'systemctl is-active --quiet mariadb || exit 1\n';
    expect(await judged([ours], {'/etc/keepalived/chk.sh': script})).toEqual(['VipCheckShallow@server1']);
    expect(await judged([ours], {'/etc/keepalived/chk.sh': `${script}mariadb -ps3cret -e 'SELECT 1'\n`})).toEqual([]);
  });
});

it('takes the state of a foreign keepalived from its journal, and none from half a line', () => {
  const journal =
    '10.5 h Keepalived_vrrp[1]: (A) Entering BACKUP STATE (init)\n12.0 h Keepalived_vrrp[1]: (B) Entering MASTER STATE\n';
  expect(parseEvents(`${eventsOfJournal(journal, 'A')}13 A MAS`, 0).last).toEqual({
    at: 10_500,
    instance: 'A',
    state: 'BACKUP',
  });
});
