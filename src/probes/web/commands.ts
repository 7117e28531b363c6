// The read commands for a controller's web services: their units, their health endpoints, nginx and the certificate.

import type {Argv} from '../../base/core/argv.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import type {WebServiceName} from '../../base/core/web/services.ts';
import {webServices} from '../../base/core/web/services.ts';
import {defineCommand} from '../read-kit.ts';
import {unitShowCommand} from '../units.ts';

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
  // The port guard admits root, but not a read-only account.
  {acceptedExitCodes: curlResultCodes, privileged: true},
);

export const webFrontCommand: ReadCommand = defineCommand('web-front', webFrontArgv, {
  acceptedExitCodes: curlResultCodes,
});

/** Reads the public certificate, never its key. Exit code 1 means that there is none. */
export const webCertificateCommand: ReadCommand = defineCommand(
  'web-certificate',
  ['cat', '/etc/hpcha/web/tls/server.crt'],
  {
    acceptedExitCodes: [0, 1],
  },
);

/** Reads the certificate of the cluster's CA that users download. */
export const webAuthorityCommand: ReadCommand = defineCommand('web-authority', ['cat', '/etc/hpcha/web/tls/ca.crt'], {
  acceptedExitCodes: [0, 1],
});

export const webCommands: readonly ReadCommand[] = [
  webUnitsCommand,
  webHealthCommand,
  webFrontCommand,
  webCertificateCommand,
  webAuthorityCommand,
];
