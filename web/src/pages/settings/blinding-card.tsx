import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { Card } from '../../ui/layout';

const STRICT =
  'A colleague’s vote or answers on a study are hidden from anybody who could still review it, administrators too, until they have handed in their own or have asked to see them.';

export function BlindingCard() {
  const { api, isStrict, archived, link } = useProject();
  if (isStrict)
    return (
      <Card title="Independent work">
        <p class="muted">
          Strict blinding is on. {STRICT} <a href={link('team')}>Team</a> shows who asked.
        </p>
      </Card>
    );
  return (
    <Card title="Independent work">
      <p class="muted">
        Strict blinding is off. Administrators and resolvers can read colleagues’ answers, and can learn their votes,
        before they hand in their own. Nothing records that, so the methods cannot call such work independent.
        {archived && ' Unarchive the project to turn it on.'}
      </p>
      {!archived && (
        <div class="row">
          <Button
            confirm="Turn on strict blinding?"
            consequences={[STRICT, 'Earlier work keeps its marks. You cannot turn it off again.']}
            onClick={() => api.post('/blinding', {}, { blinding: 'strict' })}
          >
            Turn on strict blinding
          </Button>
        </div>
      )}
    </Card>
  );
}
