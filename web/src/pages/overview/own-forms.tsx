import { useProject } from '../../api/context';
import { Badge, Card } from '../../ui/layout';
import type { OwnForm } from './use-own-forms';

export function OwnForms({ forms }: { forms: OwnForm[] }) {
  const { link } = useProject();
  return (
    <Card title="Unfinished forms">
      <ul class="list">
        {forms.map(({ study, stage, title, status, message }) => (
          <li class="row">
            <div class="grow">
              <a href={stage ? link('extract', stage, study) : `${link('studies', study)}?tab=answers`}>{title}</a>
              {message && <p>{message}</p>}
            </div>
            <Badge tone="warn">{status}</Badge>
          </li>
        ))}
      </ul>
    </Card>
  );
}
