import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { measureOf, modelOf, proposedMethods } from '../../../rules/analysis';
import { basisOfAnalysis } from '../../../rules/outcome-meaning';
import { Button } from '../../../ui/controls';
import { useAction, useNavigate } from '../../../ui/hooks';
import { Card, ErrorNote, Note } from '../../../ui/layout';
import { useUnsent } from '../../../ui/unsent';
import { ConversionFields } from '../conversions/conversion-fields';
import { withPlainConversions } from '../conversions/conversions';
import { RestrictionFields } from '../restrictions/restriction-fields';
import { withPlainRanges } from '../restrictions/ranges';
import { withSortedNames } from '../sorting/names';
import { SuggestedArms } from '../sorting/suggested-arms';
import {
  absentSettings,
  applicable,
  combined,
  withIds,
  withPlainAxis,
  type Analysis,
  type Definition,
} from '../definition';
import { NoData } from '../proposals/no-data';
import { editedName, sentName } from '../numbering';
import { explainStale } from '../../../api/failure';
import { ChangedNote } from './changed-note';
import { ComparisonFields } from './comparison-fields';
import { MeaningFields } from './meaning-fields';
import { MoreFields } from './more-fields';
import { NameFields } from './name-fields';
import { OutcomeFields } from './outcome-fields';
import { PlotFields } from './plot-fields';
import { RegressionFields } from './regression-fields';
import { UnitFields } from './unit-fields';

type Props = { source?: string; isCopy: boolean; list: Schemas['AnalysisList']; survey: Schemas['AnalysisProposals'] };
/** `base` is the version that Save replaces. `number` and `isNameTyped` are absent until the person types there. */
type Draft = { base?: Analysis; input: Definition; number?: string; isNameTyped?: boolean };

function firstDraft({ source, isCopy, list, survey }: Props, stored?: Analysis): Draft | undefined {
  const input = stored && withSortedNames(stored.definition, survey.outcomeSorting);
  if (input && isCopy) return { input: { ...input, name: `${editedName(input.name, stored)} (copy)` } };
  if (source) return input && { base: stored, input };
  const form = survey.forms.find(({ outcomes }) => outcomes.length > 0);
  if (!form) return undefined;
  const { biasFormId } = form;
  const { model, hartungKnapp } = list.methods ?? {};
  const blank: Definition = {
    name: '',
    formId: form.id,
    biasFormId,
    measure: 'RR',
    outcomes: [],
    times: [],
    model,
    hartungKnapp,
  };
  return { input: { ...blank, ...proposedMethods(blank, list.methods) } };
}

/** As in a proposal, proportions get the GLMM in place of REML. */
function withProposedModel(input: Definition, change: Partial<Definition>): Partial<Definition> {
  const next = { ...input, ...change };
  const takesGlmm = change.measure && measureOf(next).source === 'proportion' && modelOf(next) === 'reml';
  return takesGlmm ? { ...change, glmm: true } : change;
}

/** A test that was only proposed follows the measure. */
function changed(input: Definition, change: Partial<Definition>, { methods }: Schemas['AnalysisList']): Definition {
  const next = { ...input, ...change };
  const testOf = (definition: Definition) => proposedMethods(definition, methods).asymmetryTest;
  const follows = change.measure && input.asymmetryTest === testOf(input);
  return follows ? { ...next, asymmetryTest: testOf(next) } : next;
}

export function Editor(props: Props) {
  const { source, isCopy, list, survey } = props;
  const { api, link } = useProject();
  const navigate = useNavigate();
  const action = useAction();
  const [unsent, setUnsent] = useUnsent<Draft>(`analysis ${isCopy ? 'from ' : ''}${source ?? 'nothing'}`);
  const stored = list.items.find(({ id }) => id === source);
  const draft = unsent ?? firstDraft(props, stored);
  if (!draft)
    return source ? <Note tone="warn">This analysis no longer exists.</Note> : <NoData forms={survey.forms} />;
  const { base, input, isNameTyped, number = base?.number ?? '' } = draft;
  const definition = applicable(input);
  const name = isNameTyped ? definition.name : editedName(definition.name, base);
  const suggested = !source && survey.arms.some((arm) => arm.new) ? survey.sorting : undefined;
  const draftWith = (change: Partial<Definition>): Draft => ({
    ...draft,
    input: withIds(changed(input, source ? change : withProposedModel(input, change), list), survey.forms),
  });
  const onChange = (change: Partial<Definition>) => setUnsent(draftWith(change));
  const fields = { definition, survey, onChange };

  function leave(to?: { id: string }) {
    setUnsent(undefined);
    navigate(to ? link('analyses', to.id) : link('analyses'));
  }

  function save(event: Event) {
    event.preventDefault();
    const sent = withPlainConversions(withPlainRanges(withPlainAxis(definition)));
    const clear = absentSettings(sent);
    // A new analysis takes the review's model unless it has one. The editor has no field for the critical risk.
    const declined = clear.filter((setting) => setting !== 'model' && setting !== 'criticalRisk');
    const typed = number.trim() || undefined;
    const renumbers = typed !== base?.number;
    const send = () =>
      base && stored
        ? api.post(
            '/analyses/{analysis}',
            { analysis: base.id },
            {
              baseVersion: base.version,
              definition: isNameTyped ? { ...sent, name: sentName(name, base) } : sent,
              number: renumbers ? typed : undefined,
              clear: renumbers && !typed ? [...clear, 'number'] : clear,
            },
            { refresh: false },
          )
        : api.post(
            '/analyses',
            {},
            {
              definition: { ...sent, name },
              number: typed,
              clear: declined,
              sorting: suggested,
            },
            { refresh: false },
          );
    void action.run(() => send().then(leave, explainStale));
  }

  return (
    <form class="stack" data-unguarded onSubmit={save}>
      {suggested && <SuggestedArms sorting={suggested} arms={survey.arms} />}
      <fieldset disabled={action.busy}>
        <Card>
          <NameFields
            name={name}
            number={number}
            error={action.error}
            onName={(name) => setUnsent({ ...draftWith({ name }), isNameTyped: true })}
            onNumber={(next) => setUnsent({ ...draft, number: next })}
          />
          <ComparisonFields {...fields} sorting={suggested ?? list.sorting} />
          <OutcomeFields {...fields} />
          <UnitFields {...fields} />
          {basisOfAnalysis(definition) === 'event' && <MeaningFields {...fields} sorting={suggested ?? list.sorting} />}
          <MoreFields {...fields} sorting={suggested ?? list.sorting} />
          <RestrictionFields {...fields} />
          <ConversionFields {...fields} stored={stored} />
          <RegressionFields {...fields} />
          <PlotFields {...fields} />
        </Card>
      </fieldset>
      <div class="card row toolbar">
        {base && !stored && <Note tone="warn">Somebody has deleted this analysis. Saving creates it again.</Note>}
        {base && stored && base.version !== stored.version ? (
          <ChangedNote base={base} mine={input} theirs={stored}>
            <Button
              action={action}
              onClick={() =>
                setUnsent({ ...draft, base: stored, input: combined(base.definition, input, stored.definition) })
              }
            >
              Add my changes to theirs
            </Button>
          </ChangedNote>
        ) : (
          <ErrorNote error={action.error} />
        )}
        {unsent && <span class="status muted">Your changes are not saved yet.</span>}
        <Button action={action} onClick={() => leave(stored)}>
          Cancel
        </Button>
        <button class="primary" aria-disabled={action.busy || undefined}>
          Save and show the plot
        </button>
      </div>
    </form>
  );
}
