import { Empty, Loaded } from '../../../ui/layout';
import type { EditorProps } from '../syntheses/kind';
import { usePublishedForms } from '../syntheses/use-published-forms';
import { CountForm } from './count-form';

export function CountEditor(props: EditorProps) {
  return (
    <Loaded from={usePublishedForms()}>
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
