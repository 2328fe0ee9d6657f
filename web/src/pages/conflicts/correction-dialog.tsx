import { useState } from 'preact/hooks';
import type { Correction } from '../../rules/corrections';
import { count, toggled } from '../../rules/format';
import type { ResultCopy } from '../../rules/result-copies';
import { Button, Choice, Field, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { Note } from '../../ui/layout';

const MOST_LISTED = 4;
const MOST_SHOWN = 100;
/** The server takes 2,000 bytes. */
const MAX_REASON_LENGTH = 600;

const brief = (text: string) => (text.length > MOST_SHOWN ? `${text.slice(0, MOST_SHOWN)}…` : text);

const describe = ({ label, before, after, quotes: [quote] }: Correction) => (
  <p>
    {label}
    <br />
    {brief(before)} → <b>{brief(after ?? 'no answer')}</b>{' '}
    {after !== undefined && <small>{quote ? `Page ${quote.page}: “${brief(quote.text)}”` : 'No quote'}</small>}
  </p>
);

type Props = {
  corrections: Correction[];
  copies: ResultCopy[];
  suggested: string;
  /** The chosen copies are checked before anything is saved. */
  checksCopies: boolean;
  /** Without a reason if the user goes back. `copies` are those to correct too. */
  onClose: (reason?: string, copies?: ResultCopy[]) => void;
};

export function CorrectionDialog({ corrections, copies, suggested, checksCopies, onClose }: Props) {
  const [chosen, setChosen] = useState<ResultCopy[]>([]);
  const unquoted = corrections.filter(({ quotes, staleQuotes }) => staleQuotes[0] && !quotes[0]).length;
  return (
    <Dialog title="Give a reason for the correction" onClose={() => onClose()}>
      <div class="stack">
        {corrections.slice(0, MOST_LISTED).map(describe)}
        {corrections.length > MOST_LISTED && (
          <details>
            <summary>And {corrections.length - MOST_LISTED} more</summary>
            <div class="stack">{corrections.slice(MOST_LISTED).map(describe)}</div>
          </details>
        )}
      </div>
      {unquoted > 0 && (
        <Note tone="warn">
          {count(unquoted, 'typed number loses its', 'typed numbers lose their')} old quote, which shows another value.
          To quote the right one, go back and select it in the paper. If you calculated it, say how.
        </Note>
      )}
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          onClose(textOf(new FormData(event.currentTarget), 'reason'), chosen);
        }}
      >
        {copies.length > 0 && (
          <div class="stack" role="group" aria-label="Results with the old numbers">
            <Note tone="warn">
              {count(copies.length, 'other result has', 'other results have')} the old numbers too. Tick each that is
              the same result, and it gets the same correction.
            </Note>
            {copies.map((copy) => (
              <Choice checked={chosen.includes(copy)} onChange={() => setChosen(toggled(chosen, copy))}>
                {copy.label}
              </Choice>
            ))}
          </div>
        )}
        <Field label="Reason" hint="Your team sees it in the study’s history and in the changes between versions.">
          <input
            name="reason"
            autofocus
            required
            onFocus={({ currentTarget }) => currentTarget.value === suggested && currentTarget.select()}
            pattern=".*\S.*"
            maxLength={MAX_REASON_LENGTH}
            defaultValue={suggested.slice(0, MAX_REASON_LENGTH)}
          />
        </Field>
        <div class="row">
          <button class="primary">
            {checksCopies && chosen.length > 0 ? 'Check the ticked results' : 'Save the correction'}
          </button>
          <Button onClick={() => onClose()}>Go back</Button>
        </div>
      </form>
    </Dialog>
  );
}
