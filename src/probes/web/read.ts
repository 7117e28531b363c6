// Asks one controller about its web services: what systemd, the services themselves, nginx and the certificate say.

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

// What may be asked of a controller about its web services: their units, their own word at their ports, nginx, the certificate.

export const proxyUnit = 'nginx.service';

export function webUnit(name: WebServiceName): string {
  return `hpcha-web@${name}.service`;
}

export const webUnits: readonly [string, ...string[]] = [proxyUnit, ...webServices.map(({name}) => webUnit(name))];

export const webUnitsCommand: ReadCommand = unitShowCommand('web-units', webUnits);

/** Ends each answer: address, HTTP status (000: none), seconds, curl's own exit code. */
const written = '\\nhpcha %{url_effective} %{http_code} %{time_total} %{exitcode}\\n';
/** What curl ends with where a service refuses, hangs or is cut off: an answer about that service, not a failure of the look. */
const curlAnswers = [0, 6, 7, 16, 18, 22, 28, 35, 52, 55, 56, 60, 92];

/** One command for all services, side by side: one that hangs takes its own three seconds and no other's. */
export function webHealthArgv(ports: readonly number[]): Argv {
  const addresses = ports.map((port) => `http://127.0.0.1:${port}/healthz`);
  return ['curl', '--silent', '--parallel', '--max-time', '3', '--write-out', written, ...addresses];
}

/** Through nginx, which takes eight at once from one address; whose certificate it shows is another question. */
export function webSiteArgv(addresses: readonly string[]): Argv {
  return ['curl', '--silent', '--insecure', '--parallel', '--max-time', '3', '--write-out', written, ...addresses];
}

/** nginx itself, through TLS; the authority's certificate needs none of the services. */
export const webFrontArgv: Argv = [
  ...(['curl', '--silent', '--insecure', '--max-time', '3', '--output', '/dev/null', '--write-out', written] as const),
  'https://127.0.0.1/hpcha-ca.crt',
];

export const webHealthCommand: ReadCommand = defineCommand(
  'web-health',
  webHealthArgv(webServices.map(({port}) => port)),
  {
    answers: curlAnswers,
  },
);

export const webFrontCommand: ReadCommand = defineCommand('web-front', webFrontArgv, {answers: curlAnswers});

/** The certificate is public; its key is not asked for. Exit 1: there is none. */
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

// Reads what curl brought of the web services, and what a certificate says of itself.

export type Answer = {
  /** HTTP status; null: there was no answer. */
  readonly http: number | null;
  readonly latencyMs: number;
  /** curl's exit code where it is not 0, in words. */
  readonly error: Text | null;
};

/** Answers by address, as `written` of the catalogue ends each of them. curl before 7.75 knows no `exitcode` and leaves its place empty. */
export function parseAnswers(text: string): ReadonlyMap<string, Answer> {
  const found = new Map<string, Answer>();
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

export type HealthWord = z.output<typeof healthSchema>;

/** What the services said of themselves, by name. Bodies may stand one behind the other: curl asks side by side. */
export function parseHealthAnswer(text: string): ReadonlyMap<string, HealthWord> {
  const found = new Map<string, HealthWord>();
  for (const candidate of objectsIn(text)) {
    const word = healthSchema.safeParse(readJson(candidate));
    if (word.success) found.set(word.data.service, word.data);
  }
  return found;
}

/** Texts from a `{` to its own `}`; braces within strings do not count. */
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
    // Not a word of a service: it then has none, which is judged.
    return null;
  }
}

/** The first certificate of a PEM text; a text that is none gives null. */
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
    // A damaged file shows itself as no certificate, which is a finding.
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
    const states = parseUnitShow(textOf(units, where), webUnits, where);
    const unitOf = (name: string): UnitFacts => states.get(name) ?? missingUnit(name, where);
    const services = webServices.map(({name}) => unitOf(webUnit(name)));
    if (services.every(({active}) => active === 'not-found')) return 'not-deployed';
    const answer = textOf(health, where);
    return {
      services: Object.fromEntries(
        webServices.map((service) => [service.name, serviceFacts(service, unitOf(webUnit(service.name)), answer)]),
      ),
      proxy: {unit: unitOf(proxyUnit), ...frontFacts(textOf(front, where))},
      certificate: parseCertificate(textOf(certificate, where)),
    } satisfies WebFacts;
  },
};

function serviceFacts({name, port}: WebService, unit: UnitFacts, output: string): WebServiceFacts {
  const answer = parseAnswers(output).get(`http://127.0.0.1:${port}/healthz`);
  const own = parseHealthAnswer(output).get(name);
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
  const [answer] = parseAnswers(output).values();
  return {
    http: answer?.http ?? null,
    latencyMs: answer?.http == null ? null : answer.latencyMs,
    error: answer === undefined ? 'curl reported no result for this URL' : answer.error,
  };
}

function textOf(result: ReadResult | undefined, where: string): string {
  if (result === undefined) throw new HpchaError({code: 'bug', where, what: 'readAll returned too few results'});
  if (result.kind === 'error') throw result.error;
  return result.output.stdout;
}

function missingUnit(name: string, where: string): never {
  throw new HpchaError({code: 'parse', where, what: t('systemctl reported no state for {unit}', {unit: name})});
}
