// Text that was only on the screen when a project had to be cleared. It is stored for its author, until she dismisses it.
import { BrowserCopy } from '../api/browser-copy';
import { outbox } from '../api/commands';
import { Note } from '../ui/layout';
import { unsavedTexts } from '../ui/unsaved';

const copy = () => new BrowserCopy<string[]>(outbox.client.personalStore, 'typed text');

/** Only in a project: the account's pages take secrets. */
export function keepTypedText(): void {
  const texts = location.hash.startsWith('#/projects/') ? unsavedTexts() : [];
  if (texts.length > 0) copy().write([...new Set([...(copy().read() ?? []), ...texts])]);
}

export function TypedText() {
  const texts = copy().read();
  function dismiss() {
    copy().remove();
    outbox.events.onChange();
  }
  return (
    texts && (
      <Note tone="warn">
        <div class="grow">
          <b>You had typed this, and it was not saved:</b>
          {texts.map((text) => (
            <p key={text} class="lines">
              {text}
            </p>
          ))}
        </div>
        <button onClick={dismiss}>Dismiss</button>
      </Note>
    )
  );
}
