import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Field, Form, textOf } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';
import { Card, Page } from '../../ui/layout';
import { useRead, useAll } from '../../api/query';
import { readTeamSize } from '../../components/stages/stage-team';
import { lastScreening } from '../../components/study/filters';
import { StudySourceField } from './study-source-field';
import { takingFrom } from '../../rules/stage-source';
import { agreementOf, inheritedSize, type TeamSize } from '../../rules/team-size';
import { maybeRuleOf } from '../../rules/templates';
import { TeamSizePicker } from '../../components/stages/team-size-picker';

export function NewStagePage() {
  const { api, link, stages } = useProject();
  const navigate = useNavigate();
  const forms = useAll('/forms', {});
  const [formId, setFormId] = useState('');
  const [source, setSource] = useState(lastScreening(stages)?.profileId ?? '');
  const [chosen, setSize] = useState<TeamSize>();
  const usual = useRead(['team size', stages[0]?.id], () => readTeamSize(api, stages[0]!), {
    enabled: stages.length > 0,
  });
  const size = chosen ?? inheritedSize(usual.value);

  async function create(data: FormData) {
    const name = textOf(data, 'name');
    const agreement = { ...agreementOf(size), ...maybeRuleOf(source !== '') };
    const work = formId ? { formId } : { profile: { agreement } };
    const { id } = await api.post(
      '/stages',
      {},
      { name, ...work, ...takingFrom(source) },
      { resultPage: link('stages') },
    );
    navigate(link('stages', id));
  }

  return (
    <Page title="New stage" lead="For example a second screening, or a risk of bias form.">
      <Card>
        <Form submit="Add the stage" onSubmit={create}>
          <Field label="Name of the stage">
            <input name="name" required />
          </Field>
          <Field label="What reviewers do" hint="Write criteria and build forms under “Protocol”.">
            <select value={formId} onChange={(event) => setFormId(event.currentTarget.value)}>
              <option value="">Include or exclude studies</option>
              {forms.value?.map(({ id, name }) => (
                <option value={id}>Fill in “{name}”</option>
              ))}
            </select>
          </Field>
          <StudySourceField source={source} onChange={setSource} />
          {!formId && <TeamSizePicker legend="Who reviews this stage?" size={size} onChange={setSize} />}
        </Form>
      </Card>
    </Page>
  );
}
