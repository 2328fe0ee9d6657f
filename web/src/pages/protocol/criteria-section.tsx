import { useProject } from '../../api/context';
import { Section } from './section';
import type { Criteria } from './use-definitions';

export function CriteriaSection({ criteria }: { criteria: Criteria[] }) {
  const { archived, link, hasRole } = useProject();
  return (
    <Section id="criteria" title="Eligibility criteria">
      {criteria.length === 0 && <p class="muted">No stage screens studies.</p>}
      {criteria.map(({ names, text, reasons }) => (
        <div key={text} class="stack">
          {criteria.length > 1 && <h3>{names.join(', ')}</h3>}
          <p class={text ? 'lines' : 'muted'}>{text || 'Not stated.'}</p>
          {reasons.length > 0 && <p class="muted">Reasons for exclusion: {reasons.join('; ')}.</p>}
        </div>
      ))}
      {criteria.length > 0 && hasRole('admin') && !archived && (
        <div class="row">
          <a class="button" href={link('forms')}>
            Edit the criteria
          </a>
        </div>
      )}
    </Section>
  );
}
