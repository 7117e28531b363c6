// Edits of the configuration change only the lines that they concern.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {type Document, parse, parseDocument, stringify} from 'yaml';
import {addHostToText, removeHostsFromText} from '../../src/engine/config/edit.ts';
import {editText} from '../../src/engine/config/edit-text.ts';
import {reviewConfig} from '../../src/engine/config/load.ts';

const file = `# Our cluster.
cluster:   {name: 'demo'}      # aligned comment
network:
    vip:   10.0.0.100


nodes:
    controllers:
    - {hostname: a,  ip_address: 10.0.0.1}
    compute_nodes:
    # The old rack.
    - hostname: "n[1-3]"     # from 2019
      ip_address: 10.0.1.1
      cpus: 0x10
      memory: 1000

    # The new rack.
    - hostname: m1
      ip_address: 10.0.2.1
      cpus: 4
      memory: 1000
database: {password: "Correct-horse-1"}
redis:    {password: "Correct-horse-2"}
web:      {session_secret: "Correct-horse-3-Correct-horse-3-Correct"}
groups: []   # none yet
users:
    - {name: kim, uid: 2001, groups: [a, b]}
# The end.
`;

it.each<[string, (document: Document) => unknown, string, string]>([
  ['a value', (d) => d.setIn(['network', 'vip'], '10.0.0.9'), '10.0.0.100', '10.0.0.9'],
  ['a quoted value in braces', (d) => d.setIn(['cluster', 'name'], 'b'), "'demo'", "'b'"],
  ['a new key in braces', (d) => d.setIn(['cluster', 'timezone'], 'UTC'), "'demo'", "'demo', timezone: UTC"],
  ['a new key', (d) => d.setIn(['network', 'firewall'], 'off'), '.100\n', '.100\n    firewall: off\n'],
  ['a new section', (d) => d.setIn(['backup', 'keep'], 3), 'b]}\n', 'b]}\nbackup:\n    keep: 3\n'],
  ['a new entry', (d) => d.addIn(['users'], d.createNode({name: 'lee'})), 'b]}\n', 'b]}\n    - {name: lee}\n'],
  ['a removed word', (d) => d.deleteIn(['users', 0, 'groups', 0]), '[a, b]', '[b]'],
  ['a removed first key', (d) => d.deleteIn(['nodes', 'compute_nodes', 1, 'hostname']), 'hostname: m1\n      ', ''],
  [
    'an emptied list',
    (d) => d.deleteIn(['users', 0]),
    'users:\n    - {name: kim, uid: 2001, groups: [a, b]}',
    'users: []',
  ],
])('%s leaves every other byte as it is', (_name, edit, before, after) => {
  expect(editText(file, edit)).toBe(file.replace(before, after));
  const windows = (text: string) => text.replaceAll('\n', '\r\n');
  expect(editText(windows(file), edit)).toBe(windows(file.replace(before, after)));
});

it('keeps the comment of an empty list that gets its first entry', () => {
  const edited = editText(file, (d) => d.addIn(['groups'], d.createNode({name: 'ai', gid: 3000})));
  expect(parse(edited).groups).toEqual([{name: 'ai', gid: 3000}]);
  expect(edited).toContain('# none yet');
  expect(edited.startsWith(file.slice(0, file.indexOf('groups: []')))).toBe(true);
});

it('adds and removes hosts without touching other lines', () => {
  const {config, messages} = reviewConfig('', file.replace(/^groups.*/m, ''), {});
  if (config === undefined) throw new Error(JSON.stringify(messages));
  const added = addHostToText(file, config, {hostname: 'm2', ip_address: '10.0.2.2'}, 'm1');
  expect(added.replace(/ {4}- +hostname: m2\n( {6,}\w.*\n){3}/, '')).toBe(file);
  expect(removeHostsFromText(file, config, ['n3'])).toBe(file.replace('n[1-3]', 'n[1-2]'));
});

it('gives what the edited document means, for any tree, layout and edit', () => {
  const key = fc.constantFrom('a', 'b', 'c');
  const {tree} = fc.letrec((tie) => ({
    tree: fc.oneof(
      {maxDepth: 3},
      fc.constantFrom(1, 'x', 'a: b', 'x, y', '#', 'two\nlines', '', null, true),
      fc.array(tie('tree'), {maxLength: 3}),
      fc.dictionary(key, tie('tree'), {noNullPrototype: true}),
    ),
  }));
  const layout = fc.record({
    indent: fc.constantFrom(2, 4),
    indentSeq: fc.boolean(),
    collectionStyle: fc.constantFrom('any' as const, 'flow' as const),
  });
  fc.assert(
    fc.property(tree, tree, key, layout, (old, value, name, style) => {
      const text = `first:   1   # stays\n${stringify({map: {a: old, b: 1}, list: [old, 2]}, style).replace(/^\{/, 'rest: {')}`;
      const root = text.includes('rest:') ? ['rest'] : [];
      const edit = (d: Document) => {
        d.setIn([...root, 'map', name], d.createNode(value));
        d.addIn([...root, 'list'], d.createNode(value));
        d.deleteIn([...root, 'list', 0]);
      };
      fc.pre(parseDocument(text).errors.length === 0);
      const expected = parseDocument(text);
      edit(expected);
      expect(parse(editText(text, edit))).toEqual(expected.toJS());
    }),
    {seed: 96, numRuns: 100},
  );
});
