// A cluster worker that serves POST /save on the loopback port PEER_PORT, as the peer that PEER names.
import Fastify from 'fastify';
import type { Save, Saver } from './save.js';

const savers = {
  postgres: async () => (await import('./postgres_save.js')).postgresSaver(),
  'mongodb-plain': async () => (await import('./mongodb_save.js')).plainSaver(),
  'mongodb-tuned': async () => (await import('./mongodb_save.js')).tunedSaver(),
} satisfies Record<string, () => Promise<Saver>>;
export type Peer = keyof typeof savers;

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

const save = await savers[process.env.PEER as Peer]();
const running = new Set<Promise<object>>();

async function handle(request: Save): Promise<object> {
  const receipt = save(request);
  running.add(receipt);
  try {
    return await receipt;
  } finally {
    running.delete(receipt);
  }
}

// wrk leaves its last requests behind. Any message asks for this process's CPU time in µs, once they have ended.
process.on('message', async () => {
  while (running.size > 0) await Promise.allSettled(running);
  const { user, system } = process.cpuUsage();
  process.send!(user + system);
});

await Fastify()
  .post<{ Body: Save }>('/save', { schema: { body } }, (request) => handle(request.body))
  .listen({ host: '127.0.0.1', port: Number(process.env.PEER_PORT) });
