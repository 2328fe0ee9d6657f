// The labels and fixes of findings, and their order on the Checks page.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { areaOf, fixOf, KINDS, labelOf, type Finding } from '../../web/src/rules/finding-kinds.js';
import { bySubject } from '../../web/src/rules/findings.js';

const codesIn = (path: string) =>
  [...readFileSync(path, 'utf8').matchAll(/^EVD_\w+\(\w+, "(\w+)"/gm)].map(([, code]) => code!).sort();

let made = 0;
function finding(kind: string, labels: string[], rest: Partial<Finding> = {}): Finding {
  const id = `finding${made++}`;
  const studies = labels.map((label) => ({ id: label, label, title: 'A long title' }));
  return { id, key: id, kind, title: 'Title', effect: 'Effect', studyCount: studies.length, studies, ...rest };
}

test('every kind of finding, and every hint, has a label', () => {
  assert.deepEqual(Object.keys(KINDS).sort(), codesIn('include/evidenced/domain/overview/checklist.def'));
  const hints = codesIn('include/evidenced/synthesis/domain/results/hints.def');
  assert.deepEqual(Object.keys(KINDS['likelySlip']!.causes!).sort(), [...hints, 'unchecked'].sort());
});

test('every fix leads to a page of the console, whichever ids the finding has', () => {
  const routes = [...readFileSync('web/src/app/routes.tsx', 'utf8').matchAll(/path: '([^']+)'/g)].map(
    ([, path]) => new RegExp(`^${path!.replace(/:\w+/g, 'ID')}(\\?|$)`),
  );
  for (const [kind, { causes = {} }] of Object.entries(KINDS))
    for (const cause of [undefined, ...Object.keys(causes)]) {
      const withIds = fixOf(finding(kind, ['ID'], { cause, analysisId: 'ID' }), 'ID')!;
      for (const { path } of [withIds, fixOf(finding(kind, [], { cause }))!]) {
        const isKnown = path ? routes.some((route) => route.test(path)) : kind === 'sameRegistration';
        assert.ok(isKnown && !path?.includes('undefined'), `${kind} ${cause}: ${path}`);
      }
    }
});

test('a kind of a later release keeps its title, and a later cause the label of its kind', () => {
  const later = finding('later', []);
  assert.deepEqual([labelOf(later), areaOf(later), fixOf(later)], ['Title', undefined, undefined]);
  assert.equal(labelOf(finding('likelySlip', ['A'], { cause: 'later' })), 'A number may be a slip');
});

test('findings are listed by study, analysis and review, and ungrouped arms once', () => {
  const inAnalysis = (subject: string, cause: string) =>
    finding('analysis', ['B'], { cause, subject, analysisId: subject, formId: 'form' });
  const listed = bySubject([
    finding('flowWarning', []),
    finding('notInQuote', ['A']),
    inAnalysis('Death', 'otherTime'),
    finding('sameRegistration', ['A', 'B', 'C']),
    finding('noGold', ['A', 'B', 'C']),
    finding('retracted', ['A']),
    inAnalysis('Death', 'unsortedArm'),
    inAnalysis('Pain', 'unsortedArm'),
  ]);
  assert.deepEqual(
    listed.map(({ section, name, note, findings }) => [section, name, note, findings.length]),
    [
      ['Studies', 'A', undefined, 2],
      ['Studies', 'A', 'and B, C', 1],
      ['Studies', 'B', undefined, 1],
      ['Analyses', 'Death', undefined, 1],
      ['Review', 'PRISMA', undefined, 1],
      ['Review', 'Several studies', undefined, 1],
    ],
  );
});
