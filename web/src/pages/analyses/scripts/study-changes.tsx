import { Fragment } from 'preact';
import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { count } from '../../../rules/format';
import { Button } from '../../../ui/controls';
import { shortCells, type Run } from './run';

const AT_FIRST = 4;

/** metafor's names say little outside a script, and `ci` suggests a confidence interval. */
const COLUMN_WORDS = new Map([
  ['ai', 'Intervention, events'],
  ['n1i', 'Intervention, n'],
  ['m1i', 'Intervention, mean'],
  ['sd1i', 'Intervention, SD'],
  ['ci', 'Control, events'],
  ['n2i', 'Control, n'],
  ['m2i', 'Control, mean'],
  ['sd2i', 'Control, SD'],
]);

/** Each study that differs from the run's copy, with its old and new cells. */
export function StudyChanges({ inputs }: Pick<Run, 'inputs'>) {
  const { link } = useProject();
  const [showsAll, setShowsAll] = useState(false);
  const all = inputs.flatMap(({ name, changes }) => changes.map((change) => ({ ...change, input: name })));
  const unlisted = inputs.reduce((sum, { changeCount, changes }) => sum + changeCount - changes.length, 0);
  if (all.length === 0) return null;
  return (
    <div>
      <dl class="study-changes">
        {all
          .slice(0, showsAll ? undefined : AT_FIRST)
          .map(({ input, studyId, label, status, cells, rowsAdded, rowsRemoved }) => (
            <Fragment key={`${input} ${studyId}`}>
              <dt>
                <a href={link('studies', studyId)}>{label}</a>
                {inputs.length > 1 && <small> in {input}</small>}
              </dt>
              <dd>
                {status === 'added' && <span>New</span>}
                {status === 'deleted' && <span>No longer in the data</span>}
                {cells.map(({ column, before, after }) => {
                  const [was, now] = shortCells(before, after);
                  return (
                    <span>
                      {COLUMN_WORDS.get(column) ?? <code>{column}</code>} {was} → <b>{now}</b>
                    </span>
                  );
                })}
                {status === 'changed' && Boolean(rowsAdded) && <span>{count(rowsAdded!, 'row')} added</span>}
                {status === 'changed' && Boolean(rowsRemoved) && <span>{count(rowsRemoved!, 'row')} removed</span>}
              </dd>
            </Fragment>
          ))}
      </dl>
      {!showsAll && all.length > AT_FIRST && (
        <Button kind="quiet" onClick={() => setShowsAll(true)}>
          Show {all.length - AT_FIRST} more
        </Button>
      )}
      {showsAll && unlisted > 0 && <small>And {unlisted} more.</small>}
    </div>
  );
}
