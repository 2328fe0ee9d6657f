// Asks once which way an unconfirmed analysis is better.
import { useProject } from '../../../api/context';
import {
  publishOutcomes,
  storedOutcomes,
  useCompletedStage,
  useFormOutcomes,
} from '../../../components/outcome-list/form-outcomes';
import { checkedOutcomes } from '../../../components/outcome-list/listed-outcome';
import { ErrorNote } from '../../../ui/layout';
import { useUpdate, type Result } from '../result/use-result';
import type { Sorting } from '../sorting/sorting';
import { treatedGroupText } from '../wording';
import { unconfirmedOutcomes } from './home';
import { MeaningForm, type Answer } from './meaning-form';

export function MeaningQuestion({ result, sorting }: { result: Result; sorting: Sorting }) {
  const { api, hasRole } = useProject();
  const { definition } = result.analysis;
  const update = useUpdate(result);
  const { value: list, error } = useFormOutcomes(definition.formId);
  const completed = useCompletedStage(definition.formId);
  if (!list) return <ErrorNote error={error} />;
  const [listed] = hasRole('admin') && !completed ? unconfirmedOutcomes(definition, list.outcomes) : [];

  async function store(answer: Answer) {
    if (!list || !listed) return update('event' in answer ? answer : { better: answer.direction });
    const changed = checkedOutcomes([{ ...listed, outcome: { ...listed.outcome, ...answer } }])[0]!;
    const outcomes = list.outcomes.map((each) => (each === listed ? changed : each));
    return publishOutcomes(api, list, await storedOutcomes(api, list, outcomes));
  }

  return (
    <MeaningForm
      key={listed?.id}
      definition={definition}
      outcome={listed?.label ?? definition.outcomes.join(', ')}
      group={treatedGroupText(definition, sorting)}
      home={listed ? 'in the Protocol, for every analysis of this outcome' : 'with this analysis'}
      onSubmit={store}
      onNeither={() => update({ neitherBetter: true })}
    />
  );
}
