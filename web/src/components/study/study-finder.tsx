import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { citation } from './study';
import { Field, Form, textOf } from '../../ui/controls';
import { titleOf } from '../../rules/format';
import { PagedList } from '../../ui/layout';

/** Searches the studies, and shows `children` beside each that is found. */
export function StudyFinder({ children }: { children: (study: Schemas['SearchHit']) => ComponentChildren }) {
  const { api } = useProject();
  const [q, setQ] = useState('');
  return (
    <>
      <Form inline submit="Find" onSubmit={(data) => setQ(textOf(data, 'q'))}>
        <Field label="Find the study by title, author or DOI">
          <input type="search" name="q" required />
        </Field>
      </Form>
      {q && (
        <PagedList key={q} load={(page) => api.get('/search', {}, { ...page, q })} empty="No study matches.">
          {(study) => (
            <>
              <div class="grow">
                <p>{titleOf(study)}</p>
                <small class="clamped">{citation(study)}</small>
                {study.doi && <small>DOI {study.doi}</small>}
              </div>
              {study.removed ? <small>Removed or merged</small> : children(study)}
            </>
          )}
        </PagedList>
      )}
    </>
  );
}
