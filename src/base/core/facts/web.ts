// What the probes read about the web services, nginx and the TLS certificate on one controller.

import type {Text} from '../message.ts';
import type {UnitFacts} from './host.ts';

/** One web service on one controller: the state of its unit and the response of its health endpoint. */
export type WebServiceFacts = {
  readonly unit: UnitFacts;
  /** The HTTP status of `/healthz`. It is null if there was no response, and `error` then gives the reason. */
  readonly http: number | null;
  readonly latencyMs: number | null;
  readonly error: Text | null;
  /** The status that the service reports, or null if it reported none. */
  readonly status: 'ok' | 'degraded' | 'failed' | null;
  readonly version: string | null;
  /** The names of its failing checks. */
  readonly failing: readonly string[];
};

/** The certificate that browsers are shown. Times are in milliseconds since 1970. */
export type CertificateFacts = {
  readonly subject: string;
  readonly issuer: string;
  readonly notBefore: number;
  readonly notAfter: number;
  readonly names: string;
  /** A prefix of its SHA-256, long enough to distinguish certificates. */
  readonly fingerprint: string;
};

export type WebFacts = {
  /** Keyed by service name, in port order. */
  readonly services: Readonly<Record<string, WebServiceFacts>>;
  readonly proxy: {
    readonly unit: UnitFacts;
    readonly http: number | null;
    readonly latencyMs: number | null;
    readonly error: Text | null;
  };
  /** null if the certificate is missing or unreadable. */
  readonly certificate: CertificateFacts | null;
  /** The SHA-256 of the certificate of the cluster's CA, if it could be read. */
  readonly caFingerprint?: string;
};
