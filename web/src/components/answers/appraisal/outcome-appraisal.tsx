// The form's section for the risk of bias of each outcome. A reviewer judges one outcome at a time.
import { useMemo, useRef } from 'preact/hooks';
import { useRedraw } from '../../../ui/hooks';
import { needsAttention, type Editor } from '../editor';
import type { Outcome } from '../outcomes/outcome';
import { JUDGEMENTS_TOPIC, useTopic } from '../use-form';
import { Domain } from './domain';
import { APPRAISAL_TITLE, copiedBias, splitBias } from './domains';

type Judged = { outcome: Outcome; domains: ReturnType<typeof splitBias>['domains'] };

export function OutcomeAppraisal({ outcomes, editor }: { outcomes: Outcome[]; editor: Editor }) {
  const { form, readOnly, comparison, refusal } = editor;
  useTopic(form, JUDGEMENTS_TOPIC);
  const redraw = useRedraw();
  const all = outcomes
    .map((outcome): Judged => ({ outcome, domains: splitBias(outcome.fields).domains }))
    .filter(({ domains }) => domains[0]);
  const chosen = useRef<string | undefined>(undefined);
  // While this is rendered, so that the form finds the error when it moves the focus there.
  useMemo(() => {
    const faulty = all.find(({ domains }) => domains.flat().some((node) => needsAttention(editor, node)));
    if (refusal && faulty) chosen.current = faulty.outcome.key;
  }, [refusal]);
  if (all.length === 0) return null;
  const current = all.find(({ outcome }) => outcome.key === chosen.current) ?? all[0]!;
  function choose({ key }: Outcome) {
    chosen.current = key;
    redraw();
  }
  const showsAll = Boolean(readOnly || comparison);
  const { tool } = all[0]!.domains[0]![0]!.question;
  return (
    <div class="appraisal" role="group" aria-label={APPRAISAL_TITLE}>
      <h2 class="section">{APPRAISAL_TITLE}</h2>
      {!showsAll && (
        <div class="row">
          <p class="grow">
            <strong class="block">{tool?.name}</strong>
            <small>Judge each outcome</small>
          </p>
          <div class="segments" role="group" aria-label="Outcome to judge">
            {all.map(({ outcome, domains }) => (
              <button
                key={outcome.key}
                type="button"
                data-outcome={outcome.name}
                aria-pressed={outcome === current.outcome}
                onClick={() => choose(outcome)}
              >
                {outcome.title ?? (outcome.name || 'Unnamed')} ·{' '}
                {domains.filter(([judgement]) => judgement!.answer).length} of {domains.length}
              </button>
            ))}
          </div>
        </div>
      )}
      {all.map(
        ({ outcome, domains }, at) =>
          (showsAll || outcome === current.outcome) && (
            <div key={outcome.key} class="outcome-bias" role="group" aria-label={`${outcome.name}: risk of bias`}>
              {showsAll && <p class="outcome-name">{outcome.title ?? outcome.name}</p>}
              {at > 0 && !showsAll && (
                <button
                  type="button"
                  class="quiet"
                  onClick={() => form.apply(copiedBias(domains, all[at - 1]!.outcome.fields))}
                >
                  Copy missing judgements from “{all[at - 1]!.outcome.title ?? all[at - 1]!.outcome.name}”
                </button>
              )}
              {domains.map((nodes, position) => (
                <Domain
                  key={nodes[0]!.question.id}
                  nodes={nodes}
                  editor={editor}
                  startsOpen={position === 0 && !nodes[0]!.answer}
                />
              ))}
            </div>
          ),
      )}
    </div>
  );
}
