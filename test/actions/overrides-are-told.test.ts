// A refusal that may be overridden says how, in both languages.

import {describe, expect, it} from 'vitest';
import {catalogue} from '../../src/text/findings.ts';

describe('refusals of actions', () => {
  it('that may be overridden say how', () => {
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
