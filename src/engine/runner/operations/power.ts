// The `power` operation switches a host on or off through its BMC.

import type {PowerOperation} from '../../../base/core/operation.ts';
import type {OperationKind} from './contract.ts';

export const powerKind: OperationKind<PowerOperation> = {
  async inspect({state}, {inspector}, signal) {
    if (state === 'unchanged') return {needed: false};
    const current = await inspector.powerState(signal);
    return current === state ? {needed: false} : {needed: true, diff: `power: ${current} → ${state}\n`};
  },

  async apply({state}, {writer, permit}, signal) {
    if (state !== 'unchanged') await writer.setPower(state, permit, signal);
    return {};
  },
};
