// A screened review, and a mock of a model's endpoint.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { Page } from 'playwright-core';
import type { Daemon } from '../http/support/daemon.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { click } from './browser.js';

export type Reply = { status?: number; json: unknown; refusesOrigin?: boolean };
export type Sent = { model: string; messages: { content: string }[] };

export const completion = (content: unknown, choice: object = {}, promptTokens = 700): Reply => ({
  json: {
    model: 'small',
    choices: [
      {
        finish_reason: 'stop',
        message: { content: typeof content === 'string' ? content : JSON.stringify(content) },
        ...choice,
      },
    ],
    usage: { prompt_tokens: promptTokens, total_tokens: promptTokens + 40 },
  },
});

export async function mockModel(respond: (sent: Sent, authorization?: string) => Reply | Promise<Reply>) {
  const server = createServer(async (request, response) => {
    const cors = { 'Access-Control-Allow-Origin': '*', 'Access-Control-Allow-Headers': 'authorization, content-type' };
    if (request.method === 'OPTIONS') return void response.writeHead(204, cors).end();
    const reply = await respond(JSON.parse(await text(request)), request.headers.authorization);
    response.writeHead(reply.status ?? 200, reply.refusesOrigin ? {} : cors).end(JSON.stringify(reply.json));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = () => void server.close().closeAllConnections();
  return { origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close };
}

export const SENTENCE = 'In a planned analysis of the 138 participants with asthma, fewer had an exacerbation.';
export const NOTE = 'Mostly COPD.';

/** One person has included every tenth record, and excluded the others. */
export async function screenedAlone(daemon: Daemon, count: number) {
  const review = await Review.create(daemon, 'Self-management for adults with asthma');
  const abstract = `Methods: We randomised 420 adults to six lessons or to usual care. Results: Most had COPD. ${SENTENCE} Two in three came.`;
  const titles = Array.from({ length: count }, (_, at) => `A lay-led course for people with lung disease, part ${at}`);
  await review.addStudies(titles.map((title) => ({ title, abstract })));
  const screening = await Screening.add(review, {
    criteria: 'Randomised trials in adults with asthma that compare a self-management programme with usual care.',
    agreement: { mode: 'single' },
    exclusionReasons: [{ id: 'population', label: 'Wrong population' }],
    reasonRequired: true,
  });
  const ada = await review.member('admin', 'reviewer');
  for (const [at, study] of review.studies.entries()) {
    const isIncluded = at % 10 === 0;
    const more = isIncluded ? {} : { reason: 'population', notes: NOTE };
    await body(screening.decide(ada, study, isIncluded ? 'include' : 'exclude', more));
  }
  return { review, screening, ada, address: `/projects/${review.project}/second-reading` };
}

export async function startPilot(page: Page, model: string, key: string): Promise<void> {
  await page.locator('[name=model]').fill(model);
  await page.locator('[name=key]').fill(key);
  await page.getByLabel('Their licences allow that').check();
  await click(page, 'Read the first 50');
}
