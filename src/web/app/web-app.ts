// What a service is made of: the app with its typed routes, the context that it is handed, and its health.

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
import type {AskSessionStatus, VerifyToken} from '../session/verify-token.ts';
import type {WebSettings} from '../settings.ts';
import type {WebLog} from './web-log.ts';
import {inputFault} from './web-refusal.ts';

export type WebApp = FastifyInstance<RawServerDefault, IncomingMessage, ServerResponse, FastifyBaseLogger, ZodTypes>;

/** The world around a service, handed in so that tests can replace it. */
export type AppDeps = {
  /** Milliseconds since 1970. */
  readonly now: () => number;
  /** One line of the log. */
  readonly write: (line: string) => void;
  /** Opened with the first call, then the same one. */
  readonly redis: () => WebRedis;
  /** Rejects with HpchaError `config` where the unit was not given it. */
  readonly credential: (name: CredentialName) => Promise<Secret>;
  /** Whether a session was ended; asked of Redis where it is left out. */
  readonly sessionStatus?: AskSessionStatus;
  /** Aborts when the service has to stop. */
  readonly signal: AbortSignal;
};

export type WebContext = Omit<AppDeps, 'write' | 'standing'> & {
  readonly service: WebService;
  readonly settings: WebSettings;
  readonly log: WebLog;
  readonly gate: Gate;
  readonly verify: VerifyToken;
  readonly sessionStatus: AskSessionStatus;
  readonly health: Health;
  /** The app without the service's path: for `/internal/…`, which nginx does not pass on. */
  readonly root: WebApp;
};

/** What a service's folder offers: adds its routes below its own path (`app.get('/login')` is `/api/auth/login`). */
export type RegisterService = (app: WebApp, context: WebContext) => Promise<void>;

// Routes write their schemas in zod: checked at the door, typed in the route, and shown in the OpenAPI document.

/** Types of body, query, params and headers come from the zod schema of the route. */
export interface ZodTypes extends FastifyTypeProvider {
  readonly validator: this['schema'] extends z.ZodType ? z.output<this['schema']> : unknown;
  readonly serializer: unknown;
}

/** Refuses what does not fit with `input-invalid`, naming the first field that is wrong. */
export const compileZod: FastifySchemaCompiler<unknown> = ({schema}) => {
  if (!(schema instanceof z.ZodType)) throw new Error('schemas of routes are written in zod');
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

// `/healthz` of a service: what it needs, asked at most once a second however many ask, each check with a time limit.

export type HealthCheck = {
  /** `true`: without it the service is of no use, and `/healthz` answers 503. */
  readonly essential: boolean;
  /** Rejects when what is checked does not work. Cut off after two seconds. */
  readonly check: () => Promise<void>;
};

export type HealthAnswer = {
  readonly service: string;
  readonly status: 'ok' | 'degraded' | 'failed';
  readonly version: string;
  readonly node: string;
  readonly checks: Readonly<Record<string, 'ok' | 'failed'>>;
};

export type Health = {
  readonly add: (name: string, check: HealthCheck) => void;
  readonly ask: () => Promise<HealthAnswer>;
};

const trustMs = 1000;
const checkMs = 2000;

export function makeHealth(
  about: {readonly service: string; readonly version: string; readonly node: string},
  now: () => number,
): Health {
  const checks = new Map<string, HealthCheck>();
  let last: {readonly at: number; readonly answer: Promise<HealthAnswer>} | undefined;
  const askNow = async (): Promise<HealthAnswer> => {
    const results = await Promise.all([...checks].map(async ([name, one]) => ({name, one, ok: await holds(one)})));
    const failed = results.filter(({ok}) => !ok);
    const status = failed.some(({one}) => one.essential) ? 'failed' : failed.length > 0 ? 'degraded' : 'ok';
    return {...about, status, checks: Object.fromEntries(results.map(({name, ok}) => [name, ok ? 'ok' : 'failed']))};
  };
  return {
    add: (name, check) => void checks.set(name, check),
    ask: () => {
      if (last === undefined || now() - last.at >= trustMs) last = {at: now(), answer: askNow()};
      return last.answer;
    },
  };
}

async function holds(one: HealthCheck): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const tooLong = new Promise<boolean>((resolve) => {
    timer = setTimeout(() => resolve(false), checkMs);
  });
  try {
    return await Promise.race([one.check().then(() => true), tooLong]);
  } catch {
    // The check says that it does not hold by rejecting; why is in the log of whoever checks.
    return false;
  } finally {
    clearTimeout(timer);
  }
}

/** Below the service's path for the browser's side of nginx, and at the root for whoever asks the port itself. */
export function serveHealth(app: WebApp, health: Health, paths: readonly string[]): void {
  for (const path of new Set(paths)) {
    app.get(path, {schema: {hide: true}, config: {rateLimit: false}}, async (_request, reply) => {
      const answer = await health.ask();
      return reply.status(answer.status === 'failed' ? 503 : 200).send(answer);
    });
  }
}
