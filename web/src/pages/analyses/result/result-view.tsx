import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useProject } from '../../../api/context';
import { useGet } from '../../../api/query';
import { Button } from '../../../ui/controls';
import { useNavigate } from '../../../ui/hooks';
import { Loaded } from '../../../ui/layout';
import { Dropdown } from '../../../ui/dropdown';
import { Icon } from '../../../ui/icon';
import { numberedName } from '../../../rules/analysis-number';
import type { Conclusion } from '../../../rules/conclusions';
import type { Sorting } from '../sorting/sorting';
import type { Analysis } from '../definition';
import { NumberedTitle } from '../numbered-title';
import { explainStale } from '../../../api/failure';
import { MeaningQuestion } from '../meaning/meaning-question';
import { StudyLists } from '../studies/study-lists';
import { comparisonText } from '../wording';
import { CriticalRiskNote } from './critical-risk-note';
import { DoubtsNote } from './doubts-note';
import { Figures } from './figures';
import { PaperCard } from './paper-card';
import { PlannedArms } from './planned-arms';
import { ResultDownloads } from './result-downloads';
import { Summary } from './summary';
import { UnclearNames } from './unclear-names';

const LOSES_ROW = 'Its row in the summary of findings loses its numbers, and must be rated again. ';

type Props = {
  analysis: Analysis;
  sorting: Sorting;
  conclusions: Conclusion[];
  checks?: Schemas['ReviewChecks'];
  /** Follows the studies. */
  children: ComponentChildren;
};

export function ResultView({ analysis, sorting, conclusions, checks, children }: Props) {
  const { api, link, archived } = useProject();
  const navigate = useNavigate();
  const { id, version, definition } = analysis;
  const result = useGet('/analyses/{analysis}/result', { analysis: id });
  const tables = useGet('/grade-tables', {}).value?.items;
  const isSummarised = tables?.some((table) => table.definition.rows.some(({ analysisId }) => analysisId === id));

  async function remove() {
    // The address of the first analysis does not change, so that page needs the refresh.
    const refresh = !location.hash.includes(id);
    await api
      .post('/analyses/{analysis}/delete', { analysis: id }, { baseVersion: version }, { refresh })
      .catch(explainStale);
    navigate(link('analyses'), 'replace');
  }

  const title = [result.value?.title ?? definition.name, comparisonText(definition, sorting)]
    .filter(Boolean)
    .join(': ');
  // The two are read apart, and a number may have been corrected in between.
  const conclusion = conclusions.find(
    ({ analysisId, pooled }) =>
      analysisId === id && Number(pooled?.estimate) === Number(result.value?.pooled?.estimate),
  );
  return (
    <>
      <section class="stack analysis">
        <div class="row tight">
          <h2 class="eyebrow grow">
            <NumberedTitle analysis={analysis} title={title} />
          </h2>
          {!archived && (
            <a class="button quiet" href={link('analyses', id, 'edit')}>
              <Icon name="edit" /> Edit
            </a>
          )}
          {result.value && <ResultDownloads result={result.value} />}
          {!archived && (
            <Dropdown
              kind="quiet"
              label={
                <>
                  <Icon name="more" /> <span class="visually-hidden">More</span>
                </>
              }
            >
              <a href={link('analyses', `new?copy=${id}`)}>Copy</a>
              <Button
                confirm={`Delete “${numberedName(analysis)}”? ${isSummarised ? LOSES_ROW : ''}The extracted data stay.`}
                onClick={remove}
              >
                Delete
              </Button>
            </Dropdown>
          )}
        </div>
        <Loaded from={result}>
          {(value) => (
            <>
              <Summary result={value} conclusion={conclusion} checks={checks} />
              <DoubtsNote result={value} />
              <CriticalRiskNote result={value} />
              <UnclearNames result={value} />
              {sorting.arms.length === 0 && definition.comparatorId && !archived && <PlannedArms />}
              {value.lacksDirection && !archived && <MeaningQuestion result={value} sorting={sorting} />}
              {value.rows.length > 0 && <Figures result={value} />}
            </>
          )}
        </Loaded>
      </section>
      {result.value && <StudyLists result={result.value} sorting={sorting} />}
      {children}
      {result.value && <PaperCard result={result.value} />}
    </>
  );
}
