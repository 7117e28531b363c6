// Reads the web services of one controller: their units, their health endpoints, nginx and the certificate.

import {HpchaError} from '../../base/core/error.ts';
import type {UnitFacts} from '../../base/core/facts/host.ts';
import type {WebFacts, WebServiceFacts} from '../../base/core/facts/web.ts';
import type {WebService} from '../../base/core/web/services.ts';
import {webServices} from '../../base/core/web/services.ts';
import {t} from '../../base/text/phrases.ts';
import type {ReadResult} from '../../engine/transport/host.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {parseUnitShow} from '../units.ts';
import {
  proxyUnit,
  webAuthorityCommand,
  webCertificateCommand,
  webFrontCommand,
  webHealthCommand,
  webUnit,
  webUnits,
  webUnitsCommand,
} from './commands.ts';
import {parseCertificate, parseFingerprint, parseHealthReports, parseResponses} from './parse.ts';

export const webProbe: PerHostProbeDefinition<'web'> = {
  per: 'host',
  id: 'web',
  service: 'web',
  intervalMs: 5000,
  watchedMs: 10_000,
  timeoutMs: 6000,
  async read(reader, _context, signal) {
    const commands = [webUnitsCommand, webHealthCommand, webFrontCommand, webCertificateCommand, webAuthorityCommand];
    const [units, health, front, certificate, authority] = await reader.readAll(commands, signal);
    const where = reader.host;
    const states = parseUnitShow(requireStdout(units, where), webUnits, where);
    const unitOf = (name: string): UnitFacts => states.get(name) ?? missingUnit(name, where);
    const services = webServices.map(({name}) => unitOf(webUnit(name)));
    if (services.every(({active}) => active === 'not-found')) return 'not-deployed';
    const answer = requireStdout(health, where);
    const caFingerprint = parseFingerprint(requireStdout(authority, where));
    return {
      services: Object.fromEntries(
        webServices.map((service) => [service.name, serviceFacts(service, unitOf(webUnit(service.name)), answer)]),
      ),
      proxy: {unit: unitOf(proxyUnit), ...frontFacts(requireStdout(front, where))},
      certificate: parseCertificate(requireStdout(certificate, where)),
      ...(caFingerprint === null ? {} : {caFingerprint}),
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
