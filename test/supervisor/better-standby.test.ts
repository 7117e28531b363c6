// When the active controller leaves slurmctld to a standby that reaches more compute nodes.

import fc from 'fast-check';
import {expect, test} from 'vitest';
import {createStandbyComparison, nodesInService} from '../../src/controller/supervisor/active/better-standby.ts';

const named = (count: number) => Array.from({length: count}, (_, index) => `n${index}`);
const missing = (missed: readonly string[]) => async (addresses) => addresses.filter((each) => missed.includes(each));

function comparison(nodes: readonly string[], here, standbys, unresponsive: readonly string[] = []) {
  const nodeStates = async (which) => (which === 'all' ? nodes : unresponsive).map((node) => `${node}|mix`).join('\n');
  const list = Object.entries(standbys).map(([host, findUnreachable]) => ({host, findUnreachable}));
  return createStandbyComparison({nodeStates}, here, list);
}

test.each([
  ['every node is reachable', [], [], [], undefined],
  ['no controller reaches a node', ['n0'], ['n0'], ['n0'], undefined],
  ['one standby reaches a node that this controller misses', ['n0'], ['n0'], [], 'c'],
  ['each controller misses another node', ['n0'], ['n1'], ['n2'], undefined],
  ['a standby misses fewer nodes', ['n0', 'n1'], ['n2'], ['n0', 'n1'], 'b'],
  ['one node is down, and only a standby reaches another', ['n0', 'n1'], ['n0'], ['n0', 'n1'], 'b'],
])('if %s, the successor is as expected', async (_, here, b, c, expected) => {
  expect((await comparison(named(3), missing(here), {b: missing(b), c: missing(c)})())?.host).toBe(expected);
});

test('a node that returns during the comparison causes no switchover', async () => {
  const down = ['n0'];
  const returning = async () => down.splice(0) && [];
  expect(await comparison(named(1), missing(down), {b: returning})()).toBeNull();
});

test('after the first check, only the nodes that Slurm marks as not responding are contacted', async () => {
  const contacted = [];
  const check = comparison(named(3), async (addresses) => contacted.push(addresses) && [], {}, ['n1']);
  await check();
  await check();
  expect(contacted).toEqual([named(3), ['n1']]);
});

test('a standby that cannot be queried is passed over, and is reported if no other one is better', async () => {
  const b = () => Promise.reject(new Error('timed out'));
  expect(await comparison(named(1), missing(['n0']), {b, c: missing([])})()).toMatchObject({host: 'c'});
  await expect(comparison(named(1), missing(['n0']), {b})()).rejects.toMatchObject({errors: [{message: 'timed out'}]});
});

test('a standby that reaches most of 2,000 nodes follows a controller that reaches none', async () => {
  const nodes = named(2000);
  expect(await comparison(nodes, missing(nodes), {b: missing(nodes.slice(0, 500))})()).toMatchObject({host: 'b'});
});

test('a successor always reaches more nodes, so slurmctld never moves back', async () => {
  const nodes = named(300);
  const property = fc.asyncProperty(fc.subarray(nodes), fc.subarray(nodes), async (here, there) => {
    const successor = await comparison(nodes, missing(here), {b: missing(there)})();
    return successor === null || there.length < here.length;
  });
  await fc.assert(property, {seed: 34});
});

test('nodes that can have jobs are listed once, whatever their order and their number of partitions', () => {
  const inService = ['alloc', 'alloc+', 'mix*', 'mix-', 'mix@', 'comp*', 'drng*', 'idle', 'idle*'];
  const states = fc.constantFrom(...inService, 'down*', 'drain*', 'idle~', 'alloc#', 'idle%', 'boot^', 'futr');
  const nodes = fc.uniqueArray(fc.tuple(fc.ipV4(), states), {selector: ([address]) => address});
  const property = fc.property(nodes, (rows) => {
    const expected = rows.filter(([, state]) => inService.includes(state)).map(([address]) => address);
    expect(nodesInService([...rows, ...rows].map((row) => row.join('|')).join('\n'))).toEqual(expected);
  });
  fc.assert(property, {seed: 34});
});
