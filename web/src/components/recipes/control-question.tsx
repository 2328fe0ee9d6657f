import { setControl } from './edits';
import { armName } from './recipe';
import { valueHeading } from './recipe-name';
import type { Preview } from './use-preview';
import type { Selection } from './use-selection';

type Props = { preview: Preview; selection: Selection; indexes: number[] };

/** Asks by the headings of the arms' columns, and puts the answer into the recipe. */
export function ControlQuestion({ preview: { recipes, report }, selection, indexes }: Props) {
  const at = indexes[0]!;
  const recipe = recipes[at]!;
  return (
    <section class="result-card">
      <div class="open-question" data-question="control">
        <fieldset>
          <legend>Which arm {recipes.length > 1 && `of recipe ${at + 1} `}is the control?</legend>
          <div class="row tight">
            {recipe.arms!.map((slots, arm) => {
              const heading = valueHeading({ ...recipe, slots, arms: [] }, report!.tables);
              return (
                <button
                  key={arm}
                  type="button"
                  onClick={() => selection.editEach(indexes, (now) => setControl(now, arm))}
                >
                  {armName(recipe, arm)}
                  {heading && `, with ${heading}`}
                </button>
              );
            })}
          </div>
        </fieldset>
      </div>
    </section>
  );
}
