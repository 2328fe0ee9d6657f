// One study, as a set of cards.
import { useEffect } from 'preact/hooks';
import { useFreshProject } from '../../api/context';
import { FilesCard } from '../../components/full-texts/files-card';
import { RetrievalStatus } from '../../components/prisma/retrieval-status';
import { useStudy } from '../../components/study/study-link';
import { ReportsCard } from '../../components/prisma/reports-card';
import { StudyText } from '../../components/study/study';
import { Card, Loaded, Note, Page } from '../../ui/layout';
import { useRead } from '../../api/query';
import { AnswersCard } from './answers-card';
import { HistoryCard } from './history-card';
import { ManageCard } from './manage-card';
import { StageCard } from './stage-card';
import { StudyTags } from '../../components/study/study-tags';

export function StudyPage({ study: id }: { study: string }) {
  const { api, stages, link, hasRole, archived } = useFreshProject();
  const page = useRead(['study page', id], () => api.get('/studies/{study}', { study: id }, { details: true }));
  // RetrievalStatus reads this again after a change, which can move the study between stages.
  const record = useStudy(id);
  useEffect(() => {
    if (page.value && record.value && record.value.retrieval !== page.value.retrieval) void page.reload();
  }, [record.value?.retrieval]);
  const reload = async () => void (await Promise.all([page.reload(), record.reload()]));
  const removed = page.value?.removed;
  const forms = stages.filter(
    ({ formId }, at) => formId && stages.findIndex((other) => other.formId === formId) === at,
  );
  return (
    <Page title="Study">
      {removed && (
        <Note tone="warn">
          {removed.mergedInto ? (
            <a href={link('studies', removed.mergedInto)}>Merged into another study</a>
          ) : (
            `Removed: ${removed.reason}`
          )}
        </Note>
      )}
      <Loaded from={page}>
        {(study) => (
          <div class="columns reading">
            <div class="stack">
              <StudyText study={study} />
              {forms.map((stage) => (
                <AnswersCard stage={stage} study={study} />
              ))}
              <HistoryCard study={study} />
            </div>
            <div class="stack">
              <FilesCard study={id} onRetrieved={reload} />
              {!removed && <ReportsCard study={id} onChanged={reload} />}
              {!removed && stages.map((stage) => <StageCard stage={stage} study={study} />)}
              {!removed && (
                <Card title="Tags">
                  <StudyTags key={study.aliases?.length} study={id} />
                </Card>
              )}
              {!removed && !archived && hasRole('admin', 'reviewer') && (
                <Card title="Retrieval">
                  <RetrievalStatus study={id} />
                </Card>
              )}
              {!archived && hasRole('admin') && <ManageCard study={study} onChanged={reload} />}
            </div>
          </div>
        )}
      </Loaded>
    </Page>
  );
}
