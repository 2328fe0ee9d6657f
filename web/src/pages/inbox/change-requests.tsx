import { useProject } from '../../api/context';
import { Card, Page, PagedList } from '../../ui/layout';
import { ChangeRequestItem } from './change-request-item';
import { FrozenWork } from './frozen-work';
import { StudyFinder } from '../../components/study/study-finder';

export function ChangeRequestsPage() {
  const { api, link, stages, hasRole } = useProject();
  const completed = stages.filter(({ status }) => status === 'Completed');
  return (
    <Page
      title="Change requests"
      lead="Work in a completed stage changes only when an administrator accepts the change."
    >
      {stages.map((stage) => (
        <Card key={stage.id} title={stage.name}>
          {hasRole('admin') && stage.status === 'Completed' && <FrozenWork stage={stage} />}
          <PagedList
            load={(page) => api.get('/stages/{stage}/change-requests', { stage: stage.id }, page)}
            empty="There are no requests."
          >
            {(request) => <ChangeRequestItem stage={stage} request={request} />}
          </PagedList>
        </Card>
      ))}
      {hasRole('reviewer') && completed.length > 0 && (
        <Card title="Request a change">
          <StudyFinder>
            {(study) =>
              completed.map(({ id, name }) => (
                <a class="button" href={link('changes', id, study.id)}>
                  {name}
                </a>
              ))
            }
          </StudyFinder>
        </Card>
      )}
    </Page>
  );
}
