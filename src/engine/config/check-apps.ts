// Checks the keys that give each app session its own origin.

import {sessionPortCount} from '../../base/core/web/app-ports.ts';
import {t} from '../../base/text/phrases.ts';
import type {Report} from './message.ts';
import type {ClusterConfig} from './schema.ts';

export function checkAppOrigins({web}: ClusterConfig, report: Report): void {
  if (web.apps === undefined) return;
  const {first, last} = web.apps.session_ports;
  const count = last - first + 1;
  if (count < sessionPortCount.min || count > sessionPortCount.max) {
    const what = t('web.apps.session_ports must contain {min} to {max} ports', sessionPortCount);
    report('error', ['web', 'apps', 'session_ports'], what, t('change first or last'));
  }
  if (web.apps.domain === undefined) return;
  const at = ['web', 'apps', 'domain'];
  if (web.domain === undefined)
    report('error', at, t('web.apps.domain requires web.domain'), t('set web.domain to the DNS name of the portal'));
  if (web.tls.mode === 'acme') {
    const what = t('web.apps.domain requires a wildcard certificate, which TLS mode acme cannot request');
    report('error', at, what, t('use TLS mode files or self-signed, or remove web.apps.domain'));
  }
}
