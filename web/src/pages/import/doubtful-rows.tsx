import type { Schemas } from '@evidenced/client';
import { useContext } from 'preact/hooks';
import { Button, Choice } from '../../ui/controls';
import { Candidate } from './candidate';
import { PicksContext } from './picks';
import { rowName } from '../../rules/sheet-rows';

/** Rows with candidates, of which the lead picks one. */
export function DoubtfulRows({ problems }: { problems: Schemas['BulkProblem'][] }) {
  const { picks, pick, checkAgain } = useContext(PicksContext)!;
  if (problems.length === 0) return null;
  return (
    <>
      {problems.map(({ row = 0, title, message, candidateIds = [] }) => (
        <fieldset key={row} class="stack">
          <legend>
            {rowName(row)}
            {title && `: ${title}`}
          </legend>
          <small>{message}</small>
          {[...candidateIds, 'new'].map((study) => (
            <Choice
              key={study}
              type="radio"
              name={`row ${row}`}
              checked={picks[row] === study}
              onChange={() => pick(row, study)}
            >
              {study === 'new' ? 'Another study: add it' : <Candidate study={study} />}
            </Choice>
          ))}
        </fieldset>
      ))}
      <div class="row">
        <Button kind="primary" onClick={checkAgain}>
          Check again with these choices
        </Button>
      </div>
    </>
  );
}
