import { useProject } from '../../api/context';
import { citation } from '../../components/study/study';
import { RetrievalStatus } from '../../components/prisma/retrieval-status';
import { StudyFinder } from '../../components/study/study-finder';
import { StudyLinks } from '../../components/study/study-links';
import { Download } from '../../ui/controls';
import { titleOf } from '../../rules/format';
import { Badge, Card, Page, PagedList } from '../../ui/layout';
import { useGet } from '../../api/query';
import { AttachButton } from '../../components/full-texts/attach-button';
import { FolderCard } from './folder-card';
import { RetrievalMenu } from './retrieval-menu';
import { sizeText, useCanAttach } from '../../components/full-texts/transfer';

export function FullTextsPage() {
  const { api, link } = useProject();
  const canAttach = useCanAttach();
  const { value: storage } = useGet('/file-storage', {});
  const isAsImported = useGet('/overview', {}).value?.steps.some(
    ({ kind, asImported }) => kind === 'fullTexts' && asImported,
  );
  return (
    <Page
      title="Full texts"
      lead={
        storage &&
        `This project uses ${sizeText(storage.usedBytes)} of ${sizeText(storage.maxProjectBytes)}. A file can have up to ${sizeText(storage.maxFileBytes)}.`
      }
    >
      {canAttach && <FolderCard />}
      <Card
        title={isAsImported ? 'Imported studies' : 'Studies without a full text'}
        actions={
          <Download name="missing-full-texts.ris" load={() => api.file('/missing-full-texts.ris', {})}>
            Export as RIS
          </Download>
        }
      >
        {isAsImported && (
          <p class="muted">
            Their data came with the review, so they need no PDF. Attach one to check a study’s numbers or to quote from
            it.
          </p>
        )}
        <PagedList
          load={(page) => api.get('/missing-full-texts', {}, page)}
          empty="No study is waiting for a full text."
        >
          {(study) => (
            <>
              <div class="grow">
                <a href={`${link('studies', study.id)}?tab=full-text`}>{titleOf(study)}</a>
                <p>
                  <small>{citation(study)}</small>
                </p>
                <small class="row">
                  <StudyLinks study={study} />
                </small>
              </div>
              {study.retrieval === 'notRetrieved' && <Badge tone="warn">Not retrieved</Badge>}
              {study.retrieval === 'sought' && <Badge>Requested</Badge>}
              {study.retrieval === 'retrieved' && <Badge tone="good">Retrieved, without a PDF</Badge>}
              {canAttach && (
                <AttachButton study={study.id} kind="report">
                  Attach a PDF
                </AttachButton>
              )}
              {canAttach && <RetrievalMenu study={study} />}
            </>
          )}
        </PagedList>
      </Card>
      {canAttach && (
        <details>
          <summary>Record the retrieval of another study</summary>
          <Card>
            <StudyFinder>{({ id }) => <RetrievalStatus study={id} />}</StudyFinder>
          </Card>
        </details>
      )}
    </Page>
  );
}
