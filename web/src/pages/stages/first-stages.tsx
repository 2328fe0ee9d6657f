// Sets up a project that has no stages, starting from the scope that its protocol states.
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { useTemplates } from '../../api/templates';
import { ReviewForm } from '../../components/stages/review-form';
import { reviewSetup, scopeOf, type Plan } from '../../rules/templates';
import { Loaded } from '../../ui/layout';

export function FirstStages() {
  const { api } = useProject();
  const templates = useTemplates(api.client);
  const protocol = useGet('/protocol', {});

  async function setUp(plan: Plan) {
    const { version, statements } = await api.get('/protocol', {});
    await api.post('/protocol', {}, { baseVersion: version, statements: { ...statements, ...scopeOf(plan) } });
    await api.post('/setup', {}, reviewSetup(plan));
  }

  return (
    <Loaded from={protocol}>
      {({ statements }) => (
        <Loaded from={templates}>
          {(loaded) => (
            <ReviewForm templates={loaded} stated={statements} submit="Add screening and extraction" onSubmit={setUp} />
          )}
        </Loaded>
      )}
    </Loaded>
  );
}
