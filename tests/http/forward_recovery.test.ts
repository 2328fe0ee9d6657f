// `evidencectl recovery`: work that a restore lost returns through new commands.
import assert from 'node:assert/strict';
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test, type TestContext } from 'node:test';
import { idle } from './support/adoption.js';
import { newKey, type Caller, type Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { checked, ctl, dataOf, evidencectl, restore } from './support/integrity.js';
import { answers, merge, read } from './support/merging.js';
import { leaseDatabase } from './support/mongodb.js';
import { Review, questions } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { onMongoDB, stop, verified } from './support/upgrade.js';

const criteria: Schemas['ProfileDefinitionInput'] = {
  agreement: { mode: 'dual', unsureIsConflict: false },
  exclusionReasons: [{ id: 'animal', label: 'Animal study' }],
};
const nested: Schemas['QuestionInput'][] = [
  ...questions,
  { id: 'arm', label: 'Arm', kind: 'unit' },
  { id: 'visit', label: 'Visit', kind: 'unit', unit: 'arm' },
  { id: 'pain', label: 'Pain', kind: 'series', unit: 'visit' },
  { id: 'last', label: 'Last', kind: 'reference', unit: 'arm', target: 'visit' },
  { id: 'best', label: 'Best', kind: 'reference', target: 'arm' },
  {
    id: 'site',
    label: 'Site',
    kind: 'multichoice',
    unit: 'arm',
    split: true,
    options: [
      { id: 'k', label: 'Knee' },
      { id: 'h', label: 'Hip' },
    ],
  },
  { id: 'reason', label: 'Reviewer', kind: 'text', parent: { questionId: 'site' } },
];

function arms(...names: string[]): object[] {
  const ids = names.map(() => newKey());
  return [
    { question: 'best', value: ids },
    ...names.flatMap((value, i) => {
      const arm = { question: 'arm', element: ids[i] },
        visit = { question: 'visit', element: newKey() };
      const sites = ['k', 'h'].map((element) => [arm, { question: 'site', element }]);
      return [
        { question: 'arm', path: [arm], value },
        { question: 'visit', path: [arm, visit], value: 'Day 1' },
        {
          question: 'pain',
          path: [arm, visit],
          value: [
            { time: '0', average: `${i}.500`, error: '0.2' },
            { time: '7', average: '-3' },
          ],
        },
        { question: 'last', path: [arm], value: [visit.element] },
        ...sites.map((path) => ({ question: 'site', path, value: true })),
        { question: 'reason', path: sites[i], value: 'NA' },
      ];
    }),
  ];
}

/** All votes and answers, with names in place of the ids that a recovery changes. */
async function content(review: Review): Promise<string[]> {
  const rows = [(await review.admin.get(`${review.path}/exports/decisions.csv`)).text, await answers(review)].flatMap(
    (file) => parseRecords(file),
  );
  const names = new Map(rows.map((row) => [row['element/id'], row['element/name']]));
  return rows
    .map((row) =>
      Object.entries(row)
        .filter(
          ([name]) =>
            !/^(study.id|profile.id|session.versionId|decisionId|adopted|decidedAt|exposureClass)$/.test(name),
        )
        .join()
        .replace(/[-0-9a-f]{36}/g, (id) => names.get(id) ?? id),
    )
    .sort();
}

/** A review that has just been backed up. */
async function backedUp(context: TestContext, studies: number) {
  const daemon = await Daemon.start({ store: 'embedded' }),
    data = dataOf(daemon),
    directory = `${data}/lost`;
  context.after(() => daemon.done());
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 2 }, nested);
  await review.addStudies(Array.from({ length: studies }, (_, i) => ({ title: `Study ${i}` })));
  const screening = await Screening.add(review, criteria, { formId: review.form });
  await idle(review);
  ctl(['backup', `${data}/backup`, '--control', daemon.control]);
  writeFileSync(`${data}/token`, review.admin.token, { mode: 0o600 });
  const env = () => ({
    EVIDENCED_SERVER: daemon.api,
    EVIDENCED_TOKEN_FILE: `${data}/token`,
    EVIDENCED_PROJECT: review.project,
  });
  return {
    review,
    ada,
    screening,
    directory,
    env,
    apply: (status = 0, ...flags: string[]) =>
      ctl(['recovery', 'apply', directory, ...flags], status, env()).replace(/ +/g, ' '),
    complete: (person: Caller, study: string, more: object[] = []) =>
      body(
        person.post(`${review.session(study)}/complete`, {
          ...review.body({}),
          answers: [{ question: 'randomised', value: false }, ...more].map((answer) => ({
            ...answer,
            baseRevision: null,
          })),
        }),
      ),
    async exportAndRestore(stage = screening.stage) {
      ctl(['recovery', 'export', directory, '--from-stage', stage], 0, env());
      await stop(daemon);
      restore(daemon, 'backup');
      await daemon.restart();
      await checked(review);
      if (!onMongoDB) return;
      const store = leaseDatabase();
      await stop(daemon);
      ctl(['store', 'move', store, '--data', data]);
      await daemon.restart({}, { store });
    },
  };
}

test('studies, votes and every kind of answer are recovered once', async (context) => {
  const { review, ada, screening, directory, apply, complete, exportAndRestore } = await backedUp(context, 1);
  await review.addStudies([
    { title: '=Rats, "old"', abstract: 'One\nTwo', doi: '10.1000/a' },
    { title: 'Mäuse', journal: 'Gait Research', retraction: 'Gait Res. 2021;4:1' },
  ]);
  for (const [i, study] of review.studies.entries()) {
    const flat = review.body({
      participants: i === 2 ? 888 : i + 1,
      dose: '1.500',
      begun: '2020-01-02',
      setting: ['clinic', 'home'],
      remarks: '="ä",\n""b',
    }).answers!;
    await complete(ada, study, [...flat, ...arms('Aspirin, "low"', 'Placebo')]);
    await body(
      i === 0
        ? screening.decide(ada, study, 'include', { unsure: true })
        : screening.decide(ada, study, 'exclude', { reason: 'animal' }),
    );
  }
  const lost = await content(review);
  await exportAndRestore();

  const counts = /study 2 1 0 0\nvote 3 0 0 0\nsession 3 0 0 0/;
  assert.match(apply(0, '--dry-run'), counts);
  assert.deepEqual([await content(review), (await read(review, 'studies')).items.length], [[], 1]);
  assert.match(apply(), counts);
  assert.match((await review.admin.get(`${review.path}/audit-log`)).text, /\/adoption.*\/external-data.*\/imports/);
  assert.match(apply(), /study 0 3 0 0\nvote 0 3 0 0\nsession 0 3 0 0/);
  assert.deepEqual(await content(review), lost);
  const references = parseRecords((await review.admin.get(`${review.path}/exports/references.csv`)).text);
  assert.equal(references.find((row) => row['title'] === 'Mäuse')?.['retraction'], 'Gait Res. 2021;4:1');
  await verified(review);

  assert.match(apply(1, '--project', newKey()), /of another project/);
  appendFileSync(`${directory}/answers.csv`, '\n');
  assert.match(apply(1), /answers.csv does not match its digest/);
});

test('a recovery merges no studies', async (context) => {
  const { review, apply, exportAndRestore } = await backedUp(context, 1);
  const paper = {
    title: 'Early walking after hip surgery',
    authors: 'Okafor N',
    year: 2015,
    volume: '4',
    pages: '10-19',
  };
  await review.addStudies(['Gait Research', 'Gait Res'].map((journal) => ({ ...paper, journal })));
  await exportAndRestore();

  assert.match(apply(), /study 2 1 0 0/);
  await idle(review);
  assert.equal((await read(review, 'studies')).items.length, 3);
});

test('newer work stays, and whatever is not recovered is listed', async (context) => {
  const { review, ada, screening, apply, complete, exportAndRestore } = await backedUp(context, 6);
  const [redone, saved, removed, merged, primary, odd] = review.studies as [
    string,
    string,
    string,
    string,
    string,
    string,
  ];
  const { admin, path } = review,
    ben = await review.member('reviewer');
  for (const study of [redone, saved, removed, merged]) await complete(ada, study);
  await complete(ada, odd, arms('Twin', 'Twin'));
  await complete(ben, odd, arms('A; B'));
  await complete(ben, saved, [{ question: 'remarks', value: '<clear>' }]);
  await body(screening.decide(ada, redone, 'include'));
  await body(screening.decide(ben, redone, 'exclude', { notes: 'Rats' }));
  await body(screening.adjudicate(await review.member('reconciler'), (await screening.conflicts())[0]!, 'include'));
  await body((await Screening.add(review, criteria)).decide(ada, odd, 'include'));
  await exportAndRestore();
  await complete(ada, redone, [{ question: 'participants', value: 7 }]);
  await body(screening.decide(ada, redone, 'exclude'));
  await body(ada.post(`${review.session(saved)}/save`, review.body({ participants: 8 })));
  await body(admin.post(`${path}/studies/${removed}/remove`, { reason: 'Retracted' }));
  await merge(review, merged, primary);
  const newer = await content(review),
    report = apply(1);

  for (const line of [
    'vote 0 0 1 1',
    'session 1 0 2 4',
    `${saved} ${ada.id} different`,
    `${ben.id} left out The reviewer is not a member`,
    'Adjudicate the study again',
    'study was removed',
    '`arm` have the same name',
    'semicolon',
    '<clear>',
  ])
    assert.ok(report.includes(line), `${line} in ${report}`);
  assert.deepEqual(
    (await content(review)).filter((row) => !row.includes('Study 4')),
    newer,
  );
  await body(admin.post(`${path}/members`, { investigatorId: ben.id, roles: ['reviewer'] }));
  assert.match(apply(1), /vote 1 0 1 0.*session 0 1 2 4.*recovered Its notes are left out/s);
  await verified(review);
});

test('a lost form or profile is replaced by one that can hold the work', async (context) => {
  const { review, ada, apply, complete, exportAndRestore } = await backedUp(context, 1),
    original = review.form;
  Object.assign(review, await review.addForm());
  const screening = await Screening.add(review, criteria, { formId: review.form });
  await idle(review);
  await complete(ada, review.studies[0]!, [{ question: 'participants', value: 7 }]);
  await body(screening.decide(ada, review.studies[0]!, 'exclude', { reason: 'animal' }));
  await exportAndRestore(screening.stage);

  assert.match(apply(4), /no published profile/);
  const bare = await Screening.add(review, { agreement: { mode: 'dual' } }),
    short = await review.addForm({ target: 1 }, questions.slice(0, 1));
  assert.match(apply(4, '--profile', bare.profile), /no published form/);
  assert.match(
    apply(1, '--profile', bare.profile, '--form', short.form),
    /no reason `animal`.*no question `participants`/s,
  );
  assert.match(
    apply(0, '--profile', (await Screening.add(review, criteria)).profile, '--form', original),
    /vote 1 0 0 0\nsession 1 0 0 0/,
  );
});

test('a lost required profile is replaced with --requires-include', async (context) => {
  const { review, ada, screening, apply, exportAndRestore } = await backedUp(context, 1),
    study = review.studies[0]!;
  const single = { agreement: { mode: 'single' } } as const,
    abstracts = await Screening.add(review, single);
  await body(
    review.admin.finish(`${screening.path}/settings`, { body: { baseVersion: 1, requiresInclude: abstracts.profile } }),
  );
  await idle(review);
  await body(abstracts.decide(ada, study, 'include'));
  await body(screening.decide(ada, study, 'exclude', { reason: 'animal' }));
  await exportAndRestore();

  for (const flags of [['--dry-run'], []])
    assert.match(apply(4, ...flags), /no published profile.*--requires-include/s);
  const { profile } = await Screening.add(review, single);
  assert.match(apply(0, '--requires-include', profile), /vote 1 0 0 0/);
  const stages: Schemas['StageView'][] = (await read(review, 'stages')).items;
  assert.deepEqual(
    stages.flatMap((stage) => stage.requiresInclude ?? []),
    [profile],
  );
  await verified(review);
});

/** Runs `recovery apply` through a proxy. After the matching POST, runs `meanwhile`, or else kills the program. */
async function interrupt(
  step: RegExp,
  directory: string,
  env: Record<string, string>,
  meanwhile?: () => Promise<unknown>,
): Promise<number | null> {
  const proxy = createServer((incoming, outgoing) => {
    const { method, url, headers } = incoming,
      isStep = method === 'POST' && step.test(url!);
    if (isStep && meanwhile === undefined) delete headers['prefer']; // leaves the operation running
    incoming.pipe(
      request(env['EVIDENCED_SERVER']! + url!, { method, headers, agent: false }, async (response) => {
        if (isStep) await (meanwhile?.() ?? child.kill('SIGKILL'));
        response.pipe(outgoing.writeHead(response.statusCode!, response.headers));
      }),
    );
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const server = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const child: ChildProcess = spawn(evidencectl, ['recovery', 'apply', directory, '--server', server], {
    env,
    stdio: 'ignore',
  });
  await once(child, 'exit');
  proxy.close();
  return child.exitCode;
}

test('a recovery that is killed or refused continues without doubling anything', async (context) => {
  const { review, ada, screening, directory, env, apply, complete, exportAndRestore } = await backedUp(context, 1);
  await review.addStudies([{ title: 'Mice' }]);
  for (const study of review.studies) {
    await complete(ada, study, arms('Aspirin'));
    await body(screening.decide(ada, study, 'exclude'));
  }
  const lost = await content(review);
  await exportAndRestore();

  for (const step of [/imports(?!.*dryRun)/, /stages$/]) assert.equal(await interrupt(step, directory, env()), null);
  assert.equal(
    await interrupt(/external-data/, directory, env(), () =>
      body(screening.decide(ada, review.studies[0]!, 'exclude')),
    ),
    3,
  );
  for (const step of [/external-data/, /adoption/]) assert.equal(await interrupt(step, directory, env()), null);
  assert.match(apply(), /study 0 2 0 0\nvote 0 2 0 0\nsession 0 2 0 0/);
  assert.deepEqual(await content(review), lost);
  assert.equal((await read(review, 'stages')).items.length, 3);
  for (const { id } of (await read(review, 'studies')).items)
    assert.equal((await read(review, `studies/${id}/citations`)).items.length, 1);
  await verified(review);
});
