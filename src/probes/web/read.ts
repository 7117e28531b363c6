// Reads the web services of one controller: their units, their health endpoints, nginx and the certificate.

import {X509Certificate} from 'node:crypto';
import * as z from 'zod';
import type {Argv, ReadCommand} from '../../core/argv.ts';
import {HpchaError} from '../../core/error.ts';
import type {UnitFacts} from '../../core/facts/host.ts';
import type {CertificateFacts, WebFacts, WebServiceFacts} from '../../core/facts/services.ts';
import type {Text} from '../../core/message.ts';
import {type WebService, type WebServiceName, webServices} from '../../core/web/services.ts';
import {t} from '../../text/phrases.ts';
import type {ReadResult} from '../../transport/host.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {defineCommand} from '../read-kit.ts';
import {parseUnitShow, unitShowCommand} from '../units.ts';

export const proxyUnit = 'nginx.service';

export function webUnit(name: WebServiceName): string {
  return `hpcha-web@${name}.service`;
}

export const webUnits: readonly [string, ...string[]] = [proxyUnit, ...webServices.map(({name}) => webUnit(name))];

export const webUnitsCommand: ReadCommand = unitShowCommand('web-units', webUnits);

/** curl prints this after each response: URL, HTTP status (000 for none), seconds and its own exit code. */
const writeOutFormat = '\\nhpcha %{url_effective} %{http_code} %{time_total} %{exitcode}\\n';
/** curl's exit codes for a service that refuses, hangs or disconnects. They are results, not failures of the probe. */
const curlResultCodes = [0, 6, 7, 16, 18, 22, 28, 35, 52, 55, 56, 60, 92];

/** Queries all services concurrently in one command, so a hung service does not delay the others. */
export function webHealthArgv(ports: readonly number[]): Argv {
  const addresses = ports.map((port) => `http://127.0.0.1:${port}/healthz`);
  return ['curl', '--silent', '--parallel', '--max-time', '3', '--write-out', writeOutFormat, ...addresses];
}

/** Queries through nginx, which allows eight concurrent requests per address. The certificate is checked separately. */
export function webSiteArgv(addresses: readonly string[]): Argv {
  return [
    'curl',
    '--silent',
    '--insecure',
    '--parallel',
    '--max-time',
    '3',
    '--write-out',
    writeOutFormat,
    ...addresses,
  ];
}

/** Tests nginx itself over TLS. It serves the CA certificate without any of the services. */
export const webFrontArgv: Argv = [
  ...([
    'curl',
    '--silent',
    '--insecure',
    '--max-time',
    '3',
    '--output',
    '/dev/null',
    '--write-out',
    writeOutFormat,
  ] as const),
  'https://127.0.0.1/hpcha-ca.crt',
];

export const webHealthCommand: ReadCommand = defineCommand(
  'web-health',
  webHealthArgv(webServices.map(({port}) => port)),
  {
    answers: curlResultCodes,
  },
);

export const webFrontCommand: ReadCommand = defineCommand('web-front', webFrontArgv, {answers: curlResultCodes});

/** Reads the public certificate, never its key. Exit code 1 means that there is none. */
export const webCertificateCommand: ReadCommand = defineCommand(
  'web-certificate',
  ['cat', '/etc/hpcha/web/tls/server.crt'],
  {
    answers: [0, 1],
  },
);

export const webCommands: readonly ReadCommand[] = [
  webUnitsCommand,
  webHealthCommand,
  webFrontCommand,
  webCertificateCommand,
];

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
  const [block] = /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/.exec(pem) ?? [];
  if (block === undefined) return null;
  try {
    const certificate = new X509Certificate(block);
    return {
      subject: commonName(certificate.subject),
      issuer: commonName(certificate.issuer),
      notBefore: Date.parse(certificate.validFrom),
      notAfter: Date.parse(certificate.validTo),
      names: certificate.subjectAltName ?? '',
      fingerprint: certificate.fingerprint256.replaceAll(':', '').slice(0, 16).toLowerCase(),
    };
  } catch {
    // A damaged file counts as a missing certificate, which raises a finding.
    return null;
  }
}

/** A certificate may have its names in subjectAltName only. */
function commonName(name = ''): string {
  return /^CN=(.*)$/m.exec(name)?.[1] ?? name.replaceAll('\n', ', ');
}

export const webProbe: PerHostProbeDefinition<'web'> = {
  per: 'host',
  id: 'web',
  service: 'web',
  intervalMs: 5000,
  watchedMs: 10_000,
  timeoutMs: 6000,
  async read(reader, _context, signal) {
    const commands = [webUnitsCommand, webHealthCommand, webFrontCommand, webCertificateCommand];
    const [units, health, front, certificate] = await reader.readAll(commands, signal);
    const where = reader.host;
    const states = parseUnitShow(requireStdout(units, where), webUnits, where);
    const unitOf = (name: string): UnitFacts => states.get(name) ?? missingUnit(name, where);
    const services = webServices.map(({name}) => unitOf(webUnit(name)));
    if (services.every(({active}) => active === 'not-found')) return 'not-deployed';
    const answer = requireStdout(health, where);
    return {
      services: Object.fromEntries(
        webServices.map((service) => [service.name, serviceFacts(service, unitOf(webUnit(service.name)), answer)]),
      ),
      proxy: {unit: unitOf(proxyUnit), ...frontFacts(requireStdout(front, where))},
      certificate: parseCertificate(requireStdout(certificate, where)),
    } satisfies WebFacts;
  },
};

function serviceFacts({name, port}: WebService, unit: UnitFacts, output: string): WebServiceFacts {
  const answer = parseResponses(output).get(`http://127.0.0.1:${port}/healthz`);
  const own = parseHealthReports(output).get(name);
  const failing = Object.entries(own?.checks ?? {}).flatMap(([check, word]) => (word === 'ok' ? [] : [check]));
  return {
    unit,
    http: answer?.http ?? null,
    latencyMs: answer?.http == null ? null : answer.latencyMs,
    error: answer === undefined ? 'curl reported no result for this URL' : answer.error,
    status: own?.status ?? null,
    version: own?.version ?? null,
    failing,
  };
}

function frontFacts(output: string): Omit<WebFacts['proxy'], 'unit'> {
  const [answer] = parseResponses(output).values();
  return {
    http: answer?.http ?? null,
    latencyMs: answer?.http == null ? null : answer.latencyMs,
    error: answer === undefined ? 'curl reported no result for this URL' : answer.error,
  };
}

function requireStdout(result: ReadResult | undefined, where: string): string {
  if (result === undefined) throw new HpchaError({code: 'bug', where, what: 'readAll returned too few results'});
  if (result.kind === 'error') throw result.error;
  return result.output.stdout;
}

function missingUnit(name: string, where: string): never {
  throw new HpchaError({code: 'parse', where, what: t('systemctl reported no state for {unit}', {unit: name})});
}
