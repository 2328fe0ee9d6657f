import { useProject } from '../../api/context';
import { titleOf } from '../../rules/format';
import { Card, Loaded, Page, PagedList } from '../../ui/layout';
import { RetrievalStatus } from '../../components/prisma/retrieval-status';
import { StudyFinder } from '../../components/study/study-finder';
import { useLoad } from '../../ui/hooks';

/** The counts of the PRISMA flow whose studies may lack a full text. */
const LISTS = [
  ['dbr_awaiting_assessment', 'Awaiting retrieval or assessment'],
  ['other_awaiting_assessment', 'Awaiting retrieval or assessment, from other sources'],
  ['dbr_notretrieved_reports', 'Not retrieved'],
  ['other_notretrieved_reports', 'Not retrieved, from other sources'],
] as const;

export function RetrievalPage() {
  const { api, link } = useProject();
  // Each of these reads the whole project, and a row should stay in place when its status is chosen.
  const lists = useLoad(async () => {
    const { counts } = (await api.get('/prisma', {})).flow;
    return LISTS.filter(([key]) => counts.some((row) => row.key === key && row.n > row.unlisted));
  });
  return (
    <Page
      title="Retrieval"
      lead="Record the full texts that you cannot obtain. Those studies leave the later stages, and PRISMA counts them as not retrieved."
    >
      <Card>
        <StudyFinder>{({ id }) => <RetrievalStatus study={id} />}</StudyFinder>
      </Card>
      <Loaded from={lists}>
        {(shown) =>
          shown.map(([count, title]) => (
            <Card key={count} title={title}>
              <PagedList isSnapshot load={(page) => api.get('/prisma/studies', {}, { ...page, count })} empty={null}>
                {(study) => (
                  <>
                    <a class="grow" href={`${link('studies', study.studyId)}?tab=full-text`}>
                      {titleOf(study)}
                    </a>
                    <RetrievalStatus study={study.studyId} />
                  </>
                )}
              </PagedList>
            </Card>
          ))
        }
      </Loaded>
    </Page>
  );
}
