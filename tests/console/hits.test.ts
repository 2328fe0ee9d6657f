// Where a search's hits are marked.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Study } from '../../web/src/components/study/filters.js';
import { excerptOf, hitMatcher } from '../../web/src/components/study/hits.js';
import { titleOf } from '../../web/src/rules/format.js';
import type { Matcher } from '../../web/src/ui/highlighted.js';

const marked = (text: string, matcher: Matcher) => matcher(text).map(({ start, end }) => text.slice(start, end));

test('hits are marked in a text that is shown without its markup, or after a retraction mark', () => {
  const title = '<i>E. coli</i> in rats',
    abstract = '<p> CO<sub>2</sub> rose in rats.</p>';
  const hit = (field: string, text: string, part: string) => ({
    field,
    start: text.indexOf(part),
    end: text.indexOf(part) + part.length,
  });
  const study = {
    title,
    abstract,
    retracted: true,
    hits: [hit('title', title, 'rats'), hit('abstract', abstract, 'CO<sub>2'), hit('abstract', abstract, 'rats')],
  } as Study;
  assert.equal(titleOf(study), '[Retracted] E. coli in rats');
  assert.deepEqual(marked(titleOf(study), hitMatcher(study)), ['rats']);
  const { text, matcher } = excerptOf(study)!;
  assert.deepEqual([text, marked(text, matcher)], ['CO2 rose in rats.', ['CO2', 'rats']]);
});
