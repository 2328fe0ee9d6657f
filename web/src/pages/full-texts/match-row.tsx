import { useState } from 'preact/hooks';
import { StudyFinder } from '../../components/study/study-finder';
import { Dialog } from '../../ui/dialog';
import { titleOf } from '../../rules/format';
import { Badge, ErrorNote } from '../../ui/layout';
import { isUnreadablePdf } from '../../components/viewer/unreadable';
import type { Candidate } from '../../components/full-texts/clues';
import { doubtText } from '../../components/full-texts/compare';
import type { Row } from './matching';

type Props = { row: Row; disabled: boolean; onChange: (changes: Partial<Row>) => void };

const BASES = { path: 'its path', name: 'its name', doi: 'DOI and title', title: 'title' };

const labelOf = (study: Candidate) =>
  [titleOf(study), study.authors?.split(';')[0]?.slice(0, 40), study.year].filter(Boolean).join(' · ');

function statusOf({ study, matchedBy, candidates, error, doubt }: Row): string {
  if (study && doubt) return 'May be another paper';
  if (study) return matchedBy ? `Matched by ${BASES[matchedBy]}` : 'Your choice';
  if (isUnreadablePdf(error)) return 'Cannot be read';
  return candidates.length === 0 ? 'No study found' : 'Choose the study';
}

/** One file of a folder, and the study that it goes to. */
export function MatchRow({ row, disabled, onChange }: Props) {
  const [isFinding, setFinding] = useState(false);
  const { path, study, candidates, isAttached } = row;
  function pick(picked: Candidate) {
    const others = candidates.filter(({ id }) => id !== picked.id);
    onChange({ study: picked, matchedBy: undefined, doubt: undefined, candidates: [picked, ...others] });
    setFinding(false);
  }
  return (
    <li class="stack tight">
      <div class="row">
        <strong class="grow">{path}</strong>
        {isAttached ? (
          <Badge tone="good">Attached</Badge>
        ) : (
          <Badge tone={study && !row.doubt ? 'info' : 'warn'}>{statusOf(row)}</Badge>
        )}
      </div>
      {isAttached ? (
        <small>{labelOf(study!)}</small>
      ) : (
        <fieldset class="row tight match-fields" disabled={disabled}>
          <select
            aria-label={`Study of ${path}`}
            value={study?.id ?? ''}
            onChange={({ currentTarget: { value } }) =>
              onChange({ study: candidates.find(({ id }) => id === value), matchedBy: undefined, doubt: undefined })
            }
          >
            <option value="">Leave this file out</option>
            {candidates.map((candidate) => (
              <option value={candidate.id}>{labelOf(candidate)}</option>
            ))}
          </select>
          <select
            aria-label={`Kind of ${path}`}
            value={row.kind}
            onChange={(event) => onChange({ kind: event.currentTarget.value as Row['kind'] })}
          >
            <option value="report">Full text</option>
            <option value="supplement">Supplement</option>
          </select>
          <button type="button" class="quiet" onClick={() => setFinding(true)}>
            Find a study
          </button>
        </fieldset>
      )}
      {study && row.doubt && (
        <div class="row">
          <small class="grow">{doubtText(row.doubt)}</small>
          <button type="button" disabled={disabled} onClick={() => onChange({ doubt: undefined })}>
            It is this study
          </button>
        </div>
      )}
      <ErrorNote error={row.error} />
      {isFinding && (
        <Dialog title={`The study of ${path}`} onClose={() => setFinding(false)}>
          <StudyFinder>
            {(hit) => <button onClick={() => pick({ ...hit, title: titleOf(hit) })}>Choose</button>}
          </StudyFinder>
          <form method="dialog">
            <button>Cancel</button>
          </form>
        </Dialog>
      )}
    </li>
  );
}
