// The output of `config import` has the same configuration as its input, and gives the same plan for new hosts.

import {describe, expect, it} from 'vitest';
import {planPhases} from '../../../src/actions/setup.ts';
import {planHash} from '../../../src/base/core/plan-hash.ts';
import {importText} from '../../../src/engine/config/legacy/import-text.ts';
import {reviewConfig} from '../../../src/engine/config/load.ts';
import {secretValues} from '../../../src/engine/config/public-config.ts';
import {bareSnapshot, planOf} from '../../actions/support/cluster.ts';
import {oldSample} from './old-sample.ts';

function imported(text: string): string {
  const {translation} = reviewConfig('old.yaml', text, {});
  if (translation === undefined) throw new Error('not taken for an old file');
  return importText(translation, 'old.yaml');
}

function configOf(text: string) {
  const {config, messages} = reviewConfig('c.yaml', text, {});
  if (config === undefined) throw new Error(JSON.stringify(messages));
  return config;
}

describe('an imported file', () => {
  const text = imported(oldSample);

  it('is in the current format and has no warnings', () => {
    const {messages, translation} = reviewConfig('new.yaml', text, {});
    expect(translation).toBeUndefined();
    expect(messages).toEqual([]);
  });

  it('holds the same configuration, with the same secrets', () => {
    const [old, now] = [configOf(oldSample), configOf(text)];
    expect(now).toEqual(old);
    const revealed = (config: typeof old) => [...secretValues(config)].map(([name, value]) => [name, value.reveal()]);
    expect(revealed(now)).toEqual(revealed(old));
    expect(revealed(now)).toContainEqual(['redis.password', 'redis$word']);
  });

  it('gives the same plan for new hosts', () => {
    const hash = (config: ReturnType<typeof configOf>): string => {
      const snapshot = bareSnapshot(config);
      return planHash(planOf(planPhases({snapshot, config, input: {from: 0, to: 7}, overrides: []})));
    };
    expect(hash(configOf(text))).toBe(hash(configOf(oldSample)));
  });

  it('lists its decisions, and omits the SSH password', () => {
    expect(text).toMatch(/Review these decisions of the translation[\s\S]*max_nodes[\s\S]*\ncluster:/);
    expect(text).not.toContain('first-login');
    expect(text).not.toContain('vrrp-old');
  });
});
