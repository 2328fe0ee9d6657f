// The team's cut-offs, which turn a total into an overall rating.
import type { Schemas } from '@evidenced/client';
import { Choice } from '../../../ui/controls';
import { JudgementSelect } from './judgement-select';

type About = Schemas['AppraisalTool'];
type CutOff = NonNullable<About['cutOffs']>[number];

const MOST_CUT_OFFS = 10;

export function CutOffFields({ about, onChange }: { about: About; onChange: (about: About) => void }) {
  const { cutOffs = [], cutOffsInPercent } = about;
  const setAll = (next: CutOff[]) => onChange({ ...about, cutOffs: next });
  const set = (at: number, changes: Partial<CutOff>) =>
    setAll(cutOffs.map((each, other) => (other === at ? { ...each, ...changes } : each)));
  return (
    <fieldset class="stack tight">
      <legend>
        Cut-offs <small>The lowest total of each rating, and the risk of bias that analyses take it for.</small>
      </legend>
      {cutOffs.map(({ label, atLeast, countsAs }, at) => {
        const name = `Rating ${at + 1}`;
        const isLast = at === cutOffs.length - 1;
        return (
          <div key={at} class="rating-row">
            <input
              aria-label={name}
              required
              maxLength={100}
              value={label}
              onInput={(event) => set(at, { label: event.currentTarget.value })}
            />
            <input
              class="short"
              type="number"
              min={1}
              required
              disabled={isLast}
              aria-label={`${name}: at least`}
              placeholder={isLast ? 'Rest' : cutOffsInPercent ? 'From %' : 'From'}
              value={atLeast || ''}
              onInput={(event) => set(at, { atLeast: Number(event.currentTarget.value) })}
            />
            <JudgementSelect
              label={`${name} counts as`}
              risksOnly
              value={countsAs}
              onChange={(value) => set(at, { countsAs: value })}
            />
            <button
              type="button"
              class="quiet"
              aria-label={`Remove rating ${at + 1}`}
              disabled={isLast || cutOffs.length === 2}
              onClick={() => setAll(cutOffs.filter((_, other) => other !== at))}
            >
              ×
            </button>
          </div>
        );
      })}
      <div class="row">
        <button
          type="button"
          disabled={cutOffs.length === MOST_CUT_OFFS}
          onClick={() =>
            setAll([...cutOffs.slice(0, -1), { label: '', atLeast: 0, countsAs: 'someConcerns' }, ...cutOffs.slice(-1)])
          }
        >
          Add a rating
        </button>
        <Choice
          checked={Boolean(cutOffsInPercent)}
          onChange={() => onChange({ ...about, cutOffsInPercent: !cutOffsInPercent || undefined })}
        >
          In percent of the points of the items that apply
        </Choice>
      </div>
    </fieldset>
  );
}
