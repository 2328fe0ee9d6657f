// What became of the last fill.
import type { Cursor } from '../table/cursor';
import { FillQuestion } from './fill-question';

export function FillStatus({ cursor }: { cursor: Cursor }) {
  const { attempt, lastFill, canUndo } = cursor;
  const { doubt, problem, passage, replies } = attempt ?? {};
  if (doubt)
    return <FillQuestion key={passage} doubt={doubt} passage={passage} onReply={(choice) => cursor.reply(choice)} />;

  function undo() {
    cursor.undo();
    attempt?.box.focus();
  }

  const askAgain = Boolean(replies?.used.size) && (
    <button type="button" class="quiet" onClick={() => cursor.askAgain()}>
      Ask again
    </button>
  );
  return (
    <>
      {problem && (
        <p class="error" role="alert">
          Nothing was filled in. {problem} {cursor.hasKeptQuote && 'What you type here gets the quote.'} {askAgain}
        </p>
      )}
      {canUndo && (
        <p role="status">
          Filled in: {lastFill!.summary}.{' '}
          <button type="button" class="quiet" onClick={undo}>
            Undo
          </button>
          {!problem && askAgain}
        </p>
      )}
      {canUndo && lastFill!.warnings[0] && (
        <p class="caution" role="alert">
          {lastFill!.warnings.join(' ')}
        </p>
      )}
    </>
  );
}
