import { problemOf } from '../../api/project-api';
import { words } from '../../rules/format';
import { Button } from '../../ui/controls';
import { Icon } from '../../ui/icon';
import { ErrorNote } from '../../ui/layout';
import type { Ballot } from './ballot';
import { VOTE_LOOKS } from './vote-badge';

export function VoteButtons({ ballot: { commands, action, excludeLabel } }: { ballot: Ballot }) {
  const key = (name: string) => <kbd>{name[0]!.toUpperCase()}</kbd>;
  return (
    <>
      <div class="verdicts">
        {(['include', 'maybe', 'exclude'] as const).map(
          (name) =>
            commands[name] && (
              <Button key={name} action={action} kind={VOTE_LOOKS[name].tone} onClick={commands[name]}>
                <Icon name={VOTE_LOOKS[name].icon} /> {(name === 'exclude' && excludeLabel) || words(name)} {key(name)}
              </Button>
            ),
        )}
      </div>
      {(['skip', 'undo'] as const).map(
        (name) =>
          commands[name] && (
            <Button key={name} action={action} kind="quiet" onClick={commands[name]}>
              <Icon name={name} /> {words(name)} {key(name)}
            </Button>
          ),
      )}
      <ErrorNote error={action.error}>
        {problemOf(action.error, 'StaleBase') && <button onClick={() => location.reload()}>Reload</button>}
      </ErrorNote>
    </>
  );
}
