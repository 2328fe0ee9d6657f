import { useProject } from '../../../api/context';
import { useRead } from '../../../api/query';
import { Empty, Loaded } from '../../../ui/layout';
import type { EditorProps } from '../syntheses/kind';
import { CountForm } from './count-form';
import type { CountedForm } from './draft';

export function CountEditor(props: EditorProps) {
  const { api, stages } = useProject();
  const ids = [...new Set(stages.flatMap(({ formId }) => formId ?? []))];
  async function readForm(id: string): Promise<CountedForm[]> {
    const { name, publishedVersion } = await api.get('/forms/{form}', { form: id });
    return publishedVersion ? [{ id, name, questions: await api.questions(id, publishedVersion) }] : [];
  }
  const read = useRead(['counted forms', ids], async () => (await Promise.all(ids.map(readForm))).flat());
  return (
    <Loaded from={read}>
      {(forms) =>
        forms.length > 0 ? (
          <CountForm {...props} forms={forms} />
        ) : (
          <Empty>Studies are counted by their answers, so a stage needs a published extraction form first.</Empty>
        )
      }
    </Loaded>
  );
}
