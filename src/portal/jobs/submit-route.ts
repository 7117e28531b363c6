// The route that submits a job, from a script in JSON or from an uploaded file.

import type {FastifyRequest} from 'fastify';
import * as z from 'zod';
import {inputFault} from '../app/input-fault.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AsHelper} from '../helpers/user/as-client.ts';
import {maxScriptBytes, type SubmitOptions, submitOptionsSchema} from './job.ts';
import {submitOnce} from './submit-once.ts';

const bodySchema = z.object({
  script: z.string().min(1).max(maxScriptBytes),
  options: submitOptionsSchema.default({}),
});

const idSchema = z.object({id: z.string()});

type Submission = {readonly script: Buffer; readonly options: SubmitOptions};

export function addSubmitRoute(app: WebApp, context: WebContext, ask: AsHelper): void {
  app.post(
    '/',
    {
      onRequest: context.gate.requireUnixAccount,
      schema: {
        summary: 'Submit a job',
        description:
          'JSON {script, options}, or multipart/form-data with a file `script` and, before it, a field `options` that holds the same options as JSON. A repeated request with the same Idempotency-Key header returns the first job.',
        tags: ['jobs'],
        // The handler reads a multipart form itself, so the body is empty in that case.
        body: bodySchema.nullish(),
        response: {201: idSchema},
      },
    },
    async (request, reply) => {
      const {script, options} = request.isMultipart() ? await fromForm(request) : fromJson(request.body);
      const sent = async function* (): AsyncGenerator<Buffer> {
        yield script;
      };
      const submit = () => ask.client.send(ask.change(request), {kind: 'submit', options}, sent(), idSchema);
      const {id} = idSchema.parse(await submitOnce(context, request, [script.toString(), options], submit));
      return reply.status(201).header('location', `${context.service.path}/${id}`).send({id});
    },
  );
}

function fromJson(body: unknown): Submission {
  const {script, options} = parsed(bodySchema, body);
  return {script: Buffer.from(script), options};
}

async function fromForm(request: FastifyRequest): Promise<Submission> {
  let script: Buffer | undefined;
  let options: SubmitOptions = {};
  for await (const part of request.parts()) {
    if (part.type === 'file' && part.fieldname === 'script') script = await part.toBuffer();
    else if (part.type === 'file') part.file.resume();
    else if (part.fieldname === 'options') options = parsed(submitOptionsSchema, parseJson(part.value));
  }
  if (script === undefined) throw new WebRefusal('input-invalid', {field: 'script', rule: 'needed'});
  return {script, options};
}

function parseJson(value: unknown): unknown {
  try {
    return JSON.parse(String(value));
  } catch (cause) {
    throw new WebRefusal('request-malformed', {why: 'options'}, {cause});
  }
}

function parsed<T>(schema: z.ZodType<T>, value: unknown): T {
  const result = schema.safeParse(value, {reportInput: true});
  if (result.success) return result.data;
  throw inputFault(result.error);
}
