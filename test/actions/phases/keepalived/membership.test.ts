// The record of the members, and the check with which a controller holds its services at boot.

import {readFileSync} from 'node:fs';
import {describe, expect, test} from 'vitest';
import {programText} from '../../../../src/assets.ts';
import {fakeController, type Network} from './fake-network.ts';

const members = 'var/lib/hpcha/members';
const id = (digit: number): string => String(digit).repeat(36);
const list = (...lines: readonly (readonly [string, number])[]): string =>
  `version 1\n${lines.map(([word, digit]) => `${word} ${id(digit)}\n`).join('')}`;

describe('the record', () => {
  function record(own: string, witnesses: Network['witnesses']) {
    const host = fakeController({witnesses});
    host.write(members, own);
    const run = (verb: string) =>
      host.run('-c', programText('keepalived/members.sh'), '', verb, `/${members}`, '7979', '10.0.0.102').status;
    return {exits: [run('check'), run('record'), run('check')], text: host.read(members)};
  }

  test('retires the predecessor of a peer that has the same address', () => {
    expect(record(list(['self', 1], ['member', 1], ['member', 2]), {102: list(['self', 3])})).toEqual({
      exits: [1, 0, 0],
      text: list(['self', 1], ['member', 1], ['member', 3], ['retired', 2]),
    });
  });

  test.each(['member', 'retired'])(
    'of a successor has the same result if its peer lists the predecessor as %s',
    (as) => {
      const {text} = record(list(['self', 3]), {102: list(['self', 1], ['member', 1], [as, 2])});
      expect(text).toBe(list(['self', 3], ['member', 1], ['member', 3], ['retired', 2]));
    },
  );

  test('admits a retired installation that is added again', () => {
    const {text} = record(list(['self', 1], ['retired', 2]), {102: list(['self', 2], ['retired', 2])});
    expect(text).toBe(list(['self', 1], ['member', 1], ['member', 2]));
  });

  test('in format 1 is read and left unchanged', () => {
    const sample = readFileSync(new URL('../../../compat/members-1.txt', import.meta.url), 'utf8');
    expect(record(sample, {102: 'self 9b1c7e52-3d40-4f6a-8e21-5c7d90ab34ef\n'})).toEqual({
      exits: [0, 0, 0],
      text: sample,
    });
  });

  test('retires nobody if a peer does not respond', () => {
    const own = list(['self', 1], ['member', 1], ['member', 2]);
    expect(record(own, {})).toEqual({exits: [1, 1, 1], text: own});
  });
});

describe('at boot, a controller', () => {
  const own = list(['self', 1], ['member', 1]);
  const confirms = `failing\n${list(['self', 2], ['member', 1])}`;
  const disowns = `in-service\n${list(['self', 3], ['retired', 1])}`;

  /** The script ends at its first pause, unless a peer begins to report `later` during it. */
  function boot(network: Network, {recorded = own, later = '', signal = 'KILL'} = {}) {
    const host = fakeController(network);
    const calls = `${host.root}/calls`;
    host.write(members, recorded);
    host.write('calls', '');
    host.write('later/7979', later);
    const arrives =
      later === '' ? 'false' : `mkdir -p ${host.root}/tcp && mv ${host.root}/later ${host.root}/tcp/10.0.0.103`;
    host.program('sleep', `${arrives} || kill -${signal} $PPID`);
    host.program('sync', '');
    host.program('systemd-notify', `[ "$1" != --ready ] || echo ready >>${calls}`);
    host.program(
      'systemctl',
      `case $1 in
      list-units) printf '%s\\n' mariadb.service hpcha-membership.service hpcha-firewall.service ;;
      stop) echo "$*" >>${calls} ;;
      *) exit 3 ;;
      esac`,
    );
    const {status} = host.script('membership');
    return {status, calls: host.read('calls').split('\n').filter(Boolean), recorded: host.read(members)};
  }

  const stop = 'stop --no-block mariadb.service';

  test.each([
    ['starts if a peer responds', {hosts: [100], witnesses: {102: confirms}}, ['ready']],
    ['starts after a total outage', {hosts: [1]}, ['ready']],
    ['waits if the VIP responds and no peer does', {hosts: [100]}, []],
    ['waits if its address is in use and no peer responds', {hosts: [101]}, []],
    ['stays out if one peer has retired it', {witnesses: {102: confirms, 103: disowns}}, [stop]],
    [
      'leaves its address to the successor',
      {hosts: [101], witnesses: {103: disowns}},
      [stop, 'ip address delete 10.0.0.101/24 dev eth0'],
    ],
  ])('%s', (_, network, calls) => {
    expect(boot(network).calls).toEqual(calls);
  });

  test('cancels the waiting starts if the check is stopped', () => {
    expect(boot({hosts: [100]}, {signal: 'TERM'}).calls).toEqual([stop]);
  });

  test('starts once a peer responds, if it had to wait', () => {
    expect(boot({hosts: [100]}, {later: confirms})).toMatchObject({status: 0, calls: ['ready']});
  });

  test('that learns late that it is retired stays out from then on, even if nothing responds', () => {
    const {status, calls, recorded} = boot({}, {later: disowns});
    expect({status, calls}).toEqual({status: 1, calls: ['ready']});
    expect(boot({}, {recorded}).calls).toEqual([stop]);
  });
});
