import { useRef } from 'preact/hooks';
import { Note } from '../../ui/layout';
import { AnswerAll } from './answer-all';
import { canConfirm } from './choices';
import { ComparisonNames } from './comparison-names';
import { ControlQuestion } from './control-question';
import { FileQuestions } from './file-questions';
import { NotTakenCard } from './not-taken-card';
import { ProblemNote } from './problem-note';
import { lacksComparison, openControls } from './recipe';
import { isAboutOneArm, kindOf, type Question } from './report';
import { ResultGroup } from './result-group';
import { RESULT_NEEDS, ResultNeeds } from './result-needs';
import { fileQuestions, isAboutColumn, isShownByResults } from './results';
import type { Preview } from './use-preview';
import type { Selection } from './use-selection';
import { withoutShown } from './yield';

/** The recipe's own controls say the same. */
const SET_BY_RECIPE = ['outcome', 'effect', 'column'];
const SIDES = ['intervention', 'comparator'];

/** The live results, between the questions that concern the whole file and what is left of it. */
export function ResultList({ preview, selection }: { preview: Preview; selection: Selection }) {
  const { results, recipes, choices, problem } = preview;
  const report = preview.report!;
  // A question keeps its place once it is answered, so that nothing moves under the pointer.
  const asked = useRef(new Set<string>()).current;
  for (const question of [...report.questions, ...results.flatMap(({ questions }) => questions)])
    if (question.open && !isShownByResults(question)) asked.add(question.id);
  const withoutControl = openControls(recipes);
  // No answer closes the question `columns`: only a recipe does.
  const others = fileQuestions(report, results).filter(
    ({ id }) => kindOf(id) !== 'columns' && (id !== 'control' || withoutControl.length === 0),
  );
  const isAsked = (question: Question) =>
    isAboutColumn(question) ? question.open : asked.has(question.id) || (isAboutOneArm(question) && asked.has('arms'));
  const open = others.filter(isAsked);
  const settings = others.filter((question) => !isAsked(question) && !SET_BY_RECIPE.includes(kindOf(question.id)));
  const sides = recipes.some(lacksComparison) ? settings.filter(({ id }) => SIDES.includes(id)) : [];
  const optional = settings.filter((question) => !sides.includes(question));
  const directions = results.flatMap(({ direction }) =>
    direction?.open && direction.topic === 'direction' ? direction : [],
  );
  const next = results.find((result) => canConfirm(choices, result));
  const groups = [...recipes.keys(), undefined]
    .map((at) => ({ at, own: results.filter((result) => result.recipes[0] === at) }))
    .filter(
      ({ at, own }) => own.length > 0 || (at !== undefined && !results.some((each) => each.recipes.includes(at))),
    );

  // No further column helps against a limit.
  const lacksResult =
    !(report.obstacle && recipes.length > 0) &&
    (results.length === 0 || results.some(({ lacksPlot, plots }) => lacksPlot && plots.length === 0));
  const needs = (
    <section class="result-card">
      <h2>{RESULT_NEEDS}</h2>
      <ResultNeeds />
    </section>
  );

  if (problem)
    return (
      <>
        <ProblemNote problem={problem} preview={preview} selection={selection} />
        {needs}
      </>
    );
  return (
    <>
      {report.obstacle && recipes.length > 0 && <Note tone="warn">{report.obstacle}</Note>}
      {withoutControl.map((indexes) => (
        <ControlQuestion key={indexes[0]} preview={preview} selection={selection} indexes={indexes} />
      ))}
      {open.length > 0 && (
        <section class="result-card">
          <h2>About the file</h2>
          <FileQuestions preview={preview} selection={selection} questions={open} />
        </section>
      )}
      <ComparisonNames questions={sides} answers={choices.answers} onAnswer={preview.answer} />
      <AnswerAll label="All outcomes without a direction" questions={directions} onAnswer={preview.answer} />
      {groups.map(({ at, own }) => (
        <ResultGroup key={at} preview={preview} selection={selection} at={at} results={own} asked={asked} next={next} />
      ))}
      {lacksResult && needs}
      <NotTakenCard report={withoutShown(report, results)} />
      {optional.length > 0 && (
        <details>
          <summary>More about the file</summary>
          <div class="stack">
            <FileQuestions preview={preview} selection={selection} questions={optional} />
          </div>
        </details>
      )}
    </>
  );
}
