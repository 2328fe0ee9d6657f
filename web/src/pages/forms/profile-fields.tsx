// The fields of a screening profile's definition, for an uncontrolled form.
import type { Schemas } from '@evidenced/client';
import { useRef, useState } from 'preact/hooks';
import { LabelList } from './label-list';
import { Field, textOf } from '../../ui/controls';

type Definition = Schemas['ProfileDefinition'];

/** Each reason has its own input, named by its id, so that it keeps the id when it is reworded. */
const REASON_PREFIX = 'reason:';

export function editedProfile(definition: Definition, data: FormData): Schemas['ProfileDefinitionInput'] {
  const exclusionReasons = [...data.keys()]
    .filter((name) => name.startsWith(REASON_PREFIX) && textOf(data, name))
    .map((name) => {
      const id = name.slice(REASON_PREFIX.length);
      return { ...definition.exclusionReasons?.find((reason) => reason.id === id), id, label: textOf(data, name) };
    });
  const agreement = {
    ...definition.agreement,
    consensus: data.has('consensus'),
    reasonsMustMatch: data.has('reasonsMustMatch'),
    unsureIsConflict: data.has('unsureIsConflict'),
  };
  const reasonRequired = data.has('reasonRequired');
  return {
    ...definition,
    criteria: textOf(data, 'criteria') || undefined,
    agreement,
    exclusionReasons,
    reasonRequired,
  };
}

/** `nextVersion` makes the ids of new reasons differ from those of removed ones. */
export function ProfileFields({ definition, nextVersion }: { definition: Definition; nextVersion: number }) {
  const [reasons, setReasons] = useState(definition.exclusionReasons ?? []);
  const added = useRef(reasons.length);
  function newId(): string {
    const id = `v${nextVersion}-reason-${++added.current}`;
    return reasons.some((reason) => reason.id === id) ? newId() : id;
  }
  return (
    <div class="columns">
      <div class="stack">
        <Field label="Eligibility criteria" hint="Shown beside every study.">
          <textarea name="criteria" rows={4} defaultValue={definition.criteria} />
        </Field>
        <label class="choice">
          <input type="checkbox" name="consensus" defaultChecked={definition.agreement.consensus} />
          <span>Settle by consensus: an administrator or reconciler may decide conflicts that they voted on</span>
        </label>
        <label class="choice">
          <input type="checkbox" name="reasonRequired" defaultChecked={definition.reasonRequired} />
          <span>Every exclusion needs a reason</span>
        </label>
        <label class="choice">
          <input type="checkbox" name="reasonsMustMatch" defaultChecked={definition.agreement.reasonsMustMatch} />
          <span>Different exclusion reasons are a conflict</span>
        </label>
        <label class="choice">
          <input type="checkbox" name="unsureIsConflict" defaultChecked={definition.agreement.unsureIsConflict} />
          <span>Maybes alone are a conflict, not an inclusion</span>
        </label>
      </div>
      <div>
        <LabelList
          title="Exclusion reasons"
          hint="A reworded reason keeps its studies."
          noun="Exclusion reason"
          items={reasons}
          newId={newId}
          namePrefix={REASON_PREFIX}
          onChange={setReasons}
        />
      </div>
    </div>
  );
}
