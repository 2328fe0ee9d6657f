// One study, as a set of cards.
import { useProject } from '../../api/context';
import { FilesCard } from '../../components/full-texts/files-card';
import { RetrievalStatus } from '../../components/prisma/retrieval-status';
import { ReportsCard } from '../../components/prisma/reports-card';
import { StudyText } from '../../components/study/study';
import { FullText } from '../../components/viewer/full-text';
import { useReadableFiles } from '../../components/viewer/use-readable-files';
import { Card, Loaded, Note, Page } from '../../ui/layout';
import { useGet } from '../../api/query';
import { AnswersCard } from './answers-card';
import { ColleaguesWork } from './colleagues-work';
import { HistoryCard } from './history-card';
import { ManageCard } from './manage-card';
import { OwnAnswersCard } from './own-answers-card';
import { StageCard } from './stage-card';
import { StudyTags } from '../../components/study/study-tags';

export function StudyPage({ study: id }: { study: string }) {
  const { stages, link, hasRole, archived } = useProject();
  const page = useGet('/studies/{study}', { study: id }, { details: true });
  const removed = page.value?.removed;
  const files = useReadableFiles(id, true);
  // The files decide the layout, which must not jump under the pointer.
  const isLaidOut = files.value || files.error;
  const hasPdf = files.value?.some(({ mediaType }) => mediaType === 'application/pdf');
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
      <Loaded from={isLaidOut ? page : { ...page, value: undefined }}>
        {(study) => (
          <div class={hasPdf ? 'columns study-home' : undefined}>
            {hasPdf && (
              <>
                <StudyText study={study} />
                <div class="stack study-source">
                  <FullText study={id} withLinked />
                </div>
              </>
            )}
            <div class="stack">
              <div class="columns reading">
                <div class="stack">
                  {!hasPdf && <StudyText study={study} />}
                  {forms.map((stage) => (
                    <>
                      <AnswersCard stage={stage} study={study} />
                      <OwnAnswersCard stage={stage} study={study} />
                    </>
                  ))}
                  {!removed && stages.map((stage) => <ColleaguesWork key={stage.id} stage={stage} study={study} />)}
                  {!hasPdf && <HistoryCard study={study} />}
                </div>
                <div class="stack">
                  <FilesCard study={id} />
                  {!removed && <ReportsCard study={id} />}
                  {!removed && stages.map((stage) => <StageCard stage={stage} study={study} />)}
                  {!removed && (
                    <Card title="Tags">
                      <StudyTags study={id} />
                    </Card>
                  )}
                  {!removed && !archived && hasRole('admin', 'reviewer') && (
                    <Card title="Retrieval">
                      <RetrievalStatus study={id} />
                    </Card>
                  )}
                  {!archived && hasRole('admin') && <ManageCard study={study} />}
                </div>
              </div>
              {hasPdf && <HistoryCard study={study} />}
            </div>
          </div>
        )}
      </Loaded>
    </Page>
  );
}
