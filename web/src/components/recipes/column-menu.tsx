import type { Recipe } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { Icon } from '../../ui/icon';
import { ColumnDetails } from './column-details';
import { OTHER_MEANINGS } from './column-label';
import type { Editing } from './editing';
import { assign, describe, keepBy, release, splitBy, type Edit } from './edits';
import { Picker } from './picker';
import { armName, hasSlot, isFilteredBy, layoutOf, ownerOf, usesOfColumn, type Owner } from './recipe';
import type { Question } from './report';
import type { Column } from './sheet';
import { canBeOfArm, CODES, SLOT_GROUPS, slotName, VALUES } from './slots';

type Props = Editing & {
  column: Column;
  /** Says what the column is while it is in no slot. */
  question?: Question;
  onOtherMeaning: (question: Question, meaning: string) => void;
  onClose: () => void;
};

const RULE_NAMES: Record<string, string> = { keep: 'Keep', outcome: 'Outcome (split)' };

function likelySlots(recipe: Recipe, { isNumeric, isCompound }: Column): string[] {
  if (!isNumeric && !isCompound) return ['study', 'outcome', 'keep', 'arm'];
  if (hasSlot(recipe, 'estimate')) return ['estimate', 'ciLower', 'ciUpper', 'se', 'participants'];
  return ['mean', 'sd', 'se', 'participants', 'events', ...(hasSlot(recipe, ...VALUES) ? [] : ['estimate'])];
}

function ownersOf(recipe: Recipe): [string, string][] {
  if (layoutOf(recipe) === 'rows') return [];
  const arms = recipe.arms?.length ? recipe.arms : [{}, {}];
  return [
    ...arms.map((_, at): [string, string] => [String(at), `For ${armName({ arms }, at)}`]),
    ['each', 'For each arm'],
    ['row', hasSlot(recipe, 'estimate') ? 'For the estimate' : 'For one group'],
  ];
}

/** What one column holds. It stays open for a slot that needs more, such as the meanings of codes. */
export function ColumnMenu({ column, question, onOtherMeaning, onClose, ...editing }: Props) {
  const { recipe, onEdit } = editing;
  const { letter, name } = column;
  const [showsAll, setShowsAll] = useState(false);
  const [chosenOwner, setChosenOwner] = useState<Owner>();
  const slots = usesOfColumn(recipe, letter).map(({ slot }) => slot);
  const ofArm = slots.find(canBeOfArm);
  const likely = likelySlots(recipe, column);
  const other =
    slots.length === 0 && question?.answer && question.answer in OTHER_MEANINGS ? question.answer : undefined;
  const isDescription = slots.length === 0 && !isFilteredBy(recipe, letter) && !other;
  const owners = ownersOf(recipe);
  const isOfRow = layoutOf(recipe) === 'none' || (hasSlot(recipe, 'estimate') && !hasSlot(recipe, 'mean', 'events'));
  const owner = chosenOwner ?? ownerOf(recipe, letter) ?? (isOfRow ? 'row' : undefined);

  function editFor(slot: string): Edit {
    if (slot === 'keep') return (now) => keepBy(now, letter);
    if (slot === 'outcome') return (now) => splitBy(release(now, letter), letter);
    return (now) => assign(now, letter, slot, chosenOwner ?? (isOfRow && slot === 'participants' ? owner : undefined));
  }
  function choose(slot: string) {
    if (!slots.includes(slot)) onEdit(editFor(slot));
    setShowsAll(false);
    if (!(slot in CODES) && !(column.isCompound && VALUES.has(slot))) onClose();
  }
  function chooseOther(meaning: string) {
    if (slots.length > 0 || isFilteredBy(recipe, letter)) onEdit((now) => describe(now, letter));
    if (question && (meaning !== 'characteristic' || other)) onOtherMeaning(question, meaning);
    onClose();
  }
  function chooseOwner(value: string) {
    const chosen = value === 'each' || value === 'row' ? value : Number(value);
    setChosenOwner(chosen);
    if (ofArm) onEdit((now) => assign(now, letter, ofArm, chosen));
  }
  const slotButton = (slot: string) => (
    <button
      key={slot}
      type="button"
      aria-pressed={slot === 'keep' ? isFilteredBy(recipe, letter) : slots.includes(slot)}
      onClick={() => choose(slot)}
    >
      {RULE_NAMES[slot] ?? slotName(slot)}
    </button>
  );
  const others = question?.options.filter(({ value }) => value in OTHER_MEANINGS) ?? [];

  return (
    <>
      <div class="menu-line">
        <span>
          What does <b>{name}</b> hold?
        </span>
        {owners.length > 0 && (showsAll || ofArm || likely.includes('participants')) && (
          <Picker
            label="Whose numbers they are"
            value={String(owner ?? '')}
            none={owner === undefined ? 'For the next arm' : undefined}
            options={owners}
            onChange={chooseOwner}
          />
        )}
      </div>
      <div class={showsAll ? 'segments beside-all' : 'segments'}>
        {[...new Set([...likely, ...slots])].map(slotButton)}
        <button type="button" aria-pressed={isDescription} onClick={() => chooseOther('characteristic')}>
          Description
        </button>
        <button type="button" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          More <Icon name={showsAll ? 'up' : 'down'} />
        </button>
      </div>
      {owner === 'each' && slots.includes('participants') && (
        <small>Each arm has this many. If the column has the total of both, this doubles it.</small>
      )}
      {showsAll ? (
        <div class="all-slots">
          {Object.entries(SLOT_GROUPS).map(([group, own]) => (
            <div key={group} role="group" aria-label={group}>
              <small>{group}</small>
              <div>{[...Object.keys(own), ...(group === 'Row' ? ['keep'] : [])].map(slotButton)}</div>
            </div>
          ))}
          {others.length > 0 && (
            <div role="group" aria-label="Other">
              <small>Other</small>
              <div>
                {others.map(({ value }) => (
                  <button key={value} type="button" aria-pressed={value === other} onClick={() => chooseOther(value)}>
                    {OTHER_MEANINGS[value]}
                  </button>
                ))}
              </div>
            </div>
          )}
        </div>
      ) : (
        <ColumnDetails {...editing} column={column} owner={chosenOwner} />
      )}
    </>
  );
}
