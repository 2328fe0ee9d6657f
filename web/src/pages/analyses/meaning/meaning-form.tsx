import { useState } from 'preact/hooks';
import { DirectionField } from '../../../components/outcome-list/direction-field';
import { EventFields } from '../../../components/outcome-list/event-fields';
import { measureOf } from '../../../rules/analysis';
import { basisOfAnalysis, type Direction, type OutcomeEvent } from '../../../rules/outcome-meaning';
import { Button, Form } from '../../../ui/controls';
import type { Definition } from '../definition';

export type Answer = { event: OutcomeEvent | undefined } | { direction: Direction | undefined };
type Props = {
  definition: Definition;
  outcome: string;
  group: string;
  /** Where the answer is stored. */
  home: string;
  onSubmit: (answer: Answer) => Promise<unknown>;
  onNeither: () => Promise<unknown>;
};

export function MeaningForm({ definition, outcome, group, home, onSubmit, onNeither }: Props) {
  const [event, setEvent] = useState<OutcomeEvent>();
  const [direction, setDirection] = useState<Direction>();
  const measure = measureOf(definition);
  const isOfEvents = basisOfAnalysis(definition) === 'event';
  return (
    <div class="note warn" role="group" aria-label="Unconfirmed direction">
      <Form submit="Confirm" onSubmit={() => onSubmit(isOfEvents ? { event } : { direction })}>
        <p>
          <strong>
            {isOfEvents ? `Which event does “${outcome}” count?` : `Is lower or higher better for “${outcome}”?`}
          </strong>{' '}
          Until you say, this result favours neither group. Your answer is stored {home}.
        </p>
        {isOfEvents ? (
          <EventFields required event={event} group={group} measure={measure} onChange={setEvent} />
        ) : (
          <DirectionField
            required
            direction={direction}
            group={group}
            isRatio={measure.isRatio}
            onChange={setDirection}
          />
        )}
      </Form>
      <Button onClick={onNeither}>Neither side is better</Button>
    </div>
  );
}
