import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Terms } from '../../components/terms/terms';
import { count } from '../../rules/format';
import { methodTerms } from '../../rules/statistical-terms';
import { methodFacts, type Methods } from './methods';
import { MethodsEditor } from './methods-editor';
import { Passage } from './passage';

type Props = { methods: Methods; ownModelCount: number };

export function StatisticalMethods({ methods, ownModelCount }: Props) {
  const { archived } = useProject();
  const [isEditing, setEditing] = useState(false);
  const isChosen = methods.version > 0;
  return (
    <Passage
      action={`${isChosen ? 'Change' : 'Choose'} the methods`}
      onEdit={archived ? undefined : () => setEditing(true)}
      editor={
        isEditing && <MethodsEditor stored={methods} ownModelCount={ownModelCount} onClose={() => setEditing(false)} />
      }
    >
      <dl class="statements wide-labels">
        {Object.entries(methodFacts(methods)).map(([label, text]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      {!isChosen && <p class="muted">These are the defaults.</p>}
      {ownModelCount > 0 && (
        <p class="muted">{count(ownModelCount, 'analysis has', 'analyses have')} another model or interval.</p>
      )}
      <Terms of={methodTerms(methods.model, methods.hartungKnapp)} />
    </Passage>
  );
}
