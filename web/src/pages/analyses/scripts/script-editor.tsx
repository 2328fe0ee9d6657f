import { useGet } from '../../../api/query';
import { useRestrictionText } from '../../../components/plots/use-restriction-text';
import { Empty, Loaded } from '../../../ui/layout';
import type { EditorProps } from '../syntheses/kind';
import { usePublishedForms, type PublishedForm } from '../syntheses/use-published-forms';
import { exportsOf, type Exportable } from './inputs';
import { ScriptForm } from './script-form';

export function ScriptEditor(props: EditorProps) {
  const list = useGet('/analyses', {});
  const analyses = list.value?.items ?? [];
  const { nameOf } = useRestrictionText(analyses);
  const published = usePublishedForms();
  function editor(forms: PublishedForm[]) {
    const exportable: Exportable = {
      analyses: analyses.map((each) => [each.id, nameOf(each)]),
      forms: forms.map(({ id, name }) => [id, name]),
    };
    if (!props.stored && exportsOf(exportable).length === 0)
      return <Empty>A script reads extracted data, so a stage needs a published extraction form first.</Empty>;
    return <ScriptForm {...props} exportable={exportable} />;
  }
  return <Loaded from={list}>{() => <Loaded from={published}>{editor}</Loaded>}</Loaded>;
}
