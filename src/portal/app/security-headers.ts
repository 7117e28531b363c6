// The security headers of API responses and pages.

import type {FastifyHelmetOptions} from '@fastify/helmet';
import type {WebService} from '../../base/core/web/services.ts';

/** The content security policy of an API, whose responses may load nothing in a browser. */
const denyAllPolicy = {
  'default-src': ["'none'"],
  'base-uri': ["'none'"],
  'form-action': ["'none'"],
  'frame-ancestors': ["'none'"],
};

const pagePolicy = {
  ...denyAllPolicy,
  'script-src': ["'self'"],
  // The component library writes its CSS variables into style elements at run time.
  'style-src': ["'self'", "'unsafe-inline'"],
  'img-src': ["'self'", 'data:', 'blob:'],
  'font-src': ["'self'", 'data:'],
  'connect-src': ["'self'"],
  'manifest-src': ["'self'"],
  'worker-src': ["'self'", 'blob:'],
  'form-action': ["'self'"],
};

export function securityHeaders(kind: WebService['kind']): FastifyHelmetOptions {
  return {
    global: true,
    contentSecurityPolicy: {useDefaults: false, directives: kind === 'pages' ? pagePolicy : denyAllPolicy},
    // TLS terminates at nginx, which sets this header for the whole site.
    strictTransportSecurity: false,
    referrerPolicy: {policy: 'same-origin'},
    crossOriginResourcePolicy: {policy: 'same-origin'},
  };
}
