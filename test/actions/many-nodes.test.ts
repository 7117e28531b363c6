// Sites with many compute nodes: ranges of names and addresses, and packed plans.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {allPhases, planSetup} from '../../src/actions/setup.ts';
import {addressAfter, addressBlocks} from '../../src/base/core/ipv4.ts';
import {planHash} from '../../src/base/core/plan-hash.ts';
import {packPlan, unpackPlan} from '../../src/base/core/plan-packing.ts';
import {parseGpus} from '../../src/base/core/slurm-conf.ts';
import {compressHostlist, expandHostlist} from '../../src/base/core/slurm-hostlist.ts';
import {removeHostsFromText} from '../../src/engine/config/edit.ts';
import {withoutHosts} from '../../src/engine/config/hosts.ts';
import {reviewConfig} from '../../src/engine/config/load.ts';
import {publicConfigText, readPublicConfig} from '../../src/engine/config/public-config.ts';
import {parseRunEvent} from '../../src/engine/runner/record/follow-journal.ts';
import {bareSnapshot, planOf} from './support/cluster.ts';

const text = `cluster: {name: big}
network: {vip: 10.0.0.100}
nodes:
  controllers:
${[1, 2, 3, 4].map((n) => `    - {hostname: server${n}, ip_address: 10.0.0.10${n}}`).join('\n')}
  compute_nodes:
    - {hostname: 'n[001-200]', ip_address: 10.1.0.100, aliases: [10.2.0.100], cpus: 4, memory: 8000}
slurm:
  partitions: [{name: low, nodes: ['n[001-100]']}]
`;
const read = (written: string) => reviewConfig('', written, {}).config ?? expect.fail(written);
const numbers = fc.uniqueArray(fc.integer({min: 1, max: 40}), {maxLength: 35});
const seeded = {seed: 24, numRuns: 40};

it('packs each file once, and unpacks to the same plan', () => {
  const config = read(text);
  const plan = planOf(planSetup({config, snapshot: bareSnapshot(config), input: allPhases, overrides: []}));
  const sent = JSON.stringify(packPlan(plan));
  expect(sent.split('10.1.1.43 n200')).toHaveLength(2);
  expect(unpackPlan(JSON.parse(sent))).toEqual(plan);
  expect(planHash(unpackPlan(JSON.parse(sent)))).toBe(planHash(plan));
});

it('opens a packed plan of format 2 in a run log', () => {
  const line =
    '{"type":"run-started","seq":0,"at":1,"plan":{"steps":[],"packed":{"format":2,"models":[{"id":"s/a/t","on":"a"}],"hosts":["a","b"],"order":[[0,0],[0,1]]}}}';
  expect(parseRunEvent(line, 1, undefined)).toMatchObject({
    plan: {
      steps: [
        {id: 's/a/t', on: 'a'},
        {id: 's/b/t', on: 'b'},
      ],
    },
  });
});

it('removes any set of hosts from the configuration text, and leaves the others unchanged', () => {
  fc.assert(
    fc.property(numbers, (some) => {
      const gone = ['server1', ...some.map((n) => `n${String(n).padStart(3, '0')}`)];
      expect(read(removeHostsFromText(text, read(text), gone))).toEqual(withoutHosts(read(text), gone));
    }),
    seeded,
  );
});

it('folds host names and addresses without losing or adding any', () => {
  fc.assert(
    fc.property(numbers, (some) => {
      const sorted = some.toSorted((a, b) => a - b);
      const names = sorted.map((n) => `n${n}`);
      expect(expandHostlist(compressHostlist(names))).toEqual(names);
      const addresses = sorted.map((n) => addressAfter('10.0.0.240', n));
      expect(
        addressBlocks(addresses).flatMap((block) => {
          const [first = '', bits = 32] = block.split('/');
          return Array.from({length: 2 ** (32 - Number(bits))}, (_, index) => addressAfter(first, index));
        }),
      ).toEqual(addresses);
    }),
    seeded,
  );
});

it('counts GPUs whatever suffix sinfo prints', () => {
  fc.assert(
    fc.property(numbers, fc.constantFrom('', '(S:0-1)', '(IDX:0,2)'), (counts, note) => {
      expect(parseGpus(counts.map((count) => `gpu:a100:${count}${note},nic:1`).join())).toEqual(
        counts.map((count) => ({type: 'a100', count})),
      );
    }),
    seeded,
  );
});

it('describes 10,000 nodes to the web services in a small file', () => {
  const config = read(text.replace('001-200', '001-9999'));
  const told = publicConfigText(config);
  expect(told.length).toBeLessThan(20_000);
  expect(readPublicConfig(told).nodes).toEqual(config.nodes);
});
