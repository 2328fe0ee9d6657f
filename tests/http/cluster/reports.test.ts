// Cached reports, sealed times and searches on two daemons, with skewed clocks and kill -9. SEED chooses another run.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import { until } from '../locks/cluster.js';
import type { Caller, Schemas } from '../support/caller.js';
import { Daemon } from '../support/daemon.js';
import { Extraction } from '../support/extraction.js';
import { importCsv } from '../support/flow.js';
import { approve } from '../support/gold.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { stop } from '../support/upgrade.js';

let seed = Number(process.env['SEED'] ?? 1);
const below = (bound: number) => (seed = (seed * 48271) % 2147483647) % bound;
const shuffled = <T>(items: T[]) =>
  items
    .map((item) => ({ item, key: below(1000) }))
    .sort((a, b) => a.key - b.key)
    .map(({ item }) => item);

const SLOW_CLOCK = { EVIDENCED_CLOCK_OFFSET_MS: '-8000' },
  STUDIES = 4,
  REPORTS = ['checks', 'prisma'];

async function metric(daemon: Daemon, name: string): Promise<number> {
  return Number(
    new RegExp(`^evidenced_${name} (\\d+)`, 'm').exec(await (await fetch(`${daemon.admin}/metrics`)).text())![1],
  );
}

async function twoDaemons(context: TestContext): Promise<[exact: Daemon, slow: Daemon]> {
  const exact = await Daemon.start({ 'max-clock-skew-ms': '0' }),
    slow = await exact.beside();
  context.after(async () => {
    await slow.done();
    await exact.done();
  });
  await stop(slow);
  await slow.restart(SLOW_CLOCK);
  await until('the second daemon', () => metric(slow, 'may_write'));
  return [exact, slow];
}

/** Each sends one command. They cover studies, other records of the project, drafts, and people outside it. */
function commandsOf(made: Extraction, analysis: string): Record<string, () => Promise<unknown>> {
  const {
      review,
      pair: [ada, ben],
    } = made,
    { admin, path } = review,
    holder = randomUUID(),
    excluded = new Set<number>();
  let count = 0,
    hasDraft = false;
  return {
    vote() {
      const at = 2 + below(STUDIES - 2),
        wasExcluded = excluded.delete(at);
      if (!wasExcluded) excluded.add(at);
      return made.vote(at, wasExcluded ? 'include' : 'exclude');
    },
    addStudies: () =>
      review.addStudies(Array.from({ length: below(2) ? 1 : 20 }, () => ({ title: `Added ${count++}` }))),
    rename: () => body(ada.ask('PUT', '/v1/me', { body: { name: `Ada ${count++}` } })),
    async complete() {
      const session = `${made.task(1)}/session`;
      const { answers, ...bases } = await correction(ben, session);
      await body(ben.post(`${session}/complete`, { ...bases, draft: null, answers }));
    },
    async draft() {
      const session = `${made.task(0)}/session`,
        { answers, ...bases } = await correction(ada, session);
      const { etag } = await body(ada.get(`${session}/draft`));
      hasDraft = !hasDraft;
      await body(
        hasDraft
          ? ada.ask('PUT', `${session}/draft`, {
              headers: { 'if-match': `"${etag}"` },
              body: { ...bases, holder, writeSeq: ++count, content: { answers } },
            })
          : ada.ask('DELETE', `${session}/draft`, { body: { holder, etag } }),
      );
    },
    async analyse() {
      const [{ version, definition }] = (await body(admin.get(`${path}/analyses`))).items;
      await body(
        admin.post(`${path}/analyses/${analysis}`, {
          baseVersion: version,
          definition: { ...definition, name: `Pain ${count++}` },
        }),
      );
    },
    async accept() {
      const { findings }: Schemas['ReviewChecks'] = await body(admin.get(`${path}/checks`)),
        { id: findingId, accepted } = findings[0]!;
      await body(
        accepted
          ? admin.post(`${path}/checks/reopen`, { findingId })
          : admin.post(`${path}/checks/accept`, { findingId, reason: 'Intended' }),
      );
    },
  };

  async function correction(person: Caller, session: string) {
    const saved = await body(person.get(session)),
      { revision } = saved.answers.find(({ question }: { question: string }) => question === 'n');
    return {
      stage: review.stage,
      formVersion: 1,
      baseVersion: saved.versionId,
      answers: [{ question: 'n', value: 200 + count++, baseRevision: revision }],
    };
  }
}

test('a cached report equals a fresh one after every acknowledged command', async (context) => {
  const daemons = await twoDaemons(context),
    [exact, slow] = daemons;
  const made = await Extraction.done(exact, STUDIES),
    { review } = made,
    stranger = (await Review.create(exact)).admin;
  await approve(review);
  await made.query(1);
  const definition = { name: 'Pain', formId: review.form, outcomes: ['Pain'], times: [''], measure: 'proportion' };
  const { id } = await body(review.admin.post(`${review.path}/analyses`, { definition })),
    commands = commandsOf(made, id);
  const all = [
    ...REPORTS,
    'exports/methods.txt',
    'exports/included-studies.csv',
    `forms/${review.form}/exports/results.csv`,
    `analyses/${id}/result`,
  ];

  async function read(daemon: Daemon, report: string) {
    const hits = await metric(daemon, 'report_cache_hits_total');
    review.admin.moveTo(daemon);
    const reply = review.admin.get(`${review.path}/${report}`),
      json = await body(reply);
    const content: unknown = json === undefined ? (await reply).text : { ...json, asOf: null }; // when it was computed
    return { content, isCached: (await metric(daemon, 'report_cache_hits_total')) > hits };
  }

  /** Leaves every report cached on each daemon, so that the next command has something to outdate. */
  async function compare(after: string, live: Daemon[], reports = all): Promise<void> {
    const served = [];
    for (const report of reports)
      for (const daemon of live) served.push({ daemon, report, ...(await read(daemon, report)) });
    for (const { daemon, report, content } of served) {
      await body(stranger.ask('PUT', '/v1/me', { body: { name: randomUUID() } })); // outdates every cache, and changes no report
      const fresh = await read(daemon, report);
      assert.equal(fresh.isCached, false, `${report} is fresh`);
      assert.deepEqual(content, fresh.content, `${report} after ${after}`);
    }
    for (const { daemon, report, content } of served) {
      await read(daemon, report);
      assert.deepEqual(await read(daemon, report), { content, isCached: true }, `${report} again after ${after}`);
    }
  }

  async function send(name: string, daemon: Daemon): Promise<void> {
    for (const person of [review.admin, ...made.pair]) person.moveTo(daemon);
    await commands[name]!();
  }

  await compare('the start', daemons);
  for (const [name, daemon] of shuffled(
    Object.keys(commands).flatMap((name) => daemons.map((daemon) => [name, daemon] as const)),
  )) {
    await send(name, daemon);
    await compare(name, daemons);
  }

  // The checks seal, which orders later stamps. Without them, the second command is stamped before the first.
  const sealed = (await review.admin.get(`${review.path}/exports/studies.csv`)).headers.get('as-of');
  await send('complete', exact);
  await compare('a command from the faster clock', daemons, ['prisma']);
  await send('vote', slow);
  await slow.kill();
  await compare('the last command of a killed daemon', [exact], ['prisma']);
  await body(review.admin.get(`${review.path}/exports/studies.csv?asOf=${sealed}`));
  assert.equal(await metric(exact, 'instances'), 2);

  await slow.restart(SLOW_CLOCK);
  await until(
    'the killed daemon to expire',
    async () => (await metric(slow, 'may_write')) === 1 && (await metric(slow, 'instances')) === 2,
  );
  await compare('the restart', daemons);
  for (const name of shuffled(Object.keys(commands)).slice(0, 2)) {
    await send(name, daemons[below(2)]!);
    await compare(name, daemons);
  }
});

test('each daemon indexes an import through another when asked, also a new one after a kill', async (context) => {
  const [exact, slow] = await twoDaemons(context),
    review = await Review.create(exact);
  await importCsv(review, `title\n${Array.from({ length: 700 }, (_, n) => `Zinc ${n}`).join('\n')}\n`);
  async function findsAll(daemon: Daemon): Promise<void> {
    const search = () => body(review.admin.get(`${review.path}/studies?query=zinc`));
    assert.equal(await metric(daemon, 'index_records_total'), 0);
    review.admin.moveTo(daemon);
    await search();
    await until('the studies and their citations', async () => (await metric(daemon, 'index_records_total')) >= 1300);
    assert.equal((await search()).total, 700);
  }
  await findsAll(slow);
  await slow.kill();
  const added = await exact.beside();
  try {
    await findsAll(added);
  } finally {
    await added.done();
  }
});
