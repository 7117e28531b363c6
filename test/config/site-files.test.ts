// Configuration files as sites write them: with Slurm's own names and spellings, with anchors, and at any size.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {slurmConf} from '../../src/actions/slurm/conf.ts';
import {accountsParentsFirst} from '../../src/base/core/slurm-account-order.ts';
import {expandHostlist, hostlistLength} from '../../src/base/core/slurm-hostlist.ts';
import {absorb} from '../../src/engine/config/absorb.ts';
import {parseApp} from '../../src/engine/config/app-schema.ts';
import {importText} from '../../src/engine/config/legacy/import-text.ts';
import {reviewConfig} from '../../src/engine/config/load.ts';
import {formatMessage} from '../../src/engine/config/message.ts';
import {siteFile} from './site-file.ts';

const review = (text: string) => reviewConfig('c.yaml', text, {});
const problems = (text: string): string => review(text).messages.map(formatMessage).join('\n');
const node = (more = '') => `{hostname: 'n[1-4]', ip_address: 192.0.2.11, cpus: 8, memory: 16000${more}}`;
const withSlurm = (slurm: string, nodes = [node()]) => siteFile({nodes, rest: `slurm: ${slurm}`});

function accepted(text: string) {
  expect(problems(text)).toBe('');
  return review(text).config;
}
const confOf = (text: string): string => slurmConf(accepted(text), 'linuxproc').join('');

describe('names and spellings that Slurm accepts', () => {
  it('are accepted for nodes, partitions, QOS and accounts', () => {
    const slurm = "{partitions: [{name: main.q}, {name: 48h, qos: 1day}], qos: {1day: {}}, accounts: {'2031-004': {}}}";
    const conf = confOf(withSlurm(slurm, ["{hostname: 'gpu_a[1-2]', ip_address: 192.0.2.11, cpus: 8, memory: 1}"]));
    expect(conf).toMatch(/^NodeName=gpu_a2 .*\nPartitionName=main\.q .*\nPartitionName=48h .*QOS=1day/ms);
  });

  it('give the same slurm.conf as the documented forms', () => {
    const slurmWay = withSlurm(
      "{options: {DebugFlags: [Gres, Steps]}, partitions: [{name: a, nodes: 'n[1-2],n4', state: up, max_nodes: UNLIMITED}, {name: b, nodes: all}]}",
      [node(", features: 'ib, amd'")],
    );
    const documented = withSlurm(
      "{options: {DebugFlags: 'Gres,Steps'}, partitions: [{name: a, nodes: ['n[1-2]', n4], state: UP}, {name: b}]}",
      [node(', features: [ib, amd]')],
    );
    expect(confOf(slurmWay)).toBe(confOf(documented));
  });

  it('include a Gres option, whose names are written to GresTypes', () => {
    expect(confOf(siteFile({nodes: [node(", options: {Gres: 'gpu:2,nic:1'}")]}))).toMatch(/^GresTypes=gpu,nic$/m);
  });

  it('create a parent account first, even if its child is named by a number', () => {
    const {slurm} = accepted(withSlurm('{accounts: {grants: {}, 2031: {parent: grants}}}'));
    expect(accountsParentsFirst(slurm.accounts)).toEqual(['grants', '2031']);
  });
});

it.each([
  ['memory with a unit', siteFile({nodes: [node().replace('16000', '128G')]}), /in MB, at most the RealMemory/],
  ['a comma between braces', withSlurm('{options: {DebugFlags: Gres,Steps}}'), /a comma ends the value.*quotes/s],
  ['a section as a setting', withSlurm('{options: {DebugFlags: {a: 1}}}'), /expected text \/ expected a number/],
  ['a space in a name', withSlurm("{partitions: [{name: 'a b'}]}"), /up to 64 letters/],
  ['accounts in a loop', withSlurm('{accounts: {a: {parent: b}, b: {parent: a}}}'), /account a form a loop/],
  ['an alias inside its anchor', withSlurm('&s {options: *s}'), /inside its own anchor/],
  [
    'an unknown node in the option Nodes',
    withSlurm("{partitions: [{name: a, options: {Nodes: 'n[1-4],old[1-2]'}}]}"),
    /options\.Nodes: unknown compute node "old1"/,
  ],
])('%s is an error that names the cause', (_title, text, message) => {
  expect(problems(text)).toMatch(message);
});

it.each([
  "lines: ['NodeSet=big Nodes=n1', 'NodeName=old[1-2]']",
  "lines: ['Include /etc/slurm/nodes.conf']",
  'include: [nodes.conf]',
])('the option Nodes may name what %s defines', (definition) => {
  expect(problems(withSlurm(`{${definition}, partitions: [{name: a, options: {Nodes: 'big,old2,n3'}}]}`))).toBe('');
});

describe('a VIP outside the subnet of the controllers', () => {
  const levels = (network: string) => review(siteFile({network})).messages.map(({level}) => level);

  it('is accepted with the prefix /32', () => {
    expect(levels('{vip: 192.0.2.100/32}')).toEqual([]);
  });

  it('is a warning if its interface is named, and an error otherwise', () => {
    expect(levels('{vip: 198.51.100.9, interface: lan0}')).toEqual(['warning']);
    expect(levels('{vip: 198.51.100.9}')).toEqual(['error']);
  });
});

it.each(['{}', '{replica_count: 2}', '{replica_count: 2, arbiter: true}'])(
  'two controllers with the volume %s are advised to add a witness',
  (gluster) => {
    const text = siteFile({rest: `storage: {gluster: ${gluster}}`}).replace(/.*head3.*\n/, '');
    const errors = review(text).messages.filter(({level}) => level === 'error');
    expect(errors.map(({hint}) => String(hint))).toEqual([expect.stringContaining('nodes.witness')]);
  },
);

describe('a large file', () => {
  const times = (count: number, line: (index: number) => string) => Array.from({length: count}, (_, at) => line(at));

  it('may share one anchor between a thousand nodes', () => {
    const others = times(1000, (at) => `{<<: *n, hostname: m${at}, ip_address: 10.1.${at >> 8}.${at & 255}}`);
    expect(accepted(siteFile({nodes: [`&n ${node()}`, ...others]})).nodes.compute_nodes).toHaveLength(1004);
  });

  it('is refused with the limit if its ranges name too many nodes', () => {
    const nodes = times(200, (at) => `{hostname: 'r${at}n[1-9999]', ip_address: 10.${at}.0.1, cpus: 8, memory: 1}`);
    expect(problems(siteFile({nodes}))).toMatch(/names 1999800 nodes, but the limit is 100000/);
  });

  it('is refused with the limit if a section has too many keys', () => {
    const rest = ['slurm:', '  options:', ...times(20_001, (at) => `    K${at}: 1`)].join('\n');
    expect(problems(siteFile({rest}))).toMatch(/more than 20000 keys/);
  });

  it('has its names counted exactly', () => {
    const range = fc.tuple(fc.nat(20), fc.nat(20)).map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`));
    const brackets = fc.array(range, {minLength: 1, maxLength: 3}).map((ranges) => `n[${ranges.join()}]`);
    const list = fc.array(fc.array(brackets, {maxLength: 2}).map((parts) => `a${parts.join('')}`));
    const isExact = (items: readonly string[]) => hostlistLength(items.join()) === expandHostlist(items.join()).length;
    fc.assert(fc.property(list, isExact), {seed: 1});
  });
});

describe('config absorb', () => {
  const weights = (...names: readonly string[]) =>
    names.map((name) => ({key: ['nodes', 'compute_nodes', name, 'options', 'Weight'], value: '5'}));
  const summary = (text: string) =>
    accepted(text).nodes.compute_nodes.map(({ip_address, options}) => `${ip_address} ${options?.Weight ?? '-'}`);

  it('splits a range for a setting of some of its nodes, and keeps their addresses and the comments', () => {
    const {text, left} = absorb(siteFile({nodes: [`${node()} # rack 1`]}), weights('n2', 'n3'), {});
    expect([left, summary(text)]).toEqual([[], ['192.0.2.11 -', '192.0.2.12 5', '192.0.2.13 5', '192.0.2.14 -']]);
    expect(text).toMatch(/# rack 1.*n\[2-3\]/s);
  });

  it('keeps a range whose nodes all have the setting', () => {
    const {text} = absorb(siteFile({nodes: [node()]}), weights('n1', 'n2', 'n3', 'n4'), {});
    expect(text).toMatch(/n\[1-4\].*Weight/);
  });

  it('leaves a setting over if other nodes would inherit it through an anchor', () => {
    const nodes = [`&n ${node().replace('[1-4]', '1')}`, '{<<: *n, hostname: m1, ip_address: 192.0.2.30}'];
    expect(absorb(siteFile({nodes}), weights('n1'), {}).left).toHaveLength(1);
  });
});

describe('a file of the old scripts', () => {
  it('for a single head node gets one error, which says what to add', () => {
    const text = 'cluster_info: {cluster_name: small}\nnodes: {controller: {hostname: head1, ip_address: 192.0.2.1}}';
    expect(review(text).messages.map(formatMessage).map(String)).toEqual([
      expect.stringMatching(/single head node.*nodes\.controllers.*network\.vip\.address/s),
    ]);
  });

  it('is imported with a line for each value that has no effect, and one for the password', () => {
    const {translation} = review(`cluster_info: {cluster_name: demo, ssh_password: for-sudo}
network: {vip: {address: 192.0.2.100}}
database: {mariadb: {config: {max_connections: 2000}}}
redis: {cluster: {port: 7000}}
slurm_config: {scheduler: {type: sched/builtin}}`);
    const text = importText(translation, 'old.yaml');
    expect(text).toMatch(/ssh_password was not copied.*uses 500.*uses 6379.*uses sched\/backfill/s);
    expect(text).not.toContain('for-sudo');
  });
});

describe('an app file', () => {
  const plain = 'title: Say hello\nscript: echo hello\n';
  const parsed = (text: string) => parseApp(Buffer.from(text));

  it('with CR line endings gives the same app', () => {
    expect(parsed(plain.replaceAll('\n', '\r'))).toEqual({...parsed(plain), script: 'echo hello'});
  });

  it('with a no-break space names the line and the cause', () => {
    expect(parsed(plain.replace('t: ', 't:\u00a0')).fault).toMatch(/^line 2: .*no-break/);
  });

  it('keeps the white space of a valid script', () => {
    expect(parsed('title: a\nscript: |\n  echo "a \n  b"\n')).toMatchObject({script: 'echo "a \nb"\n'});
  });
});
