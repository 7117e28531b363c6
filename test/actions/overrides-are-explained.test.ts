// A refusal that can be overridden explains how, in both languages.

import {describe, expect, it} from 'vitest';
import {catalogue} from '../../src/engine/findings/catalogue.ts';

describe('refusals of actions', () => {
  it('explain --override if they can be overridden', () => {
    for (const code of [
      'GaleraUnseen',
      'GaleraBelowMajority',
      'GaleraRecoveryFailed',
      'GaleraLeaderDamaged',

      'VipMovedJustNow',
      'GaleraRestartTooFew',
      'GaleraSplitUnseen',
      'OperationUnresolved',
      'OperationJustNow',
    ]) {
      expect(catalogue[code]?.en).toContain(`--override ${code}`);
      expect(catalogue[code]?.ko).toContain(`--override ${code}`);
    }
  });
});
