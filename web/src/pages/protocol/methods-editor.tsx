import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { Terms } from '../../components/terms/terms';
import { count } from '../../rules/format';
import { methodTerms } from '../../rules/statistical-terms';
import { Choice } from '../../ui/controls';
import { Select } from '../../ui/select';
import { MODELS, RATIO_TESTS, TRIM_AND_FILL } from '../../rules/model-names';
import { hasRandomEffects, MODEL_CHOICES, type Methods } from './methods';
import { PassageForm } from './passage-form';

type Props = { stored: Methods; ownModelCount: number; onClose: () => void };

export function MethodsEditor({ stored, ownModelCount, onClose }: Props) {
  const { api } = useProject();
  // After a refusal only what was changed here is applied to the latest methods, so a colleague's other changes stay.
  const [opened, setOpened] = useState<Methods | undefined>(stored);
  const [changes, setChanges] = useState<Partial<Methods>>({});
  const methods = { ...(opened ?? stored), ...changes };
  const [changesAll, setChangesAll] = useState(false);
  const change = (members: Partial<Methods>) => setChanges({ ...changes, ...members });
  const flag = (key: 'hartungKnapp' | 'regressionTest' | 'beggTest', label: string) => (
    <Choice checked={methods[key] ?? false} onChange={() => change({ [key]: !methods[key] })}>
      {label}
    </Choice>
  );
  async function save() {
    const chosen = { ...methods, hartungKnapp: hasRandomEffects(methods) && methods.hartungKnapp };
    await api.post('/protocol/methods', {}, { methods: chosen, changesAll }).catch((error: unknown) => {
      setOpened(undefined);
      explainStale(error);
    });
    onClose();
  }
  return (
    <PassageForm isUnsaved={Object.keys(changes).length > 0} onSave={save} onCancel={onClose}>
      <Select
        label="Model"
        hint="Analyses with the present model and interval change with it, and so do their results."
        options={MODEL_CHOICES.map((model) => [model, MODELS[model]])}
        value={methods.model}
        onChange={(model) => model && change({ model })}
      />
      {hasRandomEffects(methods) && flag('hartungKnapp', 'Hartung-Knapp interval')}
      <Terms of={methodTerms(methods.model, hasRandomEffects(methods) && methods.hartungKnapp)} />
      {ownModelCount > 0 && (
        <Choice checked={changesAll} onChange={() => setChangesAll(!changesAll)}>
          Also change the {count(ownModelCount, 'analysis that has', 'analyses that have')} another model or interval
        </Choice>
      )}
      <fieldset class="stack">
        <legend>With a funnel plot, from ten studies</legend>
        {flag('regressionTest', 'Regression test (Egger’s, Peters’ or Pustejovsky–Rodgers)')}
        {methods.regressionTest && (
          <Select
            label="For odds and risk ratios"
            hint="With these, Egger’s test often finds asymmetry where no study is missing."
            none="As each analysis says"
            options={Object.entries(RATIO_TESTS)}
            value={methods.ratioTest}
            onChange={(ratioTest) => change({ ratioTest })}
          />
        )}
        {flag('beggTest', 'Begg’s test')}
        <Select
          label="Trim and fill"
          hint="With SMDs, this and Begg’s test often find asymmetry where no study is missing."
          none="Not used"
          options={Object.entries(TRIM_AND_FILL)}
          value={methods.trimAndFill}
          onChange={(trimAndFill) => change({ trimAndFill })}
        />
      </fieldset>
    </PassageForm>
  );
}
