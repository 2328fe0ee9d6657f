// A table's grid beside its picture. Nothing is written until the reviewer confirms it.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Cell } from '../../../rules/grid/grid';
import type { GridSource } from '../../../rules/grid/source';
import { Choice } from '../../../ui/controls';
import { Dialog } from '../../../ui/dialog';
import { FillQuestion } from '../fill/fill-question';
import type { LiveForm } from '../use-form';
import { GridLayout } from './grid-layout';
import { GridPicture } from './grid-picture';
import { GridTable } from './grid-table';
import type { Plan } from './plan';
import { useGrid } from './use-grid';

type Props = { form: LiveForm; source: GridSource; onClose: () => void };

const MAX_NAMED = 4;

const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`;

function additionsOf({ added, lacksControl }: Plan): string {
  const list = (noun: string, names: string[]) =>
    names[0] &&
    (names.length > MAX_NAMED
      ? counted(names.length, `new ${noun}`)
      : `New ${noun}${names[1] ? 's' : ''}: ${names.join('; ')}`);
  const parts = [list('arm', added.arms), list('outcome', added.outcomes), list('time point', added.times)];
  if (lacksControl) parts.push('Afterwards, tick the control arm in the form');
  return parts.map((part) => (part ? `${part}. ` : '')).join('');
}

export function GridDialog({ form, source, onClose }: Props) {
  const state = useGrid(form.tree, source);
  const { plan, mapping, replaces } = state;
  const { paper } = source;
  const [rowsHaveStatistic, setRowStatistics] = useState(() =>
    mapping.rows.some(({ kind, statistic }) => kind !== 'final' || statistic !== 'result'),
  );
  const [pointed, setPointed] = useState<Cell>();
  const [asked, setAsked] = useState<Cell>();
  const footer = useRef<HTMLFormElement>(null);
  const doubtful = plan.cells.filter(({ doubt }) => doubt);
  const question = asked && (doubtful.find(({ entry }) => entry.cell === asked) ?? doubtful[0]);
  const filled = plan.cells.filter(({ isFilled }) => isFilled);
  const leftOut = plan.cells.length - filled.length;
  const differing = plan.cells.filter((cell) => cell.replaces).length;
  useLayoutEffect(() => {
    if (!asked || question) return;
    setAsked(undefined);
    footer.current!.focus();
  });

  // Otherwise the question would take the focus after each correction.
  useLayoutEffect(() => setAsked(undefined), [mapping]);

  function close(result: string) {
    const rest = leftOut > 0 ? `, without ${counted(leftOut, 'yellow cell')}` : '';
    const summary = `${counted(plan.resultCount, 'result')} of the table${rest}`;
    if (result === 'fill')
      form.cursor.applyFill(plan.edits(), summary, [...new Set(filled.flatMap(({ warnings = [] }) => warnings))]);
    onClose();
  }

  function reply(choice?: string) {
    if (choice) return state.reply(question!.entry, question!.doubt!, choice);
    setAsked(undefined);
    footer.current!.focus();
  }

  return (
    <Dialog class="grid-dialog" title="Check what the table means" isUnsaved={state.isCorrected} onClose={close}>
      <div class="grid-body">
        {paper && <GridPicture paper={paper} marked={question?.entry.cell ?? pointed} />}
        <div class="grid-side">
          <GridLayout
            state={state}
            rowsHaveStatistic={rowsHaveStatistic}
            onRowStatistics={() => setRowStatistics(!rowsHaveStatistic)}
          />
          <GridTable state={state} rowsHaveStatistic={rowsHaveStatistic} onPoint={setPointed} onAsk={setAsked} />
        </div>
      </div>
      {question && (
        // Escape ends the question, and would also close the dialog.
        <div onKeyDown={(event) => event.key === 'Escape' && event.preventDefault()}>
          <FillQuestion
            key={question.entry.cell}
            doubt={question.doubt!}
            passage={state.passageOf(question.entry)}
            onReply={reply}
          />
        </div>
      )}
      <form ref={footer} method="dialog" class="row grid-footer" tabIndex={-1}>
        <p class="grow" role="status">
          {plan.cells.length === 0 && 'Tick the rows and columns to take, or choose their outcomes. '}
          {additionsOf(plan)}
          {leftOut > 0 && <b class="caution">{counted(leftOut, 'yellow cell')} would be left out.</b>}
        </p>
        {differing > 0 && (
          <Choice checked={replaces} onChange={() => state.setReplaces(!replaces)}>
            Replace the form’s numbers for {counted(differing, 'cell')}
          </Choice>
        )}
        {state.hasReplies && (
          <button type="button" class="quiet" onClick={state.forgetReplies}>
            Ask again
          </button>
        )}
        {doubtful[0] && !question && (
          <button type="button" class="primary" onClick={() => setAsked(doubtful[0]!.entry.cell)}>
            Answer the questions
          </button>
        )}
        <button>Cancel</button>
        <button class={doubtful[0] ? undefined : 'primary'} value="fill" disabled={filled.length === 0}>
          Fill in {counted(plan.resultCount, 'result')}
        </button>
      </form>
    </Dialog>
  );
}
