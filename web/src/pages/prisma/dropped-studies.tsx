import { useProject } from '../../api/context';
import { titleOf } from '../../rules/format';
import { Download } from '../../ui/controls';
import { Card, PagedList } from '../../ui/layout';

export function DroppedStudies({ asOf }: { asOf?: string }) {
  const { api, link } = useProject();
  return (
    <Card
      title="No longer included"
      actions={
        <Download name="No longer included.xlsx" load={() => api.file('/exports/dropped-studies.xlsx', {}, { asOf })}>
          Download with reasons
        </Download>
      }
    >
      <p class="muted">The previous version of the review included these studies.</p>
      <PagedList load={(page) => api.get('/prisma/studies', {}, { ...page, asOf, count: 'dropped_studies' })} empty="">
        {(study) => (
          <span>
            {study.label}: <a href={link('studies', study.studyId)}>{titleOf(study)}</a>
          </span>
        )}
      </PagedList>
    </Card>
  );
}
