// Beside a stage's card: how far its studies and its reviewers are.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { nameOf, useMembers } from '../../components/members/members';
import { count } from '../../rules/format';
import { Avatar } from '../../ui/avatar';
import { Icon, type IconName } from '../../ui/icon';
import type { Tone } from '../../ui/layout';
import { votesOf } from './reviewer-progress';

type Progress = Schemas['StageProgress'];
type Share = [label: string, studies: number, icon: IconName, tone?: Tone];

/** One list for screening and one for the form. Studies outside the open batches are left out. */
function sharesOf({ screening, extraction, unopened = 0 }: Progress): Share[][] {
  const notStarted = (untouched: number): Share => ['Not started', Math.max(0, untouched), 'minus'];
  const votes: Share[] | null = screening && [
    ['Included', screening.included, 'check', 'good'],
    ['Excluded', screening.excluded, 'cross', 'bad'],
    ['In conflict', screening.conflict, 'conflict', 'warn'],
    ['Awaiting a vote', screening.pending, 'clock', 'info'],
    notStarted(screening.untouched - unopened),
  ];
  const forms: Share[] | null = extraction && [
    ['Extracted', extraction.ready, 'check', 'good'],
    ['In progress', extraction.inProgress, 'clock', 'info'],
    notStarted(extraction.untouched - (screening ? 0 : unopened)),
  ];
  return [votes ?? [], forms ?? []].map((shares) => shares.filter(([, n]) => n > 0)).filter(({ length }) => length);
}

function formsOf({ completed, takenOver = 0, toTakeOver = 0 }: Schemas['ReviewerProgress']): string {
  const forms = count(completed, 'form');
  const asked = takenOver + toTakeOver;
  return asked > 0 ? `${forms}, and ${takenOver} of ${asked} as a successor` : forms;
}

export function StageProgress({ progress, isPilot }: { progress: Progress; isPilot: boolean }) {
  const { me } = useProject();
  const members = useMembers();
  const { screening, unopened = 0, setAside = 0, complete } = progress;
  const reviewers = [...progress.reviewers].sort((a, b) => Number(b.reviewerId === me) - Number(a.reviewerId === me));
  const outside = Object.entries({ 'Not opened yet': unopened, 'Set aside': setAside }).filter(([, n]) => n > 0);
  return (
    <section class="stage-progress">
      <h2>{isPilot ? 'Progress of the pilot' : 'Progress'}</h2>
      {progress.studies === 0 && complete && <p class="muted">No study has reached this stage yet.</p>}
      {sharesOf(progress).map((shares) => (
        <>
          <div class="bar">
            {shares.map(([, studies, , tone]) => (
              <i class={tone} style={{ flexGrow: studies }} />
            ))}
          </div>
          <ul>
            {shares.map(([label, studies, icon, tone]) => (
              <li class={tone}>
                <Icon name={icon} /> <span>{label}</span> {studies.toLocaleString('en')}
              </li>
            ))}
          </ul>
        </>
      ))}
      {reviewers.length > 0 && (
        <ul>
          {reviewers.map((row) => (
            <li>
              <Avatar name={nameOf(row.reviewerId, members)} />
              <span>{row.reviewerId === me ? 'You' : nameOf(row.reviewerId, members)}</span>{' '}
              {screening ? count(votesOf(row), 'vote') : formsOf(row)}
            </li>
          ))}
        </ul>
      )}
      {outside.length > 0 && (
        <ul class="muted">
          {outside.map(([label, studies]) => (
            <li>
              <span>{label}</span> {studies.toLocaleString('en')}
            </li>
          ))}
        </ul>
      )}
      {!complete && <small>These numbers are partial: the studies are still being counted.</small>}
    </section>
  );
}
