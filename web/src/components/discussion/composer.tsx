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

type Props = { study: string; stage: string; purpose: Purpose; onPurpose: (purpose: Purpose) => void };

export function Composer({ study, stage, purpose, onPurpose }: Props) {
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
  useShortcuts({ d: () => field.current?.focus() }, { kind: 'focus' });
  useLayoutEffect(() => {
    setAttached(false);
    if (!isMessage || field.current?.closest('dialog')) field.current?.focus();
  }, [purpose]);

  async function send() {
    if (!text.trim()) throw new Error('Write something first.');
    if (new TextEncoder().encode(text).length > MOST_BYTES) throw new Error('This is too long. Send it in two parts.');
    await api.post('/studies/{study}/discussion', { study }, { ...purpose, stageId, text });
    setText('');
    onPurpose({ kind: 'message' });
  }

  return (
    <form
      class="composer"
      data-guarded
      onSubmit={(event) => {
        event.preventDefault();
        void run(send);
      }}
    >
      <div class="composer-field">
        <textarea
          ref={field}
          rows={2}
          dir="auto"
          aria-label={label}
          placeholder={label}
          readOnly={busy}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
          onKeyDown={(event) => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && void run(send)}
        />
        <kbd aria-hidden>D</kbd>
      </div>
      {text && stages.length > 1 && !purpose.stageId && (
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
      <ErrorNote error={error} />
      <div class="row tight">
        <button type="button" class="quiet" onClick={() => onPurpose({ kind: isMessage ? 'contact' : 'message' })}>
          {isMessage && <Icon name="mail" />} {isMessage ? 'Log contact with authors' : 'Cancel'}
        </button>
        {purpose.kind === 'reply' && canAttach && (
          <AttachButton study={study} kind="supplement" onAttached={() => setAttached(true)}>
            Add their file
          </AttachButton>
        )}
        <button aria-disabled={busy || undefined}>{submit}</button>
      </div>
    </form>
  );
}
