// The pure rules for what a later version of a form adds, and the builder's numbering.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { questionNumbers } from '../../web/src/pages/forms/numbering.js';
import { additionsBetween, describeAdditions, showsPlace } from '../../web/src/rules/additions.js';
import { FormTree, type Answer, type Question } from '../../web/src/rules/tree.js';

const text = (id: string, more = {}) => ({ id, label: id, kind: 'text', ...more }) as Question;
const outcome = (id: string, subgroups?: string[]) => ({ id, label: id, outcome: { type: 'events', subgroups } });
const form = (...options: object[]) => [
  text('country'),
  text('outcome', { kind: 'unit' }),
  text('listed', { kind: 'choice', unit: 'outcome', measures: 'listedOutcome', options }),
  text('events', { unit: 'outcome' }),
];
const BEFORE = form(outcome('death'));

test('new outcomes, subgroups and questions are additions, and new words are not', () => {
  const added = (after: Question[]) => describeAdditions(additionsBetween(BEFORE, after));
  assert.equal(
    added([...form(outcome('death'), outcome('stroke')), text('funder')]),
    'Added to the form: “stroke” and “funder”.',
  );
  assert.equal(added(form(outcome('death', ['Men']))), 'Added to the form: “death”.');
  assert.equal(added([text('country', { required: true }), ...BEFORE.slice(1)]), 'Added to the form: “country”.');
  assert.equal(added([text('country', { label: 'Nation' }), ...BEFORE.slice(1)]), '');
});

test('a question under another condition is shown, but not called added', () => {
  const parent = { questionId: 'design', anyOf: ['trial'] };
  const before = [text('design', { kind: 'choice' }), text('masked')];
  const after = [before[0]!, text('masked', { parent }), text('funder')];
  const additions = additionsBetween(before, after);
  assert.equal(
    describeAdditions(additions),
    'Added to the form: “funder”. 1 earlier question is now asked under another condition.',
  );
  assert.equal(showsPlace(new FormTree(after, []), additions, { question: 'masked' }), true);
  assert.equal(describeAdditions(additionsBetween(after, before)), 'Added to the form: “masked”.');
});

test('a hidden answer is undecided only while a question above it has no answer', () => {
  const when = (questionId: string) => ({ parent: { questionId, anyOf: ['yes'] } });
  const questions = [
    text('trial', { kind: 'choice' }),
    text('masked', { kind: 'choice', ...when('trial') }),
    text('how', when('masked')),
    text('dose', { kind: 'unit', ...when('trial') }),
    text('route', { unit: 'dose' }),
  ];
  const how = { question: 'how', value: 'Placebo' };
  const route = { question: 'route', path: [{ question: 'dose', element: 'a' }], value: 'Oral' };
  const trial = (value: string) => ({ question: 'trial', value });
  const undecided = (...answers: Answer[]) => {
    const tree = new FormTree(questions, answers);
    return tree.undecidedFor(tree.leftovers).map(({ id }) => id);
  };
  assert.deepEqual(undecided(how), ['trial']);
  assert.deepEqual(undecided(route), ['trial']);
  assert.deepEqual(undecided(how, trial('yes')), ['masked']);
  assert.deepEqual(undecided(how, route, trial('no')), []);
  assert.deepEqual(undecided({ question: 'removed', value: 'x' }), []);
});

test('a hidden answer is not undecided if it goes whatever the missing answer is', () => {
  const when = (questionId: string) => ({ parent: { questionId, anyOf: ['yes'] } });
  const questions = [
    text('trial', { kind: 'choice' }),
    text('treated', { kind: 'choice' }),
    text('dose', { kind: 'unit', ...when('treated') }),
    text('masked', { unit: 'dose', ...when('trial') }),
    text('moved', when('trial')),
  ];
  const path = [{ question: 'dose', element: 'a' }];
  const dose = { question: 'dose', path, value: 'Low' };
  const treated = (value: string) => ({ question: 'treated', value });
  const undecided = (question: string, ...answers: Answer[]) =>
    new FormTree(questions, [...answers, { question, path, value: 'x' }]).undecidedAbove({ question, path })?.id;
  assert.equal(undecided('masked', treated('yes'), dose), 'trial');
  assert.equal(undecided('masked', treated('yes')), undefined, 'its instance was left out');
  assert.equal(undecided('masked', treated('no'), dose), undefined, 'its group is ruled out');
  assert.equal(undecided('moved', treated('yes'), dose), undefined, 'it has left that group');
});

test('an answer from when a question was split does not decide its condition', () => {
  const questions = [
    text('design', { kind: 'choice' }),
    text('masked', { parent: { questionId: 'design', anyOf: ['trial'] } }),
  ];
  const old = { question: 'design', path: [{ question: 'design', element: 'cohort' }], value: 'cohort' };
  const masked = { question: 'masked', value: 'Placebo' };
  assert.equal(new FormTree(questions, [old, masked]).undecidedAbove(masked)?.id, 'design');
  assert.equal(new FormTree(questions, [old, masked, { question: 'design', value: 'trial' }]).asks(masked), true);
});

test('the additions show the earlier questions that decide whether a new one is asked', () => {
  const when = (questionId: string) => ({ parent: { questionId, anyOf: ['yes'] } });
  const before = [
    text('country'),
    text('trial', { kind: 'choice' }),
    text('masked', { kind: 'choice', ...when('trial') }),
  ];
  const after = [...before, text('how', when('masked'))];
  const tree = new FormTree(after, []);
  const shown = after.filter(({ id }) => showsPlace(tree, additionsBetween(before, after), { question: id }));
  assert.deepEqual(
    shown.map(({ id }) => id),
    ['trial', 'masked', 'how'],
  );
});

test('the additions show the question that decides whether a new one’s group is asked', () => {
  const group = text('dose', { kind: 'unit', parent: { questionId: 'trial', anyOf: ['yes'] } });
  const before = [text('trial', { kind: 'choice' }), group];
  const after = [...before, text('route', { unit: 'dose' })];
  assert.equal(showsPlace(new FormTree(after, []), additionsBetween(before, after), { question: 'trial' }), true);
});

test('the additions show the question that decides whether a new outcome’s group is asked', () => {
  const parent = { questionId: 'trial', anyOf: ['yes'] };
  const conditional = (questions: Question[]) => [
    text('trial', { kind: 'choice' }),
    ...questions.map((each) => (each.id === 'outcome' ? { ...each, parent } : each)),
  ];
  const after = conditional(form(outcome('death'), outcome('stroke')));
  const shows = (question: string) =>
    showsPlace(new FormTree(after, []), additionsBetween(conditional(BEFORE), after), { question });
  assert.deepEqual([shows('trial'), shows('country')], [true, false]);
});

test('the additions hide the earlier questions and outcomes', () => {
  const after = form(outcome('death'), outcome('stroke'));
  const pathOf = (element: string) => [{ question: 'outcome', element }];
  const answers = ['death', 'stroke'].map((id) => ({ question: 'listed', path: pathOf(id), value: id }));
  const shows = (question: string, element?: string) =>
    showsPlace(new FormTree(after, answers), additionsBetween(BEFORE, after), {
      question,
      path: element ? pathOf(element) : [],
    });
  assert.deepEqual([shows('country'), shows('events', 'death'), shows('events', 'stroke')], [false, false, true]);
});

test('the question after the folded outcome tables has the next number', () => {
  const numbers = questionNumbers([...BEFORE, text('funder')]);
  assert.deepEqual([...numbers.values()], ['1', '2', '2.1', '2.2', '3']);
});
