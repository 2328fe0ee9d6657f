import { useProject } from '../../../api/context';
import { Card } from '../../../ui/layout';
import { KINDS } from './kinds';

export function NewSynthesis() {
  const { link, archived } = useProject();
  if (archived) return null;
  return (
    <Card title="Other kinds of result">
      <ul class="list">
        {KINDS.map(({ member, action, hint }) => (
          <li key={member} class="row">
            <span class="grow">{hint}</span>
            <a class="button" href={link('syntheses', 'new', member)}>
              {action}
            </a>
          </li>
        ))}
      </ul>
    </Card>
  );
}
