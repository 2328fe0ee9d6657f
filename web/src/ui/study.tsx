import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { Highlighted, type Matcher } from './highlighted';
import { titleOf } from './format';

type Study = Schemas['StudyRow'];

export const citation = (study: Pick<Study, 'authors' | 'journal' | 'year'>): string =>
  [study.authors, study.journal, study.year].filter(Boolean).join(' · ');

type Props = {
  study: Study;
  /** Finds the terms to highlight. */
  matcher?: Matcher;
  /** Shown under the title, such as tags. */
  children?: ComponentChildren;
};

export function StudyText({ study, matcher, children }: Props) {
  const links = [
    [`DOI ${study.doi}`, study.doi && `https://doi.org/${study.doi.split('/').map(encodeURIComponent).join('/')}`],
    [`PubMed ${study.pmid}`, study.pmid && `https://pubmed.ncbi.nlm.nih.gov/${encodeURIComponent(study.pmid)}/`],
    ['Full text', /^https?:\/\//i.test(study.url ?? '') ? study.url : null],
  ];
  return (
    <article class="card stack study" tabIndex={0}>
      <h2 dir="auto" aria-live="polite" aria-atomic>
        <Highlighted text={titleOf(study)} matcher={matcher} />
      </h2>
      {children}
      <p class="muted">{citation(study)}</p>
      {study.abstract ? (
        <p class="abstract" dir="auto">
          <Highlighted text={study.abstract} matcher={matcher} />
        </p>
      ) : (
        <p class="muted">This record has no abstract.</p>
      )}
      {study.keywords && (
        <small>
          Keywords: <Highlighted text={study.keywords} matcher={matcher} />
        </small>
      )}
      <div class="row">
        {links.map(
          ([label, href]) =>
            href && (
              <a href={href} target="_blank" rel="noreferrer">
                {label}
              </a>
            ),
        )}
      </div>
    </article>
  );
}
