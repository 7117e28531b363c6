// Time-based one-time passwords (RFC 6238) with the parameters that all authenticator apps support.

import * as otp from 'otpauth';
import {Secret} from '../../../base/core/secret.ts';

const parameters = {algorithm: 'SHA1', digits: 6, period: 30} as const;

/** 160 bits in base32, as RFC 4226 recommends. */
export function newTotpKey(): Secret {
  return new Secret(new otp.Secret({size: 20}).base32);
}

/** The content of the QR code. */
export function totpUri(key: Secret, cluster: string, name: string): string {
  return new otp.TOTP({...parameters, secret: key.reveal(), issuer: cluster, label: name}).toString();
}

/** Apps display a code as two groups of three digits. */
function digitsOf(code: Secret): string {
  return code.reveal().replace(/\s/g, '');
}

export function isTotpCode(code: Secret): boolean {
  return /^\d{6}$/.test(digitsOf(code));
}

/** The time step of the code, or undefined if it is not that of the current step or of an adjacent one. */
export function totpStep(key: Secret, code: Secret, timestamp: number): number | undefined {
  const totp = new otp.TOTP({...parameters, secret: key.reveal()});
  const offset = totp.validate({token: digitsOf(code), timestamp, window: 1});
  return offset === null ? undefined : totp.counter({timestamp}) + offset;
}
