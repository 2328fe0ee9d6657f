import { useProject } from '../../../api/context';
import { useGet } from '../../../api/query';
import { idsOf } from '../../../rules/analysis';
import { timeProblem } from '../../../rules/time-window';
import { Button, Field, Form, textOf } from '../../../ui/controls';
import type { StudyProps } from '../result/use-result';
import { applyNameSteps, type NameList } from '../sorting/names';
import { explainStale } from '../../../api/failure';

/** Sorts one outcome for all studies, or one time for this study. */
export function NameRemedy({ result, study, list, name }: StudyProps & { list: NameList; name: string }) {
  const { api } = useProject();
  const stored = useGet('/analyses', {}).value?.outcomeSorting;
  const [outcome = ''] = result.analysis.definition.outcomes;
  if (!stored) return null;
  function sort(to: string, studyId?: string) {
    const sorting = applyNameSteps(stored!, list, [{ kind: 'move', names: [name], studyId, to }]);
    const own = result.analysis.definition.ids;
    const outcomeSorting = own ? { ...sorting, ids: idsOf([to], sorting.ids, own) } : sorting;
    return api.post('/outcome-sorting', {}, { outcomeSorting }).catch(explainStale);
  }
  async function saveTime(time: string) {
    const problem = timeProblem(time, result.analysis.definition);
    if (problem) throw new Error(problem);
    await sort(time, study.id);
  }
  if (list === 'times')
    return (
      <Form inline submit="Save the time" onSubmit={(data) => saveTime(textOf(data, 'time'))}>
        <Field label={`When is “${name}” in this study?`}>
          <input name="time" required placeholder="Such as 8 weeks" />
        </Field>
      </Form>
    );
  return (
    <div class="row tight" role="group" aria-label={`Is “${name}” this outcome?`}>
      <span>“{name}” is</span>
      <Button onClick={() => sort(outcome)}>The same as “{outcome}”</Button>
      <Button onClick={() => sort(name)}>Another outcome</Button>
    </div>
  );
}
