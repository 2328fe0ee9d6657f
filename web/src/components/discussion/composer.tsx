// Writes a message, or logs contact with the study's authors.
import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useAction } from '../../ui/hooks';
import { Icon } from '../../ui/icon';
import { ErrorNote } from '../../ui/layout';
import { useShortcuts } from '../../ui/shortcuts';
import { AttachButton } from '../full-texts/attach-button';
import { useCanAttach } from '../full-texts/transfer';

/** A reply belongs to the stage of its contact. */
export type Purpose = { kind: Schemas['DiscussionKind']; contactId?: string; stageId?: string };

const WORDING = {
  message: { label: 'Write to the team', submit: 'Send' },
  contact: { label: 'What did you ask the authors?', submit: 'Log it', hint: 'This is a log. No mail is sent.' },
  reply: { label: 'What did the authors reply?', submit: 'Log it', hint: 'A file joins the study, for everybody.' },
};
const MOST_BYTES = 4000;
const TOO_LONG = `An entry holds ${MOST_BYTES.toLocaleString('en')} characters, or fewer with accents and other scripts. Send this in parts.`;

type Props = {
  study: string;
  stage: string;
  place?: 'dialog' | 'beside';
  purpose: Purpose;
  onPurpose: (purpose: Purpose) => void;
};

export function Composer({ study, stage, place, purpose, onPurpose }: Props) {
  const { api, stages } = useProject();
  const field = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useState('');
  const [chosenStage, setChosenStage] = useState<string>();
  const [hasAttached, setAttached] = useState(false);
  const { busy, error, run } = useAction();
  const canAttach = useCanAttach();
  const { label, submit, hint }: { label: string; submit: string; hint?: string } = WORDING[purpose.kind];
  const stageId = purpose.stageId ?? chosenStage ?? stage;
  const isMessage = purpose.kind === 'message';
  const isTooLong = new TextEncoder().encode(text).length > MOST_BYTES;
  const isFolded = place === 'beside' && isMessage && !text;
  const contactLabel = place === 'beside' ? 'Log contact' : 'Log contact with authors';
  useShortcuts({ d: () => field.current?.focus() }, { kind: 'focus' });
  useLayoutEffect(() => {
    setAttached(false);
    if (!isMessage || place === 'dialog') field.current?.focus();
  }, [purpose]);

  async function send() {
    if (!text.trim()) throw new Error('Write something first.');
    if (isTooLong) return;
    await api.post('/studies/{study}/discussion', { study }, { ...purpose, stageId, text });
    setText('');
    onPurpose({ kind: 'message' });
  }

  function onKeyDown({ key, ctrlKey, metaKey }: KeyboardEvent) {
    if (key === 'Enter' && (ctrlKey || metaKey)) void run(send);
    // The page's keys work again once the focus is outside the box.
    if (key === 'Escape' && place === 'beside')
      field.current?.closest('.discussion')?.querySelector<HTMLElement>('[role=log]')?.focus();
  }

  return (
    <form
      class="composer"
      onSubmit={(event) => {
        event.preventDefault();
        void run(send);
      }}
    >
      <div class="composer-field">
        <textarea
          ref={field}
          rows={isFolded ? 1 : 2}
          autofocus={place === 'dialog'}
          dir="auto"
          aria-label={label}
          placeholder={label}
          readOnly={busy}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
          onKeyDown={onKeyDown}
        />
        <kbd aria-hidden>D</kbd>
      </div>
      {text && place !== 'beside' && stages.length > 1 && !purpose.stageId && (
        <label class="row tight">
          <small>About the stage</small>
          <select class="grow" value={stageId} onChange={(event) => setChosenStage(event.currentTarget.value)}>
            {stages.map(({ id, name }) => (
              <option value={id}>{name}</option>
            ))}
          </select>
        </label>
      )}
      {hint && <small role="status">{hasAttached ? 'The file has joined the study.' : hint}</small>}
      <ErrorNote error={isTooLong ? TOO_LONG : error} />
      {!isFolded && (
        <div class="row tight">
          <button type="button" class="quiet" onClick={() => onPurpose({ kind: isMessage ? 'contact' : 'message' })}>
            {isMessage && <Icon name="mail" />} {isMessage ? contactLabel : 'Cancel'}
          </button>
          {purpose.kind === 'reply' && canAttach && (
            <AttachButton study={study} kind="supplement" onAttached={() => setAttached(true)}>
              Add their file
            </AttachButton>
          )}
          <button aria-disabled={busy || undefined}>{submit}</button>
        </div>
      )}
    </form>
  );
}
