// make demo: three reviewers work on two hundred studies while connections break and the daemon is killed, and then
// everything is counted again. Exit status 0 only when the recount agrees.
//
//   node examples/demo/demo.mjs BINARIES DIRECTORY
//
// BINARIES holds evidenced and evidencectl of a test build; DIRECTORY is made anew.

import { randomUUID } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { makeAnswers } from './answers.mjs';
import { Daemon, makeKeys, mintToken } from './daemon.mjs';
import { lostDraft, twoTabs } from './drafts.mjs';
import { claims, each, recount } from './recount.mjs';
import { Review, note } from './review.mjs';
import { Fault, bad, bold, counted, expect, fails, good, holds, line, print, reveal, say, step, summarise, table } from './tell.mjs';

const REVIEWERS = ['Ada', 'Ben', 'Chi'];
const TABS = 4; // how many studies one reviewer has open at a time
const CALM = 130; // studies reviewed before anything goes wrong; then as many as are left but the last few
const KEPT_BACK = 10; // for what is looked at closely
const TWINS = 8;
const SCREENED = 40; // studies in the review that runs from start to finish
const DUPLICATES = 6; // of those, found again by a second search

const example = (name) => JSON.parse(readFileSync(new URL(`../${name}`, import.meta.url), 'utf8'));

async function createTeam(review, binaries, directory) {
  await review.createProject(mintToken(binaries, directory, randomUUID(), { scope: 'evidenced:create-project' }),
    'Supported self-management for adults with asthma');
  for (const name of REVIEWERS) {
    const id = randomUUID();
    await review.addReviewer(name, id, mintToken(binaries, directory, id));
  }
}

async function setUp(review, binaries, directory) {
  const form = example('form.json');
  const batch = example('studies.json');
  step('A review');
  await createTeam(review, binaries, directory);
  await review.publishForm(form, 'Data extraction');
  say(`A project, ${REVIEWERS.length} reviewers (${REVIEWERS.join(', ')}), and a published form of ` +
    `${form.questions.length} questions.`);
  const receipt = await review.importStudies(batch);
  expect(receipt.added === batch.studies.length, `Of ${batch.studies.length} studies ${receipt.added} were added.`);
  holds(`${counted(receipt.added, 'study', 'studies')} imported as one command: all or none.`);
  const again = await review.importStudies(batch);
  expect(again.added === 0 && again.matched === batch.studies.length, 'A second import added studies again.');
  holds('Somebody imports the same file a second time: every study is recognised, none is added twice.');
}

/* Save the first half of the answers, then complete with the rest. */
async function reviewStudy(review, reviewer, study) {
  const session = review.openSession(reviewer, study);
  const answers = [...makeAnswers(review.questions, review.reviewers.indexOf(reviewer), study)];
  const half = Math.ceil(answers.length / 2);
  await review.mustSend(review.write(session, 'Save', answers.slice(0, half)));
  await review.mustSend(review.write(session, 'Complete', answers.slice(half)));
}

/* As the administrator sees them. A reviewer's receipt does not count her colleagues' commands. */
const studyVersions = async (review) => (
  new Map((await review.readAll(review.admin, `${review.path}/studies`)).map(({ id, version }) => [id, version])));

/* Everybody at once, in the same order: they meet on the same studies all the time. */
async function reviewStudies(review, from, to) {
  const studies = Array.from({ length: to - from }, (_, i) => from + i);
  const before = await studyVersions(review);
  const begun = Date.now();
  await Promise.all(review.reviewers.map((reviewer) => (
    each(studies, (study) => reviewStudy(review, reviewer, study), TABS))));
  const seconds = (Date.now() - begun) / 1000;
  const after = await studyVersions(review);
  for (const id of review.studies.slice(from, to)) {
    expect(after.get(id) - before.get(id) === 2 * review.reviewers.length,
      `Each Save and Complete should have raised the version of study ${id} by one.`);
  }
  return { sessions: studies.length * review.reviewers.length, seconds };
}

async function workInPeace(review) {
  step('Three reviewers at once');
  say(`Each reads the same studies in the same order, ${TABS} at a time. For every study they save half of their ` +
    'answers, then complete the form.');
  const { sessions, seconds } = await reviewStudies(review, 0, CALM);
  const waits = review.commands.reduce((sum, command) => sum + command.refusals.length, 0);
  holds(`${counted(sessions, 'session')} completed in ${seconds.toFixed(1)} s, ` +
    (waits === 0 ? 'and no request was rejected.' : `${counted(waits, 'call')} retried after Busy.`));
}

async function workThroughCrashes(review, daemon) {
  const begun = { kills: daemon.kills, unanswered: unansweredOf(review) };
  step('The same work, with crashes');
  say('Now the daemon kills itself (SIGKILL) in the middle of a commit: once just before its log is written, and ' +
    'once just after, before it responds. It restarts, and browsers without a response send the same ' +
    'command with the same Idempotency-Key.');
  await daemon.stop();
  await daemon.start(['commit-before:120', 'commit-after:120']);
  const { sessions, seconds } = await reviewStudies(review, CALM, review.studies.length - KEPT_BACK);
  const kills = daemon.kills - begun.kills;
  expect(kills === 2, `The daemon should have been killed twice, and was ${kills} times.`);
  holds(`${counted(sessions, 'session')} completed in ${seconds.toFixed(1)} s, through ${counted(kills, 'kill')} and ` +
    `${counted(unansweredOf(review) - begun.unanswered, 'call')} without a response.`);
}

const unansweredOf = (review) => review.commands.reduce((sum, command) => sum + command.unanswered, 0);

/* A session of Ada's with one saved version, on a study nobody has worked on. */
async function freshSession(review, nth) {
  const session = review.openSession(review.reviewers[0], review.studies.length - KEPT_BACK + nth);
  await review.mustSend(review.write(session, 'Save', [['eligible', 'include'], ['country', 'Northmoor']]));
  return session;
}

async function raceOfTwoTabs(review) {
  step('A lost race');
  const session = await freshSession(review, 0);
  say('Ada has the same study open in two tabs. Both started from the same version; both save at the same moment.');
  const base = session.base;
  const tabs = [review.write(session, 'Save', [['remarks', 'Typed in the first tab.']]),
    review.write(session, 'Save', [['setting', 'remote'], ['randomised', 120]])];
  const answers = await Promise.all(tabs.map(async (command) => {
    const answer = await command.client.ask('POST', command.path, command);
    note(command, answer);
    return answer;
  }));
  const won = answers.findIndex((answer) => answer?.status === 200);
  const lost = answers.findIndex((answer) => answer?.json?.outcome === 'StaleBase');
  expect(won >= 0 && lost >= 0, 'One tab should have saved, and the other been told StaleBase.');
  const problem = answers[lost].json;
  review.accept(tabs[won]);
  expect(problem.declared === base && problem.current === session.base, 'StaleBase should name both versions.');
  holds(`One tab is saved. The other gets StaleBase: it started from version ${short(problem.declared)}, and ` +
    `the current one is ${short(problem.current)}.`);
  const typed = JSON.parse(tabs[lost].body).answers.map(({ question, value }) => [question, value]);
  const shown = await review.read(session.reviewer.client, session.path);
  expect(shown?.versionId === problem.current, 'The current version should be the one StaleBase named.');
  await review.mustSend(review.write(session, 'Save', typed));
  holds('What it typed is still in the tab. It reads the newer version and saves its own answers on top: both tabs’ ' +
    'words are in the session, and all three versions in its history.');
}

const short = (id) => `${id.slice(0, 8)}…`;

async function twins(review) {
  step('Duplicate requests');
  const session = await freshSession(review, 1);
  const command = review.write(session, 'Save', [['remarks', 'Sent many times, saved once.']]);
  const answers = await Promise.all(Array.from({ length: TWINS }, () => (
    command.client.ask('POST', command.path, command))));
  for (const answer of answers) note(command, answer);
  expect(answers.every((answer) => answer?.status === 200), 'All of the equal commands should have been answered 200.');
  expect(command.firsts === 1 && !command.differing, 'Equal commands should have one effect and equal receipts.');
  review.accept(command);
  holds(`The same command, ${TWINS} times in parallel: one new version, and ${TWINS} equal receipts, ` +
    `${TWINS - 1} of them marked Idempotency-Replayed.`);
}

async function droppedAnswer(review) {
  step('A dropped answer');
  const session = await freshSession(review, 2);
  const command = review.write(session, 'Save', [['remarks', 'The train went into a tunnel.']]);
  say('Ada presses Save, and the connection drops before the response arrives. Was it saved?');
  await command.client.sendAndHangUp(command.path, command.body, command.key);
  note(command, null);
  const { base } = session;
  for (let look = 0; look < 50; look++) {
    const head = await review.read(session.reviewer.client, session.path);
    if (head.versionId !== base) break;
    await pause(20); // it is carried out, or the daemon saw the line go dead first: both are allowed
  }
  const answer = await review.mustSend(command);
  holds('Her browser retries with the same key and gets the receipt: ' +
    (answer.replayed ? 'it had been saved.' : 'it had not been saved, and is now.'));
  const again = await command.client.ask('POST', command.path, command);
  note(command, again);
  expect(again?.replayed && again.bytes.equals(command.receipt), 'A retry should be answered with the first receipt.');
  holds(`And once more, to be sure: the same ${command.receipt.length} bytes, marked as replayed.`);
}

/* One Save, and the daemon dies at this place in it. `landed`: had it reached the disk by then? */
async function crashInCommit(review, daemon, nth, { place, landed, where }) {
  const session = await freshSession(review, nth);
  const command = review.write(session, 'Save', [['remarks', `Sent before the crash at ${place}.`]]);
  const before = session.base;
  const kills = daemon.kills;
  await daemon.stop();
  await daemon.start([place]);
  const { ended } = daemon;
  note(command, await command.client.ask('POST', command.path, command));
  if (command.unanswered === 1) await ended;
  await daemon.whenUp();
  expect(command.unanswered === 1 && daemon.kills === kills + 1, `The daemon should have died at ${place}.`);
  const head = await review.read(session.reviewer.client, session.path);
  expect((head.versionId !== before) === landed,
    `After a crash at ${place} the version should${landed ? '' : ' not'} be there.`);
  const answer = await review.mustSend(command);
  expect(answer.replayed === landed,
    `After a crash at ${place} the retry should${landed ? '' : ' not'} have been a replay.`);
  holds(`Killed ${where}: ${landed ? 'the version is there after the restart, and the retry gets its receipt' :
    'the version is not there after the restart, and the retry makes it'}. Saved once.`);
}

async function crashesUpClose(review, daemon) {
  step('Two of those crashes, up close');
  await crashInCommit(review, daemon, 3,
    { place: 'commit-before', landed: false, where: 'just before the commit reached the disk' });
  await crashInCommit(review, daemon, 4,
    { place: 'commit-after', landed: true, where: 'just after, before Ada got the response' });
}

async function typing(review, binaries, directory, daemon) {
  const [ada, ...others] = review.reviewers;
  const fresh = (nth) => review.studies.length - KEPT_BACK + nth;
  await twoTabs(review, review.openSession(ada, fresh(5)));
  const id = randomUUID();
  others.push(await review.addReviewer('Dee', id, mintToken(binaries, directory, id)));
  await lostDraft(review, daemon, review.openSession(ada, fresh(6)), others);
}

async function interruptedBulkUpdate(review, daemon, attempt = 1) {
  if (attempt === 1) step('A bulk update, killed half-way');
  const read = async () => JSON.stringify((await review.readAll(review.admin, `${review.path}/studies`))
    .map((study) => ({ ...study, version: 0, stamp: 0 })));
  const body = `studyId,pdfRelativePath\n${review.studies.map((id, i) => `${id},pdf${attempt}/${i}.pdf\n`).join('')}`;
  const request = { body, key: randomUUID(), headers: { 'Content-Type': 'text/csv', Prefer: 'wait=25' } };
  const send = () => review.admin.ask('POST', `${review.path}/bulk-updates`, request);
  const before = await read();
  say('The administrator uploads a spreadsheet that gives every study a PDF path.');
  await daemon.stop();
  await daemon.start(['derived:8']); // the second transaction that applies changes
  const { ended } = daemon;
  expect(await send() === null, 'The daemon should have been killed during the update.');
  await ended;
  await daemon.whenUp();
  const { json } = await send();
  const { restored } = (json.operation ?? json).result.bulkUpdate; // one that was rolled back is a refusal
  if (!restored && attempt < 3) { // a retried transaction moves the crash point
    const updated = (await read()).split(`"pdf${attempt}/`).length - 1;
    expect(updated === 0 || updated === review.studies.length, 'The update should have changed all studies or none.');
    say('The kill did not interrupt the changes. Once more.');
    await interruptedBulkUpdate(review, daemon, attempt + 1);
    return;
  }
  expect(restored > 0 && await read() === before, 'The update should have been rolled back.');
  holds(`Killed after ${restored} of ${review.studies.length} studies. The restarted daemon restored them and released every lock.`);
}

const remarks = {
  StaleBase: 'the conflicting Save: no new version',
  AtCapacity: 'no free slot: the draft is preserved',
};

function tellCommands(review) {
  const of = (name) => review.commands.filter((command) => command.name === name).length;
  const sum = (pickOf) => review.commands.reduce((total, command) => total + pickOf(command), 0);
  const refusals = new Map();
  for (const outcome of review.commands.flatMap((command) => command.refusals)) {
    refusals.set(outcome, (refusals.get(outcome) ?? 0) + 1);
  }
  const setUps = review.commands.filter((command) => command.session === null).length;
  const sent = sum(({ firsts, replays, unanswered, refusals: { length } }) => firsts + replays + unanswered + length);
  table('Commands', [['Save', of('Save')], ['Complete', of('Complete')], ['Withdraw', of('Withdraw')],
    ['about drafts', of('TakeOverDraft') + of('AdoptDraftCopy'), 'take over, adopt'],
    ['setting up', setUps], ['all', review.commands.length, 'each with an Idempotency-Key of its own']]);
  line();
  table('Responses', [
    ['carried out', sum(({ firsts }) => firsts), 'the first receipt'],
    ['replayed', sum(({ replays }) => replays), 'the first receipt again'],
    ...[...refusals].map(([outcome, count]) => [outcome, count, remarks[outcome] ?? 'sent again later']),
    ['no response', sum(({ unanswered }) => unanswered), 'sent again with the same key'],
    ['sent in all', sent],
  ]);
}

function tellTyping(review) {
  const sum = (pickOf) => review.tabs.reduce((total, { counts }) => total + pickOf(counts), 0);
  table('Autosaves', [['stored', sum(({ puts, patches }) => puts + patches), 'each once'],
    ['DraftLeaseHeld', sum(({ refused }) => refused), 'another tab writes: kept as a copy'],
    ['no response', sum(({ unanswered }) => unanswered), 'the same write sent again']]);
}

function tell(review, daemon, inCommits) {
  step('Totals');
  tellCommands(review);
  line();
  tellTyping(review);
  line();
  table('The daemon', [['killed', daemon.kills, `SIGKILL: ${inCommits} times in a commit, ` +
    `${daemon.kills - inCommits} times while somebody typed`]]);
}

async function countAgain(review) {
  step('The recount');
  say('Everything is read back through the API and compared with what was acknowledged.');
  const result = claims(review, await recount(review));
  for (const { sentence, against } of result) {
    if (against.length === 0) holds(sentence);
    else fails(`${sentence} But: ${against.slice(0, 3).join(', ')}${against.length > 3 ? ', …' : ''}`);
  }
  return result.every(({ against }) => against.length === 0);
}

const isRelevant = (study) => study % 4 === 0;
const verdict = (study, include) => (include ? { decision: 'include' } : { decision: 'exclude', reason: study % 3 ? 'design' : 'population' });

/* Every reviewer claims studies and works on them until the stage has none left for them. */
async function drain(review, stage, work) {
  await Promise.all(review.reviewers.map(async (reviewer) => {
    for (;;) {
      const { study } = await review.post(reviewer.client, 'NextStudy', `${review.path}/stages/${stage}/next`, {});
      if (study === null) return;
      await work(reviewer, review.studies.indexOf(study));
    }
  }));
}

async function screen(review, profile, stage) {
  const { admin, daemon, path } = review, kills = daemon.kills, seen = new Set();
  await daemon.stop();
  await daemon.start(['commit-after:50']);
  await drain(review, stage, (reviewer, study) => {
    const disagrees = seen.has(study) && study % 10 === 0;
    seen.add(study);
    return review.post(reviewer.client, 'Decide', `${path}/stages/${stage}/studies/${review.studies[study]}/decision`,
      { profileVersion: 1, ...verdict(study, isRelevant(study) !== disagrees) });
  });
  expect(daemon.kills === kills + 1, 'The daemon should have been killed during screening.');
  const conflicts = await review.readAll(admin, `${path}/profiles/${profile}/conflicts`);
  expect(conflicts.length === SCREENED / 10, 'Every disagreement should be listed as a conflict.');
  for (const { studyId, outcome } of conflicts) {
    const study = review.studies.indexOf(studyId);
    await review.post(admin, 'Adjudicate', `${path}/stages/${stage}/studies/${studyId}/adjudication`,
      { profileVersion: 1, inputs: outcome.inputs, ...verdict(study, isRelevant(study)) });
  }
  holds(`${SCREENED} imported studies screened by two reviewers each, through a kill. The administrator settles ` +
    `${counted(conflicts.length, 'conflict')}.`);
}

async function awaitOperation(review, id) {
  for (;; await pause(50)) {
    const operation = await review.read(review.admin, `${review.path}/operations/${id}`);
    expect(operation !== null, 'An operation should have started.');
    if (operation.status !== 'running') return operation;
  }
}

async function completeStage(review, stage) {
  const response = await review.admin.ask('POST', `${review.path}/stages/${stage}/complete`, { body: '{}', key: randomUUID() });
  const operation = await awaitOperation(review, response?.json?.id);
  return operation.refusal ?? (await review.read(review.admin, `${review.path}/stages/${stage}`)).status;
}

async function changeForm(review) {
  const { admin, daemon } = review, path = `${review.path}/forms/${review.form}`;
  const questions = [...review.questions, { id: 'dataShared', label: 'Are the data shared?', kind: 'boolean', required: true }];
  const edited = await review.post(admin, 'EditForm', `${path}/draft`, { baseVersion: (await review.read(admin, path)).version, questions });
  const published = await review.post(admin, 'PublishForm', `${path}/publications`,
    { baseVersion: edited.version, policy: { completed: 'needsUpdating' } });
  daemon.kill();
  await daemon.ended;
  expect((await awaitOperation(review, published.operationId)).status === 'succeeded', 'The publication should survive a kill.');
  expect(await completeStage(review, review.stage) === 'NotReady', 'Outdated work should block the completion.');
  holds('A new required question is published, and the daemon is killed at once. The publication finishes, and the ' +
    'stage cannot be completed while the question is unanswered.');
  review.formVersion = published.formVersion;
  for (const reviewer of review.reviewers) {
    for (const { studyId } of await review.readAll(reviewer.client, `${review.path}/work`)) {
      const session = review.sessions.find((one) => one.reviewer === reviewer && review.studies[one.study] === studyId);
      await review.mustSend(review.write(session, 'Complete', [['dataShared', false]]));
    }
  }
}

/* The administrator reconciles, and follows candidate A wherever the two differ. */
async function reconcile(review) {
  const { admin, path } = review, form = `${path}/forms/${review.form}`;
  expect(await completeStage(review, review.stage) === 'NotReady', 'Open tasks should block the completion.');
  const chosen = [];
  for (let task; (task = (await review.post(admin, 'NextTask', `${form}/tasks/next`)).task) !== null;) {
    const at = `${path}/studies/${task.studyId}/forms/${review.form}/task`, resolution = { answers: [], withdrawn: [] };
    const { rows, inputEtag } = await review.read(admin, at);
    for (const { agreed, values: [{ candidate, value }], ...place } of rows) {
      if (candidate !== 'A') resolution.withdrawn.push(place);
      else chosen.push(JSON.stringify([task.studyId, place.question, value, agreed ? 'unanimous' : 'reconciled']));
      if (candidate === 'A' && !agreed) resolution.answers.push({ ...place, value, baseRevision: null });
    }
    await review.post(admin, 'CompleteReconciliation', `${at}/complete`, { generation: task.generation, inputEtag, baseGold: null, baseVersion: null, resolution });
  }
  const gold = String((await admin.ask('GET', `${form}/exports/answers.ndjson?gold=true`)).bytes).trim().split('\n').map((text) => JSON.parse(text));
  const exported = gold.flatMap(({ studyId, answers }) => answers.map(({ question, value, origin }) => JSON.stringify([studyId, question, value, origin])));
  expect(exported.sort().join() === chosen.sort().join(), 'The gold export should hold exactly the accepted answers.');
  holds(`${counted(gold.length, 'study', 'studies')} reconciled. The gold export has the ${counted(chosen.length, 'accepted answer')}, each with its origin.`);
}

async function wholeReview(review, binaries, directory) {
  step('A second review, from import to completion');
  await createTeam(review, binaries, directory);
  const { admin, path } = review;
  for (const count of [SCREENED, DUPLICATES]) await review.importStudies({ studies: example('studies.json').studies.slice(0, count) });
  const profile = await review.post(admin, 'CreateProfile', `${path}/profiles`, example('profile.json'));
  await review.post(admin, 'PublishProfile', `${path}/profiles/${profile.id}/publications`, { baseVersion: profile.version });
  const screening = await review.post(admin, 'CreateStage', `${path}/stages`, { name: 'Screening', profileId: profile.id });
  await review.publishForm({ ...example('form.json'), capacity: { target: 2 } }, 'Data extraction', { requiresInclude: profile.id });
  await screen(review, profile.id, screening.id);
  await drain(review, review.stage, (reviewer, study) => reviewStudy(review, reviewer, study));
  holds(`Extraction offers the included studies: ${counted(review.sessions.length, 'session')} completed.`);
  await changeForm(review);
  holds('The reviewers update what their work lists show.');
  await reconcile(review);
  for (const stage of [screening.id, review.stage]) expect(await completeStage(review, stage) === 'Completed', 'The stage should be Completed.');
  holds('Both stages are completed.');
  for (const { id, screening: [{ voteCount, outcome }], forms } of await review.readAll(admin, `${path}/studies`)) {
    const [result, sessions] = isRelevant(review.studies.indexOf(id)) ? ['Included', 2] : ['Excluded', 0];
    expect(voteCount === 2 && outcome.finalResult === result && (forms[0]?.qualifying ?? 0) === sessions, `Study ${id} has the wrong counts.`);
  }
  holds('Every study has two votes and the expected outcome. Exactly the included ones were extracted twice.');
  return countAgain(review);
}

async function drawFlow({ admin, path }, file) {
  step('The PRISMA 2020 flow');
  const svg = String((await admin.ask('GET', `${path}/prisma.svg`)).bytes);
  const counts = { 'Duplicate records': DUPLICATES, 'Records screened': SCREENED, 'Studies included in review': SCREENED / 4 };
  for (const [label, n] of Object.entries(counts)) expect(svg.includes(`${label} (n = ${n})`), `${label} should be ${n}.`);
  writeFileSync(file, svg);
  holds(`${SCREENED + DUPLICATES} records, ${DUPLICATES} duplicates, ${SCREENED} screened, ${SCREENED / 4} included. The diagram is in ${file}`);
}

async function play(binaries, directory) {
  const begun = Date.now();
  // So many workers that nobody is told Busy, however slow the machine.
  const daemon = new Daemon(binaries, directory,
    { 'subject-rate': '1000000', 'subject-burst': '1000000', 'subject-in-flight': '1000', 'workers': '128' });
  const review = new Review(daemon), second = new Review(daemon);
  try {
    makeKeys(binaries, directory);
    await daemon.start();
    await setUp(review, binaries, directory);
    await workInPeace(review);
    await workThroughCrashes(review, daemon);
    await raceOfTwoTabs(review);
    await twins(review);
    await droppedAnswer(review);
    await crashesUpClose(review, daemon);
    await interruptedBulkUpdate(review, daemon);
    const inCommits = daemon.kills;
    await typing(review, binaries, directory, daemon);
    tell(review, daemon, inCommits);
    expect(await countAgain(review), 'The recount does not agree.');
    summarise(`${counted(review.commands.length, 'command')} on ${counted(review.studies.length, 'study', 'studies')}, through ` +
      `${counted(daemon.kills, 'kill')} of the daemon, dropped responses and competing tabs. What is stored equals what was acknowledged.`);
    expect(await wholeReview(second, binaries, directory), 'The recount does not agree.');
    summarise('A second review went from import through screening, extraction and reconciliation to completion, with more kills.');
    const diagram = join(dirname(directory), 'prisma.svg');
    await drawFlow(second, diagram);
    summarise(`Its PRISMA 2020 diagram is in ${diagram}`);
    await daemon.stop();
    good(`Nothing lost, nothing doubled, nothing overwritten. ${Math.round((Date.now() - begun) / 1000)} s.`);
    if (!process.env.VERBOSE) print('`make demo VERBOSE=1` shows each step. `make run` serves an example review for your browser.');
  } catch (error) {
    reveal();
    if (!(error instanceof Fault)) throw error;
    bad(error.message);
    line(`The daemon’s last log lines:\n${daemon.log.slice(-5).join('\n')}`);
    line(`Its data is in ${directory}.`);
    process.exitCode = 1;
  } finally {
    review.done();
    second.done();
    daemon.destroy();
  }
}

const [binaries, directory] = process.argv.slice(2);
if (directory === undefined) {
  process.stderr.write('usage: node examples/demo/demo.mjs BINARIES DIRECTORY\n');
  process.exit(2);
}
rmSync(directory, { recursive: true, force: true });
print(bold('evidenced: three reviewers work while connections break and the daemon is killed.'));
await play(binaries, directory);
if (process.exitCode !== 1) rmSync(directory, { recursive: true, force: true });
