// A stage's settings, which are saved together.
import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../../ui/hooks';
import { Icon } from '../../ui/icon';
import { ErrorNote, Note } from '../../ui/layout';
import { MoreSettings } from './more-settings';
import { OrderRow } from './order-row';
import { PilotRow } from './pilot-row';
import { TeamRow } from './team-row';
import type { Editing } from './use-setup';

type Props = {
  editing: Editing;
  progress: Schemas['StageProgress'];
  submit: string;
  /** What saving will do. */
  effect?: string;
  /** Leaving the page asks first. */
  isUnsaved?: boolean;
  onSubmit: () => unknown;
  /** Rows above the others. */
  children?: ComponentChildren;
};

export function SetupCard({ editing, progress, submit, effect, isUnsaved, onSubmit, children }: Props) {
  const { busy, error, run } = useAction();
  const [showsMore, setShowsMore] = useState(false);
  const { stored, saved } = editing;
  const isCompleted = stored.stage.status === 'Completed';
  const isSaved = saved?.failures.length === 0;
  return (
    <form
      class="setup"
      data-unguarded
      data-unsaved={(isUnsaved && !busy) || undefined}
      onSubmit={(event) => {
        event.preventDefault();
        void run(onSubmit);
      }}
      // A browser cannot point at an invalid field that is folded away.
      onInvalidCapture={({ target }) => (target as Element).closest('.more-settings') && setShowsMore(true)}
    >
      <fieldset disabled={busy}>
        {children}
        {!isCompleted && <TeamRow editing={editing} />}
        {!isCompleted && <PilotRow editing={editing} progress={progress} />}
        {stored.stage.profileId && <OrderRow editing={editing} />}
        <div class="stack more-settings" hidden={!showsMore && !isCompleted}>
          <MoreSettings editing={editing} />
        </div>
      </fieldset>
      <footer class="row">
        {saved?.failures.map(({ part, error: failure }) => (
          <div key={part.label} class="stack tight setup-failure">
            <b>{part.label} could not be saved.</b>
            <ErrorNote error={failure} />
          </div>
        ))}
        {saved?.remarks.map((remark) => (
          <Note tone="warn">{remark}</Note>
        ))}
        <ErrorNote error={error} />
        {!isCompleted && (
          <button type="button" class="quiet" aria-expanded={showsMore} onClick={() => setShowsMore(!showsMore)}>
            <Icon name={showsMore ? 'up' : 'right'} /> More settings
          </button>
        )}
        <small class="grow" role="status">
          {isSaved ? 'The settings are saved.' : effect}
        </small>
        <button class="primary" aria-disabled={busy || undefined}>
          {submit}
        </button>
      </footer>
    </form>
  );
}
