import { problemOf } from '../../api/project-api';
import { Button } from '../../ui/controls';
import { words } from '../../rules/format';
import { ErrorNote } from '../../ui/layout';
import type { Ballot } from './ballot';

const KINDS: Record<string, 'primary' | 'danger' | undefined> = { include: 'primary', exclude: 'danger' };

export function VoteButtons({ ballot: { commands, action } }: { ballot: Ballot }) {
  return (
    <>
      <div class="row tight verdicts">
        {Object.entries(commands).map(
          ([name, command]) =>
            command && (
              <Button key={name} action={action} kind={KINDS[name]} onClick={command}>
                {words(name)} <kbd>{name[0]!.toUpperCase()}</kbd>
              </Button>
            ),
        )}
      </div>
      <ErrorNote error={action.error}>
        {problemOf(action.error, 'StaleBase') && <button onClick={() => location.reload()}>Reload</button>}
      </ErrorNote>
    </>
  );
}
