// The types that every web service is built from: the app with its typed routes, and its context.

import type {IncomingMessage, ServerResponse} from 'node:http';
import type {
  FastifyBaseLogger,
  FastifyInstance,
  FastifySchema,
  FastifySchemaCompiler,
  FastifyTypeProvider,
  RawServerDefault,
} from 'fastify';
import * as z from 'zod';
import type {Secret} from '../../core/secret.ts';
import type {CredentialName, WebService} from '../../core/web/services.ts';
import type {WebRedis} from '../redis.ts';
import type {Gate} from '../session/gate.ts';
import type {SessionStatusReader, VerifyToken} from '../session/verify-token.ts';
import type {WebSettings} from '../settings.ts';
import type {WebLog} from './web-log.ts';
import {inputFault} from './web-refusal.ts';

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

/** Rejects invalid input with `input-invalid`, naming the first invalid field. */
export const compileZod: FastifySchemaCompiler<unknown> = ({schema}) => {
  if (!(schema instanceof z.ZodType)) throw new Error('route schemas must be zod schemas');
  return (data) => {
    const parsed = schema.safeParse(data, {reportInput: true});
    if (parsed.success) return {value: parsed.data};
    return {error: inputFault(parsed.error)};
  };
};

const parts = ['body', 'querystring', 'params', 'headers'] as const;

/** The route's schema as JSON Schema, for the OpenAPI document. */
export function documentedSchema(schema: FastifySchema | undefined): FastifySchema {
  if (schema === undefined) return {};
  const documented: FastifySchema = {...schema};
  for (const part of parts) {
    const one = schema[part];
    if (one instanceof z.ZodType) documented[part] = jsonSchemaOf(one);
  }
  const {response} = schema;
  if (typeof response !== 'object' || response === null) return documented;
  documented.response = Object.fromEntries(
    Object.entries(response).map(([status, one]) => [status, one instanceof z.ZodType ? jsonSchemaOf(one) : one]),
  );
  return documented;
}

function jsonSchemaOf(schema: z.ZodType): object {
  const {$schema: _, ...rest} = z.toJSONSchema(schema, {unrepresentable: 'any', io: 'input', target: 'draft-7'});
  return rest;
}

export type HealthCheck = {
  /** If an essential check fails, `/healthz` returns 503. */
  readonly essential: boolean;
  /** Rejects if the dependency does not work. Times out after two seconds. */
  readonly check: () => Promise<void>;
};

export type HealthResponse = {
  readonly service: string;
  readonly status: 'ok' | 'degraded' | 'failed';
  readonly version: string;
  readonly node: string;
  readonly checks: Readonly<Record<string, 'ok' | 'failed'>>;
};

export type Health = {
  readonly add: (name: string, check: HealthCheck) => void;
  readonly ask: () => Promise<HealthResponse>;
};

const cacheMs = 1000;
const checkMs = 2000;

export function makeHealth(
  about: {readonly service: string; readonly version: string; readonly node: string},
  now: () => number,
): Health {
  const checks = new Map<string, HealthCheck>();
  let last: {readonly at: number; readonly answer: Promise<HealthResponse>} | undefined;
  const askNow = async (): Promise<HealthResponse> => {
    const results = await Promise.all([...checks].map(async ([name, one]) => ({name, one, ok: await passes(one)})));
    const failed = results.filter(({ok}) => !ok);
    const status = failed.some(({one}) => one.essential) ? 'failed' : failed.length > 0 ? 'degraded' : 'ok';
    return {...about, status, checks: Object.fromEntries(results.map(({name, ok}) => [name, ok ? 'ok' : 'failed']))};
  };
  return {
    add: (name, check) => void checks.set(name, check),
    ask: () => {
      if (last === undefined || now() - last.at >= cacheMs) last = {at: now(), answer: askNow()};
      return last.answer;
    },
  };
}

async function passes(one: HealthCheck): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const tooLong = new Promise<boolean>((resolve) => {
    timer = setTimeout(() => resolve(false), checkMs);
  });
  try {
    return await Promise.race([one.check().then(() => true), tooLong]);
  } catch {
    // A check reports failure by rejecting. Logging the reason is up to the check.
    return false;
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Serves the health below the service's path, for requests through nginx, and at the root, for direct requests to the
 * port.
 */
export function serveHealth(app: WebApp, health: Health, paths: readonly string[]): void {
  for (const path of new Set(paths)) {
    app.get(path, {schema: {hide: true}, config: {rateLimit: false}}, async (_request, reply) => {
      const answer = await health.ask();
      return reply.status(answer.status === 'failed' ? 503 : 200).send(answer);
    });
  }
}
