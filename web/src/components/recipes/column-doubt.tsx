import { count } from '../../rules/format';
import { Icon } from '../../ui/icon';
import { assign, keepBy, splitBy, type Edit } from './edits';
import { isFilteredBy, usesOfColumn } from './recipe';
import { labelOf, type Difference, type Question } from './report';
import { mustAnswer } from './results';
import { shownCell, tableOf } from './sheet';
import type { Preview } from './use-preview';
import type { Selection } from './use-selection';

type Props = {
  preview: Preview;
  selection: Selection;
  /** The recipes that Split and Keep change, as far as they read the column's sheet. All unless given. */
  recipes?: number[];
  question?: Question;
  difference?: Difference;
};

/** A recipe in whose rows the column is constant does not list it, so the counts hold only for a single recipe. */
function valuesText({ values, otherRowCount }: Difference, hasCounts: boolean): string {
  if (!hasCounts)
    return [...values.map(({ text }) => shownCell(text ?? 'empty')), ...(otherRowCount > 0 ? ['others'] : [])].join(
      ' · ',
    );
  const shown = values.map(({ text, rowCount }) => `${shownCell(text ?? 'empty')} (${rowCount})`);
  return [...shown, ...(otherRowCount > 0 ? [count(otherRowCount, 'more row')] : [])].join(' · ');
}

/** A column that may change what the numbers mean, and what a person can do about it. */
export function ColumnDoubt({ preview, selection, recipes, question, difference }: Props) {
  const { tables } = preview.report!;
  const id = question?.id ?? difference?.questionId;
  const places = (recipes ?? preview.recipes.map((_, at) => at)).flatMap((at) => {
    const recipe = preview.recipes[at];
    const columns = (recipe && tableOf(tables, recipe)?.columns) ?? [];
    const column = columns.find((each) => (id ? each.questionId === id : each.heading === difference?.heading));
    return recipe && column?.letter ? [{ at, recipe, letter: column.letter, heading: column.heading }] : [];
  });
  const [place] = places;
  const edit = (change: (letter: string) => Edit) =>
    selection.editEach(
      places.map(({ at }) => at),
      (recipe, at) => change(places.find((each) => each.at === at)!.letter)(recipe),
    );
  const name = difference?.heading || place?.heading || `Column ${place?.letter ?? ''}`;
  const asked = mustAnswer(question) ? question : undefined;
  const proposal = asked?.proposal === 'characteristic' ? undefined : asked?.proposal;

  function takeProposal() {
    const [slot, side] = proposal!.split('@');
    if (!preview.choices.recipes || !place || /^(bias|ignore)/.test(slot!)) return preview.answer({ [id!]: proposal! });
    const owner = (arms = 2) => (side === 'control' ? arms - 1 : side === 'treatment' ? 0 : undefined);
    edit((letter) => (recipe) => assign(recipe, letter, slot!, owner(recipe.arms?.length)));
  }
  const isInSlot = place && usesOfColumn(place.recipe, place.letter).length > 0;

  return (
    <li class={asked && 'open-question'} data-question={asked?.id}>
      {difference ? (
        <div class="column-values" title={valuesText(difference, (recipes ?? preview.recipes).length === 1)}>
          <strong>{asked ? `What does “${name}” hold?` : name}</strong>{' '}
          <small>{valuesText(difference, (recipes ?? preview.recipes).length === 1)}</small>
        </div>
      ) : (
        <div>{question?.text}</div>
      )}
      {place && (
        <div class="column-actions">
          <button
            type="button"
            class="quiet"
            aria-label={`Split by ${name}`}
            onClick={() => edit((letter) => (recipe) => splitBy(recipe, letter))}
          >
            <Icon name="split" /> Split
          </button>
          {!isFilteredBy(place.recipe, place.letter) && (
            <button
              type="button"
              class="quiet"
              aria-label={`Keep rows by ${name}`}
              onClick={() => edit((letter) => (recipe) => keepBy(recipe, letter))}
            >
              <Icon name="filter" /> Keep
            </button>
          )}
        </div>
      )}
      {asked && (
        <div class="row tight">
          {proposal && (
            <button type="button" class="proposed" onClick={takeProposal}>
              Read as “{labelOf(asked, proposal)}”
            </button>
          )}
          <button
            type="button"
            onClick={() => preview.answer({ [asked.id]: isInSlot && asked.answer ? asked.answer : 'characteristic' })}
          >
            {isInSlot ? 'Leave it as it is' : 'It only describes'}
          </button>
        </div>
      )}
    </li>
  );
}
