// The interface of a BMC, and its errors. A BMC is contacted directly from the host that runs this program.

import {cleanText} from '../../../base/core/clean-text.ts';
import {type ErrorCode, HpchaError} from '../../../base/core/error.ts';
import type {MachineIdentity} from '../../../base/core/machine-identity.ts';
import type {Text} from '../../../base/core/message.ts';
import type {PowerState} from '../../../base/core/power.ts';
import {t} from '../../../base/text/phrases.ts';

/** There is no power cycle, because BMCs refuse it for a host that is off, or report it as done too early. */
export type Bmc = {
  state(signal: AbortSignal): Promise<PowerState>;
  /** The machine that this BMC controls. Empty if it does not say. */
  identity(signal: AbortSignal): Promise<MachineIdentity>;
  set(state: PowerState, signal: AbortSignal): Promise<void>;
};

/** The limit of one request. Without a cipher suite, ipmitool may spend 10 s on finding one. */
export const bmcTimeoutMs = 14_000;

export function bmcError(host: string, code: ErrorCode, why: Text, hint?: Text): HpchaError {
  return new HpchaError({code, where: host, what: t('BMC: {why}', {why}), ...(hint === undefined ? {} : {hint})});
}

export function bmcTimeout(host: string): HpchaError {
  return bmcError(host, 'timeout', t('no response within {seconds} s', {seconds: bmcTimeoutMs / 1000}));
}

/** The end of a device's output, on one line. */
export function quoteOutput(text: string): string {
  return cleanText(text).replaceAll(/\s+/g, ' ').trim().slice(-300);
}
