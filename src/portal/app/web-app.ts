// The types that every web service is built from: the app with its typed routes, and its context.

import type {IncomingMessage, ServerResponse} from 'node:http';
import type {FastifyBaseLogger, FastifyInstance, FastifyTypeProvider, RawServerDefault} from 'fastify';
import type * as z from 'zod';
import type {Secret} from '../../base/core/secret.ts';
import type {CredentialName, WebService} from '../../base/core/web/services.ts';
import type {WebRedis} from '../redis.ts';
import type {Gate} from '../session/gate.ts';
import type {SessionStatusReader, VerifyToken} from '../session/verify-token.ts';
import type {WebSettings} from '../settings.ts';
import type {Health} from './health.ts';
import type {WebLog} from './web-log.ts';

export type WebApp = FastifyInstance<RawServerDefault, IncomingMessage, ServerResponse, FastifyBaseLogger, ZodTypes>;

/** The external dependencies of a service, which tests replace. */
export type AppDeps = {
  /** Milliseconds since 1970. */
  readonly now: () => number;
  /** Writes one line of the log. */
  readonly write: (line: string) => void;
  /** Returns the service's shared connection. */
  readonly redis: () => WebRedis;
  /** Rejects with HpchaError `config` if systemd did not pass this credential to the unit. */
  readonly credential: (name: CredentialName) => Promise<Secret>;
  /** Checks whether a session was revoked. The default queries Redis. */
  readonly sessionStatus?: SessionStatusReader;
  /** Aborts when the service has to stop. */
  readonly signal: AbortSignal;
};

export type WebContext = Omit<AppDeps, 'write' | 'standing'> & {
  readonly service: WebService;
  readonly settings: WebSettings;
  readonly log: WebLog;
  readonly gate: Gate;
  readonly verify: VerifyToken;
  readonly sessionStatus: SessionStatusReader;
  readonly health: Health;
  /** The app without the service's path prefix, for the `/internal/…` routes that nginx does not forward. */
  readonly root: WebApp;
};

/** Adds a service's routes below its own path: in Auth, `app.get('/login')` is `/api/auth/login`. */
export type RegisterService = (app: WebApp, context: WebContext) => Promise<void>;

/** Derives the types of body, query, params and headers from the route's zod schema. */
export interface ZodTypes extends FastifyTypeProvider {
  readonly validator: this['schema'] extends z.ZodType ? z.output<this['schema']> : unknown;
  readonly serializer: unknown;
}

/**
 * Serves the health below the service's path, for requests through nginx, and at the root, for direct requests to the
 * port.
 */
export function serveHealth(app: WebApp, health: Health, paths: readonly string[]): void {
  for (const path of new Set(paths)) {
    app.get(path, {schema: {hide: true}, config: {rateLimit: false}}, async (_request, reply) => {
      const response = await health.ask();
      return reply.status(response.status === 'failed' ? 503 : 200).send(response);
    });
  }
}
