// A cluster worker that serves POST /save on a free loopback port. PGHOST, PGUSER and PGDATABASE name the database.
import Fastify from 'fastify';
import pg from 'pg';
import { save, type Save } from './save.js';

const id = { type: 'integer', minimum: 1 };
const object = (properties: object): object => ({
  type: 'object',
  properties,
  required: Object.keys(properties),
  additionalProperties: false,
});

const answer = object({ value: { type: 'string', maxLength: 20000 } });
const body = object({
  commandId: { type: 'string', format: 'uuid' },
  studyId: id,
  sessionId: id,
  userId: id,
  formVersion: id,
  answers: { type: 'array', minItems: 1, maxItems: 200, items: object({ question: id, answer }) },
});

const pool = new pg.Pool({ max: 10 });
await Fastify()
  .post<{ Body: Save }>('/save', { schema: { body } }, (request) => save(pool, request.body))
  .listen({ host: '127.0.0.1', port: 0 });
