import { useState } from 'preact/hooks';
import { toggled } from '../../../rules/format';
import { Button, Choice } from '../../../ui/controls';
import { Note } from '../../../ui/layout';
import { withoutStudy } from '../definition';
import { useUpdate, type StudyProps } from '../result/use-result';

/** Which of several results for the same participants counts. */
export function ResultChoice({ result, study: { id, options, optionKeys, reason } }: StudyProps) {
  const update = useUpdate(result);
  const { choices } = result.analysis.definition;
  const stored = choices?.find(({ studyId }) => studyId === id)?.results;
  const [input, setInput] = useState<string[]>();
  const [allowsSeveral, setAllowsSeveral] = useState(false);
  const used = result.rows
    .filter(({ studyId }) => studyId === id)
    .flatMap(({ sources }) => sources.map((source) => source.result));
  const results = (input ?? stored ?? [...new Set(used)]).filter((name) => options.includes(name));
  const isMultiple = allowsSeveral || results.length > 1;
  const ids = optionKeys && results.map((name) => ({ name, id: optionKeys[options.indexOf(name)] }));
  const others = withoutStudy(choices, id);
  const store = (next: typeof choices) => update({ choices: next }).then(() => setInput(undefined));
  const forget = stored && (
    <Button kind="quiet" onClick={() => store(others)}>
      Forget the choice
    </Button>
  );
  if (options.length === 0) return <>{forget}</>;
  return (
    <fieldset class="stack tight">
      <legend>{isMultiple ? 'Tick several only if their groups do not overlap' : 'Which result counts?'}</legend>
      {options.map((option) => (
        <Choice
          key={option}
          type={isMultiple ? 'checkbox' : 'radio'}
          name={id}
          checked={results.includes(option)}
          onChange={() => setInput(isMultiple ? toggled(results, option) : [option])}
        >
          {option}
        </Choice>
      ))}
      {stored && !input && reason === 'needsChoice' && (
        <Note tone="warn">
          The saved choice does not decide this. Choose exactly one result for each separate group.
        </Note>
      )}
      <div class="row tight">
        <Button
          disabled={!input || results.length === 0}
          onClick={() => store([...others, { studyId: id, results, ids }])}
        >
          Save the choice
        </Button>
        {!isMultiple && (
          <Button kind="quiet" onClick={() => setAllowsSeveral(true)}>
            These are subgroups that share nobody
          </Button>
        )}
        {forget}
      </div>
    </fieldset>
  );
}
