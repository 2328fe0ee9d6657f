import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Field } from '../../ui/controls';
import { Card, Page, PagedList } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { QUERY_STATES, QueryItem } from './query-item';
import { StudyFinder } from '../../components/study/study-finder';

export function QueriesPage() {
  const { api, link, stages } = useProject();
  const [{ state = 'open' }, setState] = useQueryState();
  const extractions = stages.filter(({ formId }) => formId);
  const queryState = (state in QUERY_STATES ? state : 'open') as Schemas['QueryState'];
  return (
    <Page
      title="Queries"
      lead="A query questions a final answer. If it is accepted, the study is compared again."
      actions={
        <Field label="Show">
          <select value={queryState} onChange={(event) => setState({ state: event.currentTarget.value })}>
            {Object.entries(QUERY_STATES).map(([value, [label]]) => (
              <option value={value}>{label}</option>
            ))}
          </select>
        </Field>
      }
    >
      {extractions.map((stage) => (
        <Card key={stage.id} title={stage.name}>
          <PagedList
            key={queryState}
            load={(page) => api.get('/forms/{form}/queries', { form: stage.formId! }, { ...page, queryState })}
            empty="There are no such queries."
          >
            {(query) => <QueryItem stage={stage} query={query} onResolved={(now) => setState({ state: now })} />}
          </PagedList>
        </Card>
      ))}
      <Card title="Raise a query">
        <StudyFinder>
          {(study) =>
            extractions.map(({ id, name }) => (
              <a class="button" href={link('queries', id, study.id)}>
                {name}
              </a>
            ))
          }
        </StudyFinder>
      </Card>
    </Page>
  );
}
