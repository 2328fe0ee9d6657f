import type { Schemas } from '@evidenced/client';
import { useEffect, useRef } from 'preact/hooks';
import { problemOf } from '../../api/project-api';
import { Button, Form, textOf } from '../../ui/controls';
import { Note } from '../../ui/layout';

const LABEL = 'Title, abstract, author or DOI';
const EXAMPLES = {
  '(aspirin OR heparin) AND stroke': 'Either drug, with stroke',
  'stroke NOT rats': 'Leaves out every study that mentions rats',
  '"heart attack"': 'These words, in this order',
  'random*': 'Random, randomised, randomly',
  'title:stroke': 'One field. Also abstract:, author:, journal: and keyword:',
  'type:review NOT language:english': 'Publication type and language',
  'Hip Fractures/': 'This subject heading, without narrower ones. For any heading with the word: heading:fractures',
  'stroke[tiab]': 'Common fields of PubMed, Ovid, Scopus and Web of Science work too',
  'year:2015-2020': 'Published in these years',
  'Lund et al. 2020': 'A citation. A whole title, reference, DOI or PubMed ID works too',
};

type Malformed = Schemas['Malformed'];

/** The server's refusal of a query that it cannot read. */
export function syntaxErrorOf(error: unknown): Malformed | undefined {
  const problem = problemOf(error, 'Malformed');
  return problem?.parameter === 'query' ? problem : undefined;
}

function selectCulprit(input: HTMLInputElement, { position, length = 0 }: Malformed): void {
  if (!position) return;
  const unitsBefore = (characters: number) => [...input.value].slice(0, characters).join('').length;
  input.focus();
  input.setSelectionRange(unitsBefore(position - 1), unitsBefore(position - 1 + length));
}

/** For a pasted title, whose punctuation and small words are no operators. */
const asPhrase = (text: string): string => `"${text.replace(/[^\p{L}\p{M}\p{N}]+/gu, ' ').trim()}"`;

type Props = { query?: string; error?: Malformed; onSearch: (query: string) => void };

export function SearchBox({ query = '', error, onSearch }: Props) {
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (error && input.current?.value === query) selectCulprit(input.current, error);
  }, [error, query]);
  return (
    <div class="stack tight study-search">
      <Form inline submit="Search" onSubmit={(data) => onSearch(textOf(data, 'query'))}>
        <input
          class="grow"
          aria-label={LABEL}
          placeholder={LABEL}
          ref={input}
          key={query}
          type="search"
          name="query"
          defaultValue={query}
          aria-invalid={!!error}
        />
      </Form>
      {error && (
        <Note tone="bad">
          <span class="grow">{error.detail}</span>
          <Button onClick={() => onSearch(asPhrase(query))}>Find it as one phrase</Button>
        </Note>
      )}
      <details class="search-tips">
        <summary>Search tips</summary>
        <dl>
          {Object.entries(EXAMPLES).flatMap(([example, meaning]) => [
            <dt>
              <code>{example}</code>
            </dt>,
            <dd>{meaning}</dd>,
          ])}
        </dl>
      </details>
    </div>
  );
}
