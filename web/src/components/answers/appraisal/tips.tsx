// An item's reading tips, and where the tool's own questions are.
import type { Question } from '../../../rules/tree';
import { Icon } from '../../../ui/icon';
import { doiUrl } from '../../manuscript/model';

export function Tips({ tips, tool }: { tips: string[]; tool: Question['tool'] }) {
  const source = `the guidance of ${tool?.name ?? 'the tool'}`;
  return (
    <>
      <ul class="tips" aria-label="Reading tips">
        {tips.map((tip) => (
          <li>{tip}</li>
        ))}
      </ul>
      <small>
        These are only tips for reading. Judge by{' '}
        {tool?.doi ? (
          <a href={doiUrl(tool.doi)} target="_blank" rel="noreferrer" title="Opens in a new tab">
            {source} <Icon name="elsewhere" />
          </a>
        ) : (
          `${source}.`
        )}
      </small>
    </>
  );
}
