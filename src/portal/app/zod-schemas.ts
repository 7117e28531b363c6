// Connects zod schemas to Fastify's validation and to the OpenAPI document.

import type {FastifySchema, FastifySchemaCompiler} from 'fastify';
import * as z from 'zod';
import {inputFault} from './input-fault.ts';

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
