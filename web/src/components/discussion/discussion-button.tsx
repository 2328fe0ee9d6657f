import { createPortal } from 'preact';
import { useState } from 'preact/hooks';
import { askToDiscard, Dialog } from '../../ui/dialog';
import { Icon } from '../../ui/icon';
import { useShortcuts } from '../../ui/shortcuts';
import { hasUnsavedInput } from '../../ui/unsaved';
import { Discussion } from './discussion';
import { useDiscussion, type DiscussionProps } from './use-discussion';

type Props = DiscussionProps & {
  /** Reads nothing until it is opened, for screening, where each request delays the next study. */
  hidesCount?: boolean;
};

async function close(dialog: HTMLDialogElement) {
  if (!hasUnsavedInput(dialog) || (await askToDiscard())) dialog.close();
}

/** Opens the study's discussion over the page, also on D. */
export function DiscussionButton({ study, stage, hidesCount }: Props) {
  const [opened, setOpened] = useState<DiscussionProps>();
  const { value } = useDiscussion(study, !hidesCount);
  const entries = value && !hidesCount ? value.messages.length + value.queries.length + value.changeRequests.length : 0;
  const open = () => setOpened({ study, stage });
  useShortcuts({ d: open }, { kind: 'focus' });
  return (
    <>
      <button type="button" class="quiet opens-discussion" aria-keyshortcuts="D" title="Discussion (D)" onClick={open}>
        <Icon name="note" /> <span>Discussion</span> {entries > 0 && <b class="badge">{entries}</b>}
      </button>
      {/* A header's styles must not reach it. */}
      {opened &&
        createPortal(
          <Dialog title="Discussion" onClose={() => setOpened(undefined)}>
            <button
              type="button"
              class="quiet closes-discussion"
              aria-label="Close the discussion"
              onClick={({ currentTarget }) => close(currentTarget.closest('dialog')!)}
            >
              <Icon name="cross" />
            </button>
            <Discussion {...opened} place="dialog" />
          </Dialog>,
          document.body,
        )}
    </>
  );
}
