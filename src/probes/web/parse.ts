// Parses curl's output, the services' health reports and the TLS certificate.

import {X509Certificate} from 'node:crypto';
import * as z from 'zod';
import type {CertificateFacts} from '../../base/core/facts/web.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';

export type HttpResponse = {
  /** The HTTP status, or null if there was no response. */
  readonly http: number | null;
  readonly latencyMs: number;
  /** A description of curl's exit code, if it is not 0. */
  readonly error: Text | null;
};

/** Parses curl's `--write-out` lines into responses by URL. curl before 7.75 leaves the exit code empty. */
export function parseResponses(text: string): ReadonlyMap<string, HttpResponse> {
  const found = new Map<string, HttpResponse>();
  for (const [, address = '', status = '', seconds = '', code = ''] of text.matchAll(
    /^hpcha (\S+) (\d{3}) ([\d.]+) (\d*)$/gm,
  )) {
    const http = Number(status) === 0 ? null : Number(status);
    const error = code === '' ? (http === null ? t('no response') : null) : curlError(Number(code));
    found.set(address, {http, latencyMs: Math.round(Number(seconds) * 1000), error});
  }
  return found;
}

function curlError(code: number): Text | null {
  const known: Readonly<Record<number, Text>> = {
    0: '',
    7: t('connection refused'),
    28: t('no response within {seconds} s', {seconds: '3'}),
    52: t('connection closed without a response'),
    56: t('connection reset'),
  };
  const text = known[code] ?? t('curl exited with code {code}', {code});
  return text === '' ? null : text;
}

const healthSchema = z.object({
  service: z.string(),
  status: z.enum(['ok', 'degraded', 'failed']),
  version: z.string(),
  node: z.string(),
  checks: z.record(z.string(), z.string()).default({}),
});

export type HealthReport = z.output<typeof healthSchema>;

/** Parses the health reports by service name. Their bodies may be concatenated, because curl runs in parallel. */
export function parseHealthReports(text: string): ReadonlyMap<string, HealthReport> {
  const found = new Map<string, HealthReport>();
  for (const candidate of objectsIn(text)) {
    const report = healthSchema.safeParse(readJson(candidate));
    if (report.success) found.set(report.data.service, report.data);
  }
  return found;
}

/** Extracts the top-level JSON objects. Braces inside strings do not count. */
function objectsIn(text: string): readonly string[] {
  const found: string[] = [];
  let depth = 0;
  let from = 0;
  let quoted = false;
  for (let at = 0; at < text.length; at += 1) {
    const char = text[at];
    if (quoted) {
      if (char === '\\') at += 1;
      else if (char === '"') quoted = false;
    } else if (char === '"' && depth > 0) quoted = true;
    else if (char === '{') {
      if (depth === 0) from = at;
      depth += 1;
    } else if (char === '}' && depth > 0) {
      depth -= 1;
      if (depth === 0) found.push(text.slice(from, at + 1));
    }
  }
  return found;
}

function readJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // This is not a health report. The service then has none, which the judge reports.
    return null;
  }
}

/** Parses the first certificate in a PEM text. Returns null if there is no valid one. */
export function parseCertificate(pem: string): CertificateFacts | null {
  const certificate = firstCertificate(pem);
  if (certificate === null) return null;
  return {
    subject: commonName(certificate.subject),
    issuer: commonName(certificate.issuer),
    notBefore: Date.parse(certificate.validFrom),
    notAfter: Date.parse(certificate.validTo),
    names: certificate.subjectAltName ?? '',
    fingerprint: certificate.fingerprint256.replaceAll(':', '').slice(0, 16).toLowerCase(),
  };
}

/** The whole SHA-256, as openssl and browsers display it. */
export function parseFingerprint(pem: string): string | null {
  return firstCertificate(pem)?.fingerprint256 ?? null;
}

function firstCertificate(pem: string): X509Certificate | null {
  const [block] = /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/.exec(pem) ?? [];
  if (block === undefined) return null;
  try {
    return new X509Certificate(block);
  } catch {
    // A damaged file counts as a missing certificate, which raises a finding.
    return null;
  }
}

/** A certificate may have its names in subjectAltName only. */
function commonName(name = ''): string {
  return /^CN=(.*)$/m.exec(name)?.[1] ?? name.replaceAll('\n', ', ');
}
