import { delayedCommands } from '../api/delayed-commands';
import { useRedraw } from '../ui/hooks';
import { Note } from '../ui/layout';

export function DelayedCommandsNote() {
  delayedCommands.onChange = useRedraw();
  if (!delayedCommands.isWaiting && delayedCommands.failedAt.size === 0) return null;
  return (
    <div class="stack tight unsent-notes">
      {delayedCommands.isWaiting && (
        <Note tone="warn">Your last step is waiting for the server. Keep this tab open.</Note>
      )}
      {[...delayedCommands.failedAt].map((page) => (
        <Note key={page} tone="bad">
          <span class="grow">
            The server has not confirmed your step on an earlier page. You may need to repeat it.
          </span>
          <a class="button" href={page} onClick={() => delayedCommands.dismiss(page)}>
            Check that page
          </a>
        </Note>
      ))}
    </div>
  );
}
