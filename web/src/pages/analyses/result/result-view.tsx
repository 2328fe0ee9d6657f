import { useProject } from '../../../api/context';
import { useGet } from '../../../api/query';
import { Button } from '../../../ui/controls';
import { useNavigate } from '../../../ui/hooks';
import { Card, Loaded } from '../../../ui/layout';
import type { Sorting } from '../sorting/sorting';
import type { Analysis } from '../definition';
import { explainStale } from '../../../api/failure';
import { MeaningQuestion } from '../meaning/meaning-question';
import { StudyLists } from '../studies/study-lists';
import { comparisonText } from '../wording';
import { DoubtsNote } from './doubts-note';
import { Figures } from './figures';
import { PaperCard } from './paper-card';
import { Summary } from './summary';
import { UnclearNames } from './unclear-names';

export function ResultView({ analysis, sorting }: { analysis: Analysis; sorting: Sorting }) {
  const { api, link, archived } = useProject();
  const navigate = useNavigate();
  const { id, version, definition } = analysis;
  const result = useGet('/analyses/{analysis}/result', { analysis: id });

  async function remove() {
    // The address of the first analysis does not change, so that page needs the refresh.
    const refresh = !location.hash.includes(id);
    await api
      .post('/analyses/{analysis}/delete', { analysis: id }, { baseVersion: version }, { refresh })
      .catch(explainStale);
    navigate(link('analyses'), 'replace');
  }

  const actions = !archived && (
    <div class="row tight">
      <a class="button quiet" href={link('analyses', id, 'edit')}>
        Edit
      </a>
      <a class="button quiet" href={link('analyses', `new?copy=${id}`)}>
        Copy
      </a>
      <Button kind="quiet" confirm={`Delete “${definition.name}”? The extracted data stay.`} onClick={remove}>
        Delete
      </Button>
    </div>
  );
  return (
    <>
      <Card
        title={[result.value?.title ?? definition.name, comparisonText(definition, sorting)].filter(Boolean).join(': ')}
        actions={actions}
      >
        <Loaded from={result}>
          {(value) => (
            <>
              <Summary result={value} />
              <DoubtsNote result={value} />
              <UnclearNames result={value} />
              {value.lacksDirection && !archived && <MeaningQuestion result={value} sorting={sorting} />}
              {value.rows.length > 0 && <Figures result={value} />}
            </>
          )}
        </Loaded>
      </Card>
      {result.value && (
        <>
          <StudyLists result={result.value} sorting={sorting} />
          <PaperCard result={result.value} />
        </>
      )}
    </>
  );
}
