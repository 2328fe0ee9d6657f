import { NameField, saveName, type User } from '../../components/account/user';
import { useTemplates } from '../../api/templates';
import { ReviewForm } from '../../components/stages/review-form';
import { newReview, type Plan } from '../../rules/templates';
import { command } from '../../api/commands';
import { projectLink } from '../../api/context';
import { Field, textOf } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Card, Loaded, Page } from '../../ui/layout';

export function NewProjectPage(user: User) {
  const templates = useTemplates(user.client);
  const navigate = useNavigate();
  async function create(plan: Plan, data: FormData) {
    await saveName(user, data);
    const reviews = plan.team.consensus || data.has('alsoReviews');
    const review = newReview({
      ...plan,
      name: textOf(data, 'name'),
      roles: reviews ? ['admin', 'reviewer'] : ['admin'],
    });
    // During an upgrade this may reach the previous release, which needs to be told.
    const body = { ...review, blinding: 'strict' };
    const { id } = await command<{ id: string }>(
      { label: `Create “${body.name}”`, path: '/v1/projects', body },
      { resultPage: '#/' },
    );
    navigate(projectLink(id));
  }
  return (
    <Page
      title="New project"
      lead="It starts with title and abstract screening, full-text screening, and an extraction form. Criteria and outcomes can be added later."
    >
      <Card>
        <Loaded from={templates}>
          {(loaded) => (
            <ReviewForm
              templates={loaded}
              submit="Create project"
              onSubmit={create}
              first={
                <Field label="Title of the review">
                  <input name="name" required />
                </Field>
              }
              forLargeTeam={
                <label class="choice">
                  <input type="checkbox" name="alsoReviews" defaultChecked />
                  <span>I will screen and extract too</span>
                </label>
              }
            >
              {!user.me.name && <NameField me={user.me} />}
            </ReviewForm>
          )}
        </Loaded>
      </Card>
    </Page>
  );
}
