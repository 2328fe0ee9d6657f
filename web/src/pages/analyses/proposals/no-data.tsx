import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { Card } from '../../../ui/layout';

export function NoData({ forms }: { forms: Schemas['AnalysedForm'][] }) {
  const { link, hasRole } = useProject();
  return (
    <Card title="There are no results to pool yet">
      <p>An analysis combines the included studies’ results in a forest plot. To get there:</p>
      <ol>
        {!forms.some(({ hasResults }) => hasResults) && (
          <li>
            {hasRole('admin') ? (
              <a href={link('forms')}>Build an extraction form</a>
            ) : (
              'Ask an administrator for a form'
            )}{' '}
            with the Outcomes template, and screen until some studies are included.
          </li>
        )}
        <li>
          <a href={link('overview')}>Extract each study’s arms and results</a>.
        </li>
        <li>
          <a href={link('comparisons')}>Compare and finalise the extractions</a>. Only final answers are pooled.
        </li>
      </ol>
    </Card>
  );
}
