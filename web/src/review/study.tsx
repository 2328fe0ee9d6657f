import type { Schemas } from '@evidenced/client';
import { titleOf } from '../ui/format';

type Study = Schemas['StudyRow'];

export const citation = (study: Study): string =>
  [study.authors, study.journal, study.year].filter(Boolean).join(' · ');

export function StudyText({ study }: { study: Study }) {
  const links = [
    [`DOI ${study.doi}`, study.doi && `https://doi.org/${study.doi.split('/').map(encodeURIComponent).join('/')}`],
    [`PubMed ${study.pmid}`, study.pmid && `https://pubmed.ncbi.nlm.nih.gov/${encodeURIComponent(study.pmid)}/`],
    ['Full text', /^https?:\/\//i.test(study.url ?? '') ? study.url : null],
  ];
  return (
    <article class="card stack study" tabIndex={0}>
      <h2 dir="auto">{titleOf(study)}</h2>
      <p class="muted">{citation(study)}</p>
      {study.abstract ? (
        <p class="abstract" dir="auto">
          {study.abstract}
        </p>
      ) : (
        <p class="muted">This record has no abstract.</p>
      )}
      {study.keywords && <small>Keywords: {study.keywords}</small>}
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
