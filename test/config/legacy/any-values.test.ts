// Whatever values a legacy file has, the result is a configuration or error messages, never a crash.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {parse, stringify} from 'yaml';
import {reviewConfig} from '../../../src/engine/config/load.ts';
import {oldSample} from './old-sample.ts';

type Tree = Record<string, unknown>;

/** Every key of the sample with the section that holds it. */
function keysOf(tree: unknown): readonly (readonly [Tree, string])[] {
  if (typeof tree !== 'object' || tree === null) return [];
  const section = tree as Tree;
  return Object.keys(section).flatMap((key) => [[section, key] as const, ...keysOf(section[key])]);
}

const count = keysOf(parse(oldSample)).length;
const value = fc.constantFrom<unknown>(null, '', 0, -1, true, 'x', '${X}', '${', [], {}, [1], [null], {a: {b: 1}}, [
  [{}],
]);

it('a legacy file with arbitrary values is accepted, or rejected under its own key names', () => {
  const changes = fc.array(fc.tuple(fc.nat(count - 1), value), {minLength: 1, maxLength: 4});
  fc.assert(
    fc.property(changes, (each) => {
      const tree: unknown = parse(oldSample);
      for (const [place, other] of each) {
        const [section, key] = keysOf(tree)[place] ?? [];
        if (section !== undefined && key !== undefined) section[key] = structuredClone(other);
      }
      const {config, messages} = reviewConfig('old.yaml', stringify(tree), {});
      if (config === undefined) expect(messages.some(({level}) => level === 'error')).toBe(true);
      for (const {line, what} of messages) {
        expect(line).toBeGreaterThan(0);
        expect(String(what)).not.toMatch(/undefined|\[object/);
      }
    }),
    {seed: 23, numRuns: 200},
  );
});
